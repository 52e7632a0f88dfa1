package io.quorate.replica.roles.follower;

import io.quorate.model.Sentence;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.replica.Event;
import io.quorate.replica.clients.RequestPipeline;
import io.quorate.replica.context.ServerContext;
import io.quorate.replica.history.History;
import java.util.Locale;

/// A phase of a follower or observer, with the parts that all phases have. A handler returns the next phase, or this
/// one to stay in it.
public abstract sealed class FollowerPhase permits Connecting, AcceptingEpoch, Truncating, LoggingPhase {
    final ServerContext context;
    final History history;
    final RequestPipeline pipeline;
    final LearnerRole role;
    final LeaderLink link;

    FollowerPhase(ServerContext context, RequestPipeline pipeline, LearnerRole role, LeaderLink link) {
        this.context = context;
        history = context.history();
        this.pipeline = pipeline;
        this.role = role;
        this.link = link;
    }

    FollowerPhase(FollowerPhase previous) {
        this(previous.context, previous.pipeline, previous.role, previous.link);
    }

    /// `discovery`, `synchronization` or `broadcast`.
    public abstract String name();

    /// Handles the packets for which a phase has no rule of its own.
    public FollowerPhase onPacket(PeerMessage.FromLeader message) {
        switch (message) {
            case PeerMessage.LeaderPing ignored -> {
                // Answered only after UPTODATE. ZooKeeper's leader also pings during synchronization, but closes the
                // link if it then receives anything other than the ACK of NEWLEADER.
            }
            case PeerMessage.Synced ignored -> {
                // Nothing has been forwarded on this link yet, so no client waits for the reply.
            }
            case PeerMessage.Revalidated ignored -> {
                // As for SYNC.
            }
            case PeerMessage.Unrecognized(int type) ->
                context.outbox()
                        .warn("Leader %s sent a packet of unknown type %d; the packet is ignored"
                                .formatted(role.master(), type));
            default -> {
                String packet = message.getClass().getSimpleName().toUpperCase(Locale.ROOT);
                link.fail(Sentence.of("leader %s sent an unexpected %s in phase %s", role.master(), packet, name()));
            }
        }
        return this;
    }

    /// Handles an event that is no packet of the leader. It may belong to an earlier role or link.
    public abstract FollowerPhase onEvent(Event event);

    public void onTick() {
        link.onTick();
    }

    public void onLinkLost() {
        link.onBroken();
    }

    /// Does the work that the events so far have enabled.
    public void advance() {}

    public long wakeAtNanos() {
        return link.wakeAtNanos();
    }

    /// Whether a failure now may mean that the leader rejects this server.
    public boolean mayBeRejected() {
        return false;
    }

    /// The role ends in this phase.
    public void leave() {
        context.setNeededForQuorum(false);
    }

    /// Unloads this server's tree if the heap may not hold a second one. Returns false if the link has failed instead.
    final boolean makeRoomForTree() {
        if (context.settings().guards().holdsSecondTree(history.tree().memoryBytes())) {
            return true;
        }
        if (context.snapshots().isInProgress()) {
            link.fail(Sentence.of("has no memory for another tree until its own snapshot is written"));
            return false;
        }
        history.unload();
        pipeline.onTreeReplaced();
        return true;
    }

    final void failAndRequireSnapshot(Sentence reason) {
        context.requireSnapshot(reason);
        link.fail(reason);
    }
}
