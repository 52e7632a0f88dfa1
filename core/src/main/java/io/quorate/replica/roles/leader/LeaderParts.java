package io.quorate.replica.roles.leader;

import io.quorate.model.Invariant;
import io.quorate.model.Sentence;
import io.quorate.model.ServerId;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.replica.Event;
import io.quorate.replica.LinkId;
import io.quorate.replica.broadcast.Broadcast;
import io.quorate.replica.broadcast.OutstandingProposals;
import io.quorate.replica.clients.RequestPipeline;
import io.quorate.replica.context.ServerContext;
import io.quorate.replica.synchronization.ConnectedLearners;
import io.quorate.replica.synchronization.Learner;
import io.quorate.zab.discovery.Discovery;
import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/// The parts of a leader that last through all phases, and the current phase.
public final class LeaderParts {
    final ServerContext context;
    final RequestPipeline pipeline;
    final boolean keepsEpoch;
    final Discovery discovery;
    final ConnectedLearners learners;
    final OutstandingProposals proposals;
    final Broadcast broadcast;
    final Heartbeats heartbeats;
    final LearnerHandshakes handshakes;

    private LeaderPhase phase;
    private @Nullable Sentence failure;

    /// @param patienceNanos how long to wait for a quorum; `Long.MAX_VALUE` if only `initLimit` applies
    /// @param isSuccessor whether the former leader has handed over to this server
    public LeaderParts(ServerContext context, RequestPipeline pipeline, long patienceNanos, boolean isSuccessor) {
        this.context = context;
        this.pipeline = pipeline;
        boolean alone = context.election().leadsAlone();
        long acceptedEpoch =
                Math.max(context.maxAcceptedEpoch(), context.standing().report().knownEpoch());
        keepsEpoch = context.keepsEpoch();
        if (keepsEpoch) {
            // Discovery chooses the epoch after this one.
            acceptedEpoch = context.history().currentEpoch() - 1;
        }
        discovery = new Discovery(
                context.oracle().quorumConfigs(!alone),
                context.settings().self(),
                alone ? context.oracle().epochBefore(acceptedEpoch) : acceptedEpoch,
                context.history().currentEpoch(),
                context.history().lastLogged());
        learners = new ConnectedLearners(context, this::onLearnerRemoved);
        proposals = new OutstandingProposals(context, learners.all());
        broadcast = new Broadcast(context, pipeline, proposals, learners);
        heartbeats = new Heartbeats(context, pipeline, proposals, broadcast.renewals());
        handshakes = new LearnerHandshakes(this);
        phase = new Discovering(this, patienceNanos, isSuccessor);
    }

    public LeaderPhase phase() {
        return phase;
    }

    void transitionTo(LeaderPhase next) {
        boolean isAllowed = switch (phase) {
            case Discovering ignored -> next instanceof Synchronizing;
            case Synchronizing ignored -> next instanceof Serving;
            case Serving ignored -> next instanceof HandingOver || next instanceof Restoring;
            default -> false;
        };
        Invariant.check(isAllowed, "a leader goes from %s to %s", phase, next);
        phase = next;
        next.enter();
    }

    /// Ends the role at the end of this step, unless `reason` is null. The first reason counts.
    void stepDownFor(@Nullable Sentence reason) {
        if (failure == null) {
            failure = reason;
        }
    }

    /// Why the leader steps down; null if it does not.
    public @Nullable Sentence failure() {
        return failure;
    }

    /// Passes an event to the part or the phase that handles it.
    public void onEvent(Event event) {
        switch (event) {
            case Event.LearnerConnected(LinkId link) -> learners.add(link);
            case Event.FromLearner(LinkId link, var message) -> onPacket(link, message);
            case Event.TransferProgress(LinkId link) -> {
                Learner learner = learners.get(link);
                if (learner != null) {
                    learner.onTransferProgress(context.clock().nowNanos());
                    phase.onTransferProgress(learner);
                }
            }
            case Event.LinkLost(LinkId link) -> learners.remove(link);
            case Event.LogReadEvent read -> handshakes.synchronizer.onLogRead(learners.get(read.link()), read);
            case Event.Tick ignored -> {
                handshakes.synchronizer.onTick();
                phase.onTick();
            }
            case Event.NotificationReceived(ServerId from, var notification) ->
                phase.onNotification(from, notification);
            case Event.LogFlushed ignored -> {
                proposals.onLogFlushed();
                phase.onLogFlushed();
            }
            case Event.EpochsSaved ignored -> phase.onEpochsSaved();
            case Event.SnapshotInstalled ignored -> phase.onSnapshotInstalled();
            case Event.ForEveryRole ignored -> {
                // The replica has already handled it.
            }
            case Event.ForLearner ignored -> {
                // A late event for an earlier role.
            }
        }
    }

    /// The short way for the most frequent packet of an established epoch.
    public void onForwardedRequest(LinkId link, PeerMessage.Forward forward) {
        Learner learner = learners.get(link);
        if (learner != null) {
            learner.onPacket(context.clock().nowNanos());
            broadcast.onForwardedRequest(learner, forward);
        }
    }

    private void onPacket(LinkId link, PeerMessage.FromLearner message) {
        Learner learner = learners.get(link);
        if (learner == null) {
            return;
        }
        learner.onPacket(context.clock().nowNanos());
        switch (message) {
            case PeerMessage.LearnerInfo info -> handshakes.onLearnerInfo(learner, info);
            case PeerMessage.AckEpoch ack -> handshakes.onAckEpoch(learner, ack);
            case PeerMessage.Ack(Zxid zxid) when !zxid.isEpochStart() -> proposals.onAck(learner, zxid);
            case PeerMessage.Ack(Zxid zxid) -> handshakes.onAckNewLeader(learner, zxid);
            case PeerMessage.FormerExpiries(var part) -> broadcast.renewals().onExpiries(learner, part);
            case PeerMessage.SessionMessage ignored
            when phase instanceof Establishing -> ignore(learner, "sent a session packet before it was synchronized");
            case PeerMessage.LearnerPing(Zxid ignored, var touched) ->
                broadcast.ticks().onPingReply(learner, touched);
            case PeerMessage.Renew(var touched) -> broadcast.renewals().onRenew(learner, touched);
            case PeerMessage.Revalidate revalidate -> broadcast.revalidations().revalidate(learner, revalidate);
            case PeerMessage.Forward forward -> broadcast.onForwardedRequest(learner, forward);
            case PeerMessage.HandOverRequest ignored
            when !learner.takesPartInFailover() -> ignore(learner, "asked for a handover before it was synchronized");
            case PeerMessage.HandOverRequest(ServerId wanted) -> {
                String refusal = phase.requestHandOver(wanted);
                if (refusal != null) {
                    learner.send(new PeerMessage.HandOverRefused(refusal));
                }
            }
            case PeerMessage.Unrecognized(int type) -> ignore(learner, "sent a packet of unknown type " + type);
        }
    }

    private void ignore(Learner learner, String what) {
        context.outbox().warn("Learner %s %s; the packet is ignored".formatted(learner.server(), what));
    }

    private void onLearnerRemoved(ServerId server) {
        proposals.removeAcksOf(server);
        broadcast.onLearnersChanged();
        phase.onLearnerRemoved(server);
    }

    public ConnectedLearners learners() {
        return learners;
    }

    public Heartbeats heartbeats() {
        return heartbeats;
    }

    public SortedMap<Long, List<SessionId>> expiries() {
        return broadcast.renewals().sessions().expiries();
    }

    public int outstandingProposals() {
        return proposals.outstanding();
    }
}
