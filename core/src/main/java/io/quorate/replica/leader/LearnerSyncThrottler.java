package io.quorate.replica.leader;

import io.quorate.model.Zxid;
import io.quorate.replica.SyncLimits;
import io.quorate.replica.state.History;
import io.quorate.tree.Tree;
import io.quorate.zab.synchronization.SyncPlan;
import java.util.ArrayDeque;
import java.util.Collection;

/// How learners are brought to the leader's history, and whose turn it is. Only observers have to wait for theirs: what
/// the voters lack, the ensemble may lack with the next failure.
final class LearnerSyncThrottler {
    /// What ZooKeeper's leaders send at most by default: their learners keep it in memory until it is complete.
    private static final double ZOOKEEPERS_LOG_FACTOR = 0.33;

    /// Of a znode in a snapshot, besides its path and its data.
    private static final int ZNODE_BYTES = 76;

    private static final int MAX_REMEMBERED_BACKUPS = 16;

    private final SyncLimits limits;
    private final Collection<Learner> learners;

    /// Whoever ends here or earlier gets a snapshot: the log files have not led on from there.
    private Zxid unproven = Zxid.UNKNOWN;

    /// The same for backups, for which the log files are never too long or too slow. Only the very zxids count: one
    /// backup that is far behind must not cost another its history.
    private final ArrayDeque<Zxid> unprovenForBackups = new ArrayDeque<>();

    LearnerSyncThrottler(SyncLimits limits, Collection<Learner> learners) {
        this.limits = limits;
        this.learners = learners;
    }

    SyncPlan plan(Learner learner, History history) {
        if (limits.snapshotsOnly()) {
            return new SyncPlan.Snap();
        }
        SyncPlan plan = SyncPlan.choose(
                learner.lastZxid(),
                history.recent(),
                history.tree().zxid(),
                history.pending(),
                !learner.isZooKeepers());
        boolean readsLog = learner.isBackup()
                ? !unprovenForBackups.contains(learner.lastZxid())
                : readsLogAfter(learner.lastZxid());
        return plan instanceof SyncPlan.Survey && !readsLog ? new SyncPlan.Snap() : plan;
    }

    /// Whether the log files may be tried for the txns after `zxid`.
    boolean readsLogAfter(Zxid zxid) {
        return limits.logFactor() >= 0 && zxid.isAfter(unproven);
    }

    /// How much may be sent from the log files: a snapshot of `tree` would take more.
    long mostLogBytes(Learner learner, Tree tree) {
        if (learner.isBackup()) {
            return Long.MAX_VALUE;
        }
        double factor =
                learner.isZooKeepers() ? Math.min(limits.logFactor(), ZOOKEEPERS_LOG_FACTOR) : limits.logFactor();
        return (long) (factor * (tree.approximateDataSize() + (double) tree.znodeCount() * ZNODE_BYTES));
    }

    /// The log files do not lead on from `zxid`, so from nothing older either.
    void unproven(Learner learner, Zxid zxid) {
        unproven = Zxid.max(unproven, zxid);
        if (learner.isBackup()) {
            unprovenForBackups.addLast(learner.lastZxid());
            if (unprovenForBackups.size() > MAX_REMEMBERED_BACKUPS) {
                unprovenForBackups.removeFirst();
            }
        }
    }

    /// Whether there is room for one more; a learner holds its place until it has acknowledged the history.
    boolean admits(Learner learner, SyncPlan plan) {
        boolean snapshot = plan instanceof SyncPlan.Snap;
        long underWay = learners.stream()
                .filter(other -> other.stage() == Learner.Stage.SURVEYED || other.isTakingIn())
                .filter(other -> other.isSentSnapshot() == snapshot)
                .count();
        return !learner.isObserver() || underWay < (snapshot ? limits.snapshots() : limits.differences());
    }
}
