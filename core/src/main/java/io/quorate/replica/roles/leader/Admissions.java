package io.quorate.replica.roles.leader;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.replica.Effect;
import io.quorate.replica.LinkId;
import io.quorate.replica.broadcast.Broadcast;
import io.quorate.replica.broadcast.OutstandingProposals;
import io.quorate.replica.context.ServerContext;
import io.quorate.replica.history.History;
import io.quorate.replica.membership.Membership;
import io.quorate.replica.step.Outbox;
import io.quorate.replica.synchronization.ConnectedLearners;
import io.quorate.replica.synchronization.Learner;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/// The rejoining voters that wait for LEADERINFO. Such a server may have lost a txn that it acknowledged to a later
/// leader, so this leader first proves that there is none: a quorum without the server answers a new ping.
///
/// The server may also have lost its promise to an absent voter that is still in discovery. A quorum without the
/// server then commits a new txn first. That candidate needs a member of this quorum, and rejects it as more recent.
final class Admissions {
    /// @param lastLogged the end of the leader's history when the server asked
    /// @param pingsSent the number of pings that each learner had been sent by then
    private record Waiting(
            Learner learner, PeerMessage.LearnerInfo info, Zxid lastLogged, Map<LinkId, Long> pingsSent) {
        boolean hasPinged(Learner other) {
            return other.pingsSent() > pingsSent.getOrDefault(other.link(), 0L);
        }

        boolean isConfirmedBy(Learner other) {
            return other.pingsAnswered() > pingsSent.getOrDefault(other.link(), 0L);
        }

        boolean mayHaveLostPromise() {
            return info.acceptedEpoch() == 0 || info.report().outdated();
        }

        /// The start of an epoch is no txn: a candidate may have reached it before the server asked.
        boolean precedesTxn(Zxid zxid) {
            return zxid.isAfter(lastLogged) && !zxid.isEpochStart();
        }
    }

    private final ServerId self;
    private final Membership membership;
    private final History history;
    private final Outbox outbox;
    private final ConnectedLearners learners;
    private final OutstandingProposals proposals;
    private final Broadcast broadcast;
    private final Map<ServerId, Waiting> waiting = new TreeMap<>();

    Admissions(LeaderParts leadership) {
        ServerContext context = leadership.context;
        self = context.settings().self();
        membership = context.membership();
        history = context.history();
        outbox = context.outbox();
        learners = leadership.learners;
        proposals = leadership.proposals;
        broadcast = leadership.broadcast;
    }

    /// Makes the learner wait if it is a rejoining voter, and returns whether it did.
    boolean defer(Learner learner, PeerMessage.LearnerInfo info) {
        ServerId server = info.server();
        if (!info.report().rejoining() || !membership.configurations().isVoter(server)) {
            return false;
        }
        Map<LinkId, Long> pingsSent = new HashMap<>();
        learners.all().forEach(other -> pingsSent.put(other.link(), other.pingsSent()));
        learner.setStage(Learner.Stage.AWAITING_ADMISSION);
        waiting.put(server, new Waiting(learner, info, history.lastLogged(), pingsSent));
        outbox.emit(new Effect.Notice(
                "Server %s has no complete data. It is synchronized once a quorum has confirmed this leader"
                        .formatted(server)));
        return true;
    }

    /// Passes on the learners that may now be synchronized, and asks for the proofs that the others lack. Call in the
    /// broadcast phase.
    void admitConfirmed(BiConsumer<Learner, PeerMessage.LearnerInfo> admit) {
        if (waiting.isEmpty()) {
            return;
        }
        waiting.values().removeIf(each -> !learners.all().contains(each.learner()));
        for (Waiting each : waiting.values().stream().filter(this::isConfirmed).toList()) {
            waiting.remove(each.info().server());
            admit.accept(each.learner(), each.info());
        }
        for (Waiting each : waiting.values()) {
            var _ = learners.ping(other -> isVoter(other) && !each.hasPinged(other));
            if (needsTxn(each)) {
                broadcast.proposeNoOp();
            }
        }
    }

    private boolean isConfirmed(Waiting each) {
        return proposals.isQuorumWith(each::isConfirmedBy)
                && !proposals.early().mayBeAhead(each.learner())
                && (!each.mayHaveLostPromise()
                        || areAllVoters(each::isConfirmedBy)
                        || each.precedesTxn(proposals.committed()));
    }

    /// A voter that is only slower than the quorum causes no txn, so that the zxids stay as in ZooKeeper.
    private boolean needsTxn(Waiting each) {
        return each.mayHaveLostPromise()
                && !each.precedesTxn(history.lastLogged())
                && proposals.isQuorumWith(each::isConfirmedBy)
                && !areAllVoters(other -> each.isConfirmedBy(other) || other.answersPings());
    }

    /// Whether each other voter waits here, and so is no candidate, or has a link that passes `filter`.
    private boolean areAllVoters(Predicate<Learner> filter) {
        List<ServerId> passed = Learner.servers(learners.all(), filter);
        passed.add(self);
        passed.addAll(waiting.keySet());
        return passed.containsAll(membership.configurations().voterIds());
    }

    private boolean isVoter(Learner learner) {
        ServerId server = learner.server();
        return server != null && membership.configurations().isVoter(server);
    }
}
