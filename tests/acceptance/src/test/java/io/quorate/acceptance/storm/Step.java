package io.quorate.acceptance.storm;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.EnsembleProxies;
import io.quorate.acceptance.harness.Fault;
import io.quorate.acceptance.harness.Member;
import io.quorate.harness.Eventually;
import io.quorate.harness.Mode;
import java.time.Duration;
import java.util.List;

/// A fault in a storm. It starts on a healthy ensemble and leaves one that can recover by itself. During the fault,
/// clients make progress if there is a quorum.
///
/// @param role of the target
record Step(Fault fault, Mode role) {
    static final List<Step> ALL = List.of(
            atLeader(Fault.KILL),
            new Step(Fault.KILL, Mode.FOLLOWER),
            atLeader(Fault.POWER_FAILURE),
            atLeader(Fault.FREEZE),
            new Step(Fault.FREEZE, Mode.FOLLOWER),
            atLeader(Fault.PARTITION),
            atLeader(Fault.CANNOT_SEND),
            atLeader(Fault.CANNOT_RECEIVE),
            atLeader(Fault.SPLIT),
            atLeader(Fault.RESETS),
            atLeader(Fault.SLOW_LINKS),
            atLeader(Fault.CLIENTS_CUT_OFF));

    static Step atLeader(Fault fault) {
        return new Step(fault, Mode.LEADER);
    }

    /// @param progress blocks until clients have seen new writes
    void perform(Ensemble ensemble, Runnable progress) {
        Member target = ensemble.inRole(role);
        switch (fault.effect()) {
            case OUTAGE -> fault.hit(target, ensemble, () -> {});
            case TARGET_FAILS ->
                fault.replace(target, ensemble, () -> {
                    awaitTimeout(target, ensemble);
                    progress.run();
                });
            case TARGET_SERVES -> disturb(target, ensemble, progress);
        }
    }

    private void awaitTimeout(Member target, Ensemble ensemble) {
        if (fault == Fault.PARTITION) {
            // Until then, its clients must not get stale replies.
            Eventually.holds("the server stops serving", () -> target.mode().isEmpty());
        } else if (fault == Fault.FREEZE && role == Mode.FOLLOWER) {
            Duration untilDisconnected = ensemble.syncLimit().multipliedBy(3).dividedBy(2);
            Eventually.stays("the follower stays frozen", untilDisconnected, () -> true);
        }
    }

    private void disturb(Member target, Ensemble ensemble, Runnable progress) {
        List<Member> others = ensemble.allExcept(target);
        EnsembleProxies proxies = ensemble.proxies();
        if (fault == Fault.RESETS) {
            proxies.resetMidMessage(others.getFirst(), others.getLast());
        }
        fault.hit(target, ensemble, () -> {
            progress.run();
            if (fault == Fault.CLIENTS_CUT_OFF) {
                // All clients must come back to the target.
                others.forEach(other -> proxies.toClients(other).disconnect());
            }
        });
        progress.run();
    }
}
