package io.quorate.acceptance.storm;

import io.quorate.acceptance.failover.Disruption;
import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.EnsembleProxies;
import io.quorate.acceptance.harness.Member;
import io.quorate.harness.Eventually;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// A fault of an ensemble. Each starts on a healthy ensemble and leaves one that can recover by itself. During the
/// fault, clients make progress if there is a quorum.
enum Fault {
    THE_LEADER_IS_KILLED,
    A_FOLLOWER_IS_KILLED,
    ALL_ARE_KILLED,
    /// The others elect a new leader, and the old one wakes up still in its role.
    THE_LEADER_IS_FROZEN,
    A_FOLLOWER_IS_FROZEN,
    /// Clients can still reach the old leader, and must not get stale replies.
    THE_LEADER_IS_CUT_OFF,
    THE_LEADER_CANNOT_SEND,
    THE_LEADER_CANNOT_RECEIVE,
    /// The leader is in the minority.
    THE_ENSEMBLE_IS_SPLIT,
    CONNECTIONS_BREAK_IN_THE_MIDDLE_OF_MESSAGES,
    LINKS_ARE_SLOW,
    CLIENTS_ARE_CUT_OFF_AND_COME_BACK;

    /// @param progress blocks until clients have seen new writes
    void inject(Ensemble ensemble, Runnable progress) {
        Member leader = ensemble.leader();
        List<Member> others = ensemble.allExcept(leader);
        EnsembleProxies proxies = ensemble.proxies();
        switch (this) {
            case THE_LEADER_IS_KILLED -> Disruption.KILL.hit(leader, ensemble, progress);
            case A_FOLLOWER_IS_KILLED -> Disruption.KILL.hit(others.getFirst(), ensemble, progress);
            case ALL_ARE_KILLED -> {
                ensemble.killAll();
                ensemble.members().forEach(Member::start);
            }
            case THE_LEADER_IS_FROZEN -> Disruption.FREEZE.replace(leader, ensemble, progress);
            case A_FOLLOWER_IS_FROZEN ->
                Disruption.FREEZE.hit(others.getLast(), ensemble, () -> {
                    Duration untilDisconnected =
                            ensemble.syncLimit().multipliedBy(3).dividedBy(2);
                    Eventually.stays("the follower stays frozen", untilDisconnected, () -> true);
                    progress.run();
                });
            case THE_LEADER_IS_CUT_OFF ->
                Disruption.PARTITION.replace(leader, ensemble, () -> {
                    Eventually.holds(
                            "the old leader stops serving", () -> leader.mode().isEmpty());
                    progress.run();
                });
            case THE_LEADER_CANNOT_SEND -> Disruption.CANNOT_SEND.replace(leader, ensemble, progress);
            case THE_LEADER_CANNOT_RECEIVE -> Disruption.CANNOT_RECEIVE.replace(leader, ensemble, progress);
            case THE_ENSEMBLE_IS_SPLIT -> {
                List<Member> majority = others.subList(0, ensemble.members().size() / 2 + 1);
                var minority = new ArrayList<>(ensemble.members());
                minority.removeAll(majority);
                proxies.partition(minority, majority);
                Ensemble.leaderAmong(majority);
                progress.run();
            }
            case CONNECTIONS_BREAK_IN_THE_MIDDLE_OF_MESSAGES -> {
                proxies.resetMidMessage(others.getFirst(), others.getLast());
                Disruption.RESETS.hit(leader, ensemble, progress);
            }
            case LINKS_ARE_SLOW -> Disruption.SLOW_LINKS.hit(leader, ensemble, progress);
            case CLIENTS_ARE_CUT_OFF_AND_COME_BACK -> {
                proxies.toClients(leader).stall();
                progress.run();
                others.forEach(other -> proxies.toClients(other).disconnect());
                proxies.toClients(leader).heal();
                progress.run();
            }
        }
    }
}
