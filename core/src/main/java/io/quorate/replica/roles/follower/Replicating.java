package io.quorate.replica.roles.follower;

import io.quorate.model.Sentence;
import io.quorate.model.ServerId;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.PeerCapabilities.Feature;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.Status;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The broadcast phase of a learner: acknowledges proposals, applies commits, and serves clients and observers.
public final class Replicating extends LoggingPhase {
    private List<ServerId> inSync = List.of();
    private Zxid flushedByLeader = Zxid.ZERO;
    private @Nullable ServerId handedOverTo;
    private @Nullable ServerId designatedLeader;

    Replicating(SavingHistory previous) {
        super(previous);
    }

    FollowerPhase enter(boolean stillNeedsSnapshot) {
        long epoch = leaderInfo.newEpoch();
        link.onUpToDate();
        context.onSynchronizedWith(role.master());
        context.membership().writeConfigNode();
        context.election().adoptEpoch(epoch);
        link.send(new PeerMessage.Ack(Zxid.startOf(epoch)));
        if (stillNeedsSnapshot) {
            deferredSnapshot.scheduleRequest();
        } else {
            pipeline.open(forwarding);
            if (!role.isObserver()
                    && context.settings().membership().observers().masters()) {
                observers.open(epoch);
            }
        }
        String received = "%s and %d txns".formatted(mode.text(), proposals.receivedCount());
        context.outbox()
                .emit(new Effect.LearnerSynchronized(context.settings().self(), received, proposals.committed()));
        context.outbox().emit(role.entered(name()));
        return this;
    }

    @Override
    boolean isUpToDate() {
        return true;
    }

    /// Handles a packet of a write, and leaves the work that it enables to {@link #advance}.
    ///
    /// @return false if the packet must be passed to {@link #onPacket}
    public boolean handleRoutine(PeerMessage.FromLeader message) {
        // An earlier packet of this run may have ended the role.
        return designatedLeader == null && (link.hasFailed() || handleTxnPacket(message));
    }

    @Override
    public FollowerPhase onPacket(PeerMessage.FromLeader message) {
        switch (message) {
            case PeerMessage.LeaderPing(Zxid zxid) -> {
                link.send(new PeerMessage.LearnerPing(zxid, forwarding.drainTouched()));
                pipeline.onSessionsRenewed(context.clock().nowNanos());
            }
            case PeerMessage.Revalidated(SessionId session, boolean valid) ->
                committedTxns.onRevalidated(session, valid, proposals.committed());
            case PeerMessage.Synced ignored -> committedTxns.onSyncReply(proposals.committed());
            case PeerMessage.Flushed(Zxid zxid) -> flushedByLeader = zxid;
            case PeerMessage.Renewed renewed -> observers.onRenewed(renewed);
            case PeerMessage.Expiries expiries -> context.expiries().apply(expiries);
            case PeerMessage.InSync packet -> {
                inSync = packet.voters();
                context.standing().announcer().onInSync(packet);
            }
            case PeerMessage.HandOver(ServerId successor) ->
                handedOverTo = context.membership().config().mayLead(successor) ? successor : null;
            case PeerMessage.HandOverRefused(String reason) ->
                context.outbox().emit(new Effect.HandOverRefused(reason));
            default -> {
                return super.onPacket(message);
            }
        }
        return this;
    }

    @Override
    public FollowerPhase onEvent(Event event) {
        if (event instanceof Event.LinkEvent ofObserver) {
            observers.onEvent(ofObserver);
        }
        return this;
    }

    @Override
    public void advance() {
        committedTxns.apply(Zxid.max(proposals.committed(), Zxid.min(flushedByLeader, history.durable())));
        proposals.acknowledgeFlushed(this::acknowledge);
        committedTxns.releaseReplies();
        observers.startPendingSyncs();
        checkMemory();
    }

    private void acknowledge(PeerMessage.Ack ack) {
        if (!role.isObserver()) {
            link.send(ack);
        }
    }

    @Override
    public void onTick() {
        if (context.clock().nowNanos() >= deferredSnapshot.requestAtNanos()) {
            link.fail(Sentence.of("the epoch is established; reconnects to request a snapshot"));
        } else if (mustLeaveForItsDisk()) {
            link.fail(Sentence.of("its disk does not complete writes"));
        } else {
            link.onTick();
            observers.onTick();
        }
    }

    /// The leader drops a follower that acknowledges nothing for as long. It expects nothing of an observer.
    private boolean mustLeaveForItsDisk() {
        return context.disk().isStalled()
                && (!role.isObserver() || context.disk().isFarBehind());
    }

    @Override
    public long wakeAtNanos() {
        return Math.min(Math.min(link.wakeAtNanos(), deferredSnapshot.requestAtNanos()), observers.wakeAtNanos());
    }

    public Status.Learners learners() {
        return observers.learners();
    }

    public List<ServerId> inSync() {
        return link.isSilent() ? List.of() : inSync;
    }

    // ---- another leader, without an election

    /// @return why the request is refused, or null
    public @Nullable String requestHandOver(ServerId wanted) {
        if (!leaderInfo.capabilities().has(Feature.FAILOVER)) {
            return "leader %s runs ZooKeeper, and cannot hand over".formatted(role.master());
        }
        link.send(new PeerMessage.HandOverRequest(wanted));
        return null;
    }

    /// The successor that HANDOVER has named, or null.
    public @Nullable ServerId handedOverTo() {
        return handedOverTo;
    }

    @Override
    void reconnectTo(ServerId designated) {
        designatedLeader = designated;
    }

    /// The leader that a reconfiguration has designated, once all committed txns are applied; otherwise null.
    public @Nullable ServerId designatedLeader() {
        return designatedLeader != null
                        && proposals.committed().isAtMost(history.tree().zxid())
                ? designatedLeader
                : null;
    }

    @Override
    public void leave() {
        super.leave();
        observers.close();
    }
}
