package io.quorate.replica.roles.leader;

import io.quorate.model.Sentence;
import io.quorate.model.Zxid;
import io.quorate.tree.Tree;

/// Writes an operator's snapshot, serves no client and proposes nothing. When the snapshot is durable, the leader steps
/// down. It has the highest zxid in the next election, after which the others receive the state.
final class Restoring extends Established {
    Restoring(LeaderParts leadership) {
        super(leadership);
    }

    @Override
    public void enter() {
        leadership.proposals.close();
        leadership.pipeline.close();
    }

    /// @return the zxid of the restored state
    Zxid install(Tree snapshot) {
        Tree restored = Restoration.of(snapshot, context.settings(), context.history(), context.membership(), clock);
        context.standing().beforeLeading(restored.zxid().epoch());
        context.history().replace(restored, Restoration.newestIn(snapshot));
        return restored.zxid();
    }

    @Override
    void onSnapshotInstalled() {
        leadership.stepDownFor(Sentence.of("a snapshot was restored, which needs a new epoch"));
    }

    @Override
    void onTick() {
        checkDiskAndQuorum();
        if (leadership.failure() == null) {
            leadership.stepDownFor(broadcast.ticks().onTick());
        }
    }
}
