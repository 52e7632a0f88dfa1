package io.quorate.replica.roles.leader;

import io.quorate.model.Invariant;
import io.quorate.model.Sentence;
import io.quorate.model.ServerId;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.replica.Settings;
import io.quorate.replica.broadcast.OutstandingProposals;
import io.quorate.replica.context.ServerContext;
import io.quorate.replica.liveness.DiskWatchdog;
import io.quorate.replica.liveness.LeaderTimeout;
import io.quorate.replica.membership.Membership;
import io.quorate.replica.step.Outbox;
import io.quorate.replica.synchronization.Learner;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Passes the leadership to a follower without an election: on request, at the end of the epoch's zxids, and when
/// this server's disk is far behind. The phase `HandingOver` then waits for the successor.
///
/// The leader stops proposing and sends HANDOVER. The successor gets it after all proposals, so no server has a more
/// recent history. The next epoch starts with discovery like any other, so safety does not depend on the choice.
public final class HandOver {
    private final Settings settings;
    private final Membership membership;
    private final DiskWatchdog disk;
    private final LeaderTimeout leaderTimeout;
    private final Outbox outbox;
    private final OutstandingProposals proposals;
    private final Collection<Learner> learners;
    private final Heartbeats heartbeats;
    private final DiskLag diskLag;
    private final Consumer<ServerId> onStarted;

    /// @param onStarted called with the successor when HANDOVER has been sent
    public HandOver(
            ServerContext context,
            OutstandingProposals proposals,
            Heartbeats heartbeats,
            Consumer<ServerId> onStarted) {
        this.onStarted = onStarted;
        settings = context.settings();
        membership = context.membership();
        disk = context.disk();
        leaderTimeout = context.leaderTimeout();
        outbox = context.outbox();
        this.proposals = proposals;
        this.heartbeats = heartbeats;
        learners = proposals.learners();
        diskLag = new DiskLag(context, learners);
    }

    /// Handles an operator's request.
    ///
    /// @param wanted null for the most up-to-date follower
    /// @return why the request is refused, or null
    @Nullable
    public String request(@Nullable ServerId wanted) {
        if (settings.self().equals(wanted)) {
            return null;
        }
        String refusal = wanted == null ? null : whyNotSuccessor(wanted);
        return refusal != null ? refusal : start(wanted, Sentence.of("it was asked to"));
    }

    private @Nullable String whyNotSuccessor(ServerId wanted) {
        if (membership.config().member(wanted) == null) {
            return "server %s is not a member of the ensemble".formatted(wanted);
        }
        if (!membership.config().mayLead(wanted)) {
            return "server %s cannot lead: it is an observer, or its weight is 0".formatted(wanted);
        }
        if (!heartbeats.inSync().contains(wanted)) {
            return "server %s is not in sync with the leader; try again when it is".formatted(wanted);
        }
        return readyFollowers().contains(wanted)
                ? null
                : "server %s runs ZooKeeper, and cannot take over".formatted(wanted);
    }

    /// Call after the leader has committed txns.
    public void onCommitted() {
        diskLag.onCommitted(proposals.committed());
    }

    public void onLogFlushed() {
        diskLag.onLogFlushed();
    }

    /// Hands over if there is a reason and a successor. Call with every heartbeat.
    public void check(boolean isEpochEnding) {
        // A handover makes this server's clients wait for its disk, so it comes only before all clients would.
        boolean watchesDisk = settings.failover().isOn() && disk.isFarBehind();
        if (isEpochEnding) {
            start(null, Sentence.of("the zxids of its epoch are running out"));
        } else if (watchesDisk && diskLag.isStalled()) {
            start(null, Sentence.of("its disk does not complete writes"));
        } else if (watchesDisk && diskLag.isSlow()) {
            start(null, Sentence.of("its disk is far slower than those of its followers"));
        }
    }

    /// @return why that is not possible now, or null
    private @Nullable String start(@Nullable ServerId wanted, Sentence reason) {
        if (proposals.isClosed() || membership.configurations().isChanging()) {
            return "a reconfiguration or a restore is in progress";
        }
        // A server that has failed since cannot take its report back.
        Set<ServerId> atRisk = new TreeSet<>(leaderTimeout.atRisk());
        List<ServerId> connected = Learner.servers(learners, _ -> true);
        atRisk.removeIf(server -> !server.equals(settings.self()) && !connected.contains(server));
        if (!atRisk.isEmpty()) {
            return "new connections would fail for the servers %s; repair the cause that their logs name"
                    .formatted(atRisk);
        }
        List<ServerId> voters = readyFollowers();
        ServerId chosen = wanted != null
                ? wanted
                : voters.stream()
                        .filter(membership.config()::mayLead)
                        .findFirst()
                        .orElse(null);
        if (!disk.isTooSlowToLead()) {
            voters.add(settings.self());
        }
        // ZooKeeper's servers follow the successor only when a quorum already does.
        if (chosen == null || !membership.config().isQuorum(voters)) {
            return "too few servers are in sync and support a handover";
        }
        outbox.explain(Sentence.of("hands over the leadership to %s: %s", chosen, reason));
        for (Learner learner : learners) {
            if (learner.takesPartInFailover()) {
                learner.send(new PeerMessage.HandOver(chosen));
            }
        }
        onStarted.accept(chosen);
        return null;
    }

    /// The voters that would act on HANDOVER now, in the order of an election: by history, then by id. While this
    /// server's disk is stalled, back-pressure may hide that they are in sync.
    private List<ServerId> readyFollowers() {
        List<Learner> ready = new ArrayList<>();
        for (Learner learner : learners) {
            if (learner.takesPartInFailover()
                    && !learner.isObserver()
                    && !learner.isSilent()
                    && (disk.isTooSlowToLead() || heartbeats.inSync().contains(serverOf(learner)))) {
                ready.add(learner);
            }
        }
        ready.sort(Comparator.comparing((Learner learner) -> proposals.ackedBy(serverOf(learner)))
                .thenComparing(Learner::answersPings)
                .thenComparing(HandOver::serverOf)
                .reversed());
        return new ArrayList<>(ready.stream().map(HandOver::serverOf).toList());
    }

    private static ServerId serverOf(Learner learner) {
        return Invariant.requireNonNull(learner.server(), "an active learner has no id");
    }
}
