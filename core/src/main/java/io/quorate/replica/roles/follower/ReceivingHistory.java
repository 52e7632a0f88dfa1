package io.quorate.replica.roles.follower;

import io.quorate.model.Zxid;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.replica.Event;
import io.quorate.replica.LinkId;

/// Installs the leader's snapshot, if it sends one, and logs the missing txns until NEWLEADER.
final class ReceivingHistory extends LoggingPhase {
    ReceivingHistory(AcceptingEpoch previous, SyncMode mode) {
        super(previous, mode);
        proposals.startAt(history.tree().zxid());
    }

    @Override
    public FollowerPhase onEvent(Event event) {
        if (event instanceof Event.SnapshotReceived(LinkId id, var tree) && link.hasId(id)) {
            boolean keepsFiles = context.standing().joining().abandonHistory(leaderInfo, tree.zxid());
            context.membership().proposeFromSnapshot(tree);
            history.install(tree, keepsFiles);
            pipeline.onTreeReplaced();
            proposals.startAt(tree.zxid());
        } else if (event instanceof Event.SnapshotTooLarge(LinkId id, long treeBytes) && link.hasId(id)) {
            failAndRequireSnapshot(context.memory().onTooLarge(treeBytes));
        }
        return this;
    }

    @Override
    public FollowerPhase onPacket(PeerMessage.FromLeader message) {
        if (message instanceof PeerMessage.LastMove(Zxid zxid)) {
            history.setLastMove(zxid);
            return this;
        }
        if (message instanceof PeerMessage.NewLeader newLeader) {
            context.standing().joining().onNewLeader(leaderInfo);
            context.standing().memberLists().onLeadersList(newLeader.config());
            role.onNewLeader(newLeader.config());
            proposals.skipAcksOfCommitted();
            return new SavingHistory(this);
        }
        return super.onPacket(message);
    }

    @Override
    public void advance() {
        proposals.skipAcksOfCommitted();
        if (history.hasNoPendingCommands()) {
            // A long DIFF must not accumulate in memory.
            applyDurable();
        }
        if (mode == SyncMode.DIFF) {
            checkMemory();
        }
    }
}
