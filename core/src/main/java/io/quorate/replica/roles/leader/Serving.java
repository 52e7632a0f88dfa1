package io.quorate.replica.roles.leader;

import io.quorate.model.Sentence;
import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.ServerState;
import io.quorate.replica.Effect;
import io.quorate.tree.Tree;
import org.jspecify.annotations.Nullable;

/// The only phase in which the leader proposes txns.
public final class Serving extends Established {
    private final HandOver handOver;
    private boolean awaitsQuorumContact;

    Serving(LeaderParts leadership) {
        super(leadership);
        handOver = new HandOver(context, leadership.proposals, heartbeats, this::handOverTo);
        awaitsQuorumContact = context.settings().service().leaderServes();
    }

    @Override
    public void enter() {
        long epoch = leadership.discovery.epoch();
        context.markSynchronized();
        context.clearSnapshotRequest();
        context.election().adoptEpoch(epoch);
        broadcast.start(epoch, leadership.keepsEpoch ? context.history().lastLogged() : Zxid.startOf(epoch));
        heartbeats.start();
        context.outbox().emit(new Effect.StateChanged(ServerState.LEADING, "leading - broadcast"));
    }

    @Override
    public void advance() {
        if (awaitsQuorumContact && hasRecentQuorumContact()) {
            awaitsQuorumContact = false;
            leadership.pipeline.open(broadcast);
        }
        if (leadership.failure() == null && isProposing()) {
            leadership.stepDownFor(heartbeats.checkDeserted());
        }
        super.advance();
        handOver.onCommitted();
        ServerId designated = leadership.proposals.successor();
        if (designated != null) {
            handOverTo(designated);
        } else if (isProposing()
                && !context.membership().config().mayLead(context.settings().self())) {
            // An earlier leader proposed this configuration. A quorum has it now, so this server can step down.
            leadership.stepDownFor(Sentence.of("the active configuration does not allow it to lead"));
        }
    }

    private boolean isProposing() {
        return !leadership.proposals.isClosed();
    }

    /// Whether a quorum has sent a packet within the last tick. Some followers may have acknowledged NEWLEADER
    /// long ago and follow another leader by now. A new leader therefore serves clients only after this check has
    /// passed once.
    private boolean hasRecentQuorumContact() {
        long recently = clock.nowNanos() - clock.ticksNanos(1);
        return leadership.proposals.isQuorumWith(learner -> learner.hasSentPacketSince(recently));
    }

    @Override
    void onTick() {
        boolean wasHeartbeat = checkDiskAndQuorum();
        if (leadership.failure() == null && (wasHeartbeat || broadcast.isEpochEnding())) {
            handOver.check(broadcast.isEpochEnding());
        }
        if (leadership.failure() == null && leadership.phase() instanceof Serving) {
            leadership.stepDownFor(broadcast.ticks().onTick());
        }
    }

    /// The followers can commit without this server. One that pauses or synchronizes counts until it is dropped, as
    /// this server could not join another leader.
    @Override
    boolean isUsefulWithoutDisk() {
        return super.isUsefulWithoutDisk() || context.membership().config().isQuorum(heartbeats.connectedFollowers());
    }

    @Override
    void onLogFlushed() {
        handOver.onLogFlushed();
    }

    @Override
    public @Nullable String requestHandOver(@Nullable ServerId wanted) {
        return handOver.request(wanted);
    }

    private void handOverTo(ServerId successor) {
        leadership.transitionTo(new HandingOver(leadership, successor));
    }

    /// Replaces the whole state with an operator's snapshot, and returns the zxid of the restored state.
    public Zxid restore(Tree snapshot) {
        Restoring restoring = new Restoring(leadership);
        leadership.transitionTo(restoring);
        return restoring.install(snapshot);
    }
}
