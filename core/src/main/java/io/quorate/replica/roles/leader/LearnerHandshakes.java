package io.quorate.replica.roles.leader;

import io.quorate.model.Sentence;
import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.replica.broadcast.OutstandingProposals;
import io.quorate.replica.context.ServerContext;
import io.quorate.replica.membership.Membership;
import io.quorate.replica.synchronization.ConnectedLearners;
import io.quorate.replica.synchronization.Learner;
import io.quorate.replica.synchronization.LearnerSynchronizer;
import io.quorate.zab.discovery.Discovery;
import java.util.ArrayDeque;
import java.util.function.BiConsumer;

/// Takes each learner from FOLLOWERINFO to UPTODATE. After each of its packets, the leader's phase decides whether it
/// goes on at once, or waits for a quorum.
final class LearnerHandshakes {
    final LearnerSynchronizer synchronizer;

    private final LeaderParts leadership;
    private final ServerContext context;
    private final Membership membership;
    private final ConnectedLearners learners;
    private final Discovery discovery;
    private final OutstandingProposals proposals;
    private final Admissions admissions;
    private final ArrayDeque<Learner> awaitingCommit = new ArrayDeque<>();
    private final BiConsumer<Learner, PeerMessage.LearnerInfo> admit = this::admit;

    /// The timeout that this epoch's rate of pings was chosen for. A reload changes neither.
    private final int timeoutMillis;

    LearnerHandshakes(LeaderParts leadership) {
        this.leadership = leadership;
        context = leadership.context;
        timeoutMillis = context.settings().failover().leaderTimeoutMillis();
        membership = context.membership();
        learners = leadership.learners;
        discovery = leadership.discovery;
        proposals = leadership.proposals;
        admissions = new Admissions(leadership);
        synchronizer = new LearnerSynchronizer(context, learners, this::sendNewLeader, this::synchronize);
    }

    // ---- discovery

    void onLearnerInfo(Learner learner, PeerMessage.LearnerInfo info) {
        if (context.standing().rejects(info)) {
            learners.reject(learner, info.server(), "it has another history than this leader");
            return;
        }
        if (!learners.identify(learner, info)) {
            return;
        }
        leadership.broadcast.onLearnersChanged();
        if (!admissions.defer(learner, info)) {
            admit(learner, info);
        } else if (leadership.phase() instanceof Establishing && discovery.reliesOn(info.server())) {
            leadership.stepDownFor(
                    Sentence.of("server %s has lost its data since it joined this epoch", info.server()));
        }
    }

    /// Goes on with the rejoining voters whose admission is safe now, and with those that wait for a commit.
    void admitConfirmed() {
        admissions.admitConfirmed(admit);
        for (int i = awaitingCommit.size(); i > 0; i--) {
            Learner learner = awaitingCommit.remove();
            if (learners.all().contains(learner)) {
                synchronize(learner);
            }
        }
    }

    private void admit(Learner learner, PeerMessage.LearnerInfo info) {
        if (isMember(info.server())) {
            context.recordAcceptedEpoch(info.acceptedEpoch());
        }
        discovery.onLearnerInfo(
                info.server(),
                info.observer(),
                Math.max(info.acceptedEpoch(), info.report().knownEpoch()));
        leadership.phase().onAdmitted(learner, info);
    }

    private boolean isMember(ServerId server) {
        return membership.configurations().member(server) != null;
    }

    /// For a learner that had no part in the choice of the epoch.
    void proposeChosenEpoch(Learner learner, PeerMessage.LearnerInfo info) {
        if (isMember(info.server()) && info.acceptedEpoch() > discovery.epoch()) {
            // The learner cannot accept a lower epoch, so it could never follow this leader.
            leadership.stepDownFor(Sentence.of(
                    "server %s has accepted epoch %d, which is higher than this leader's epoch %d",
                    info.server(), info.acceptedEpoch(), discovery.epoch()));
        } else {
            sendLeaderInfo(learner);
        }
    }

    void sendLeaderInfo(Learner learner) {
        learner.setStage(Learner.Stage.EPOCH_PROPOSED);
        learner.send(learner.leaderInfo(
                discovery.epoch(),
                leadership.broadcast.capabilities(timeoutMillis),
                context.standing().report().lineage()));
    }

    void onAckEpoch(Learner learner, PeerMessage.AckEpoch ack) {
        ServerId server = learner.server();
        if (learner.stage() != Learner.Stage.EPOCH_PROPOSED || server == null) {
            context.outbox().warn("Learner %s sent an unexpected ACKEPOCH; closed the link".formatted(server));
            learners.drop(learner);
            return;
        }
        if (!discovery.hasQuorum() && context.standing().rejects(server, ack)) {
            learners.reject(learner, server, "it has another history than this leader");
            return;
        }
        boolean mayFollow = discovery.onAckEpoch(server, learner.isObserver(), ack.lastZxid(), ack.currentEpoch());
        if (!mayFollow && membership.config().isVoter(server) && !isIndispensable()) {
            learners.reject(learner, server, "its history is more recent than this leader's");
            return;
        }
        learner.onAckEpoch(ack);
        leadership.phase().onEpochAccepted(learner);
    }

    /// Whether every quorum includes this server. If so, a txn that it lacks cannot have been committed.
    private boolean isIndispensable() {
        return membership.configurations().isIndispensable(context.settings().self())
                && !context.oracle().applies();
    }

    // ---- synchronization

    void synchronize(Learner learner) {
        // A snapshot would remove the proposals that the learner may have acknowledged.
        boolean mayHavePending = learner.needsSnapshot()
                && learner.lastZxid().isAfter(context.history().tree().zxid())
                && learner.lastZxid().isAtMost(context.history().lastLogged());
        if (mayHavePending || (proposals.early().mayBeAhead(learner) && !synchronizer.keepsHistory(learner))) {
            awaitingCommit.add(learner);
            return;
        }
        if (!synchronizer.start(learner)) {
            context.outbox()
                    .warn("Rejected observer %s: too many learners are being synchronized".formatted(learner.server()));
            learners.drop(learner);
        }
    }

    /// The learner has been sent all applied txns. It now gets the pending txns, NEWLEADER and all new proposals.
    private void sendNewLeader(Learner learner) {
        proposals.sendPending(learner);
        synchronizer.sendNewLeader(
                learner, discovery.epoch(), membership.configurations().newest());
    }

    void onAckNewLeader(Learner learner, Zxid zxid) {
        if (learner.stage() == Learner.Stage.SYNCHRONIZING && zxid.equals(Zxid.startOf(discovery.epoch()))) {
            learner.setStage(Learner.Stage.SYNCHRONIZED);
            proposals.onAck(learner, learner.syncedZxid());
            leadership.phase().onSynchronized(learner);
        }
    }

    /// Lets the learners serve whose whole history is committed.
    void sendUpToDate() {
        for (Learner learner : learners.all()) {
            if (learner.stage() == Learner.Stage.SYNCHRONIZED && proposals.hasCommitted(learner.syncedZxid())) {
                learner.setStage(Learner.Stage.ACTIVE);
                // Proposals were queued behind the synchronization, so their timeout starts now.
                learner.onTransferProgress(context.clock().nowNanos());
                learner.send(new PeerMessage.UpToDate());
                leadership.heartbeats.onUpToDate(learner);
                leadership.broadcast.renewals().onUpToDate(learner);
            }
        }
    }
}
