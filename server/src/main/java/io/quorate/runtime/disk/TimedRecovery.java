package io.quorate.runtime.disk;

import io.quorate.metrics.Measurements;
import io.quorate.metrics.Metric;
import io.quorate.model.Zxid;
import io.quorate.protocol.snapshot.SnapshotSink;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.storage.directory.TreeLoader;
import io.quorate.tree.Tree;

/// Wraps a {@link TreeRecovery}, and measures how long it takes to load the snapshot and to replay the log.
public final class TimedRecovery implements TreeLoader<Tree> {
    private final TreeRecovery recovery;
    private long snapshotBeganNanos = System.nanoTime();
    private long logBeganNanos = snapshotBeganNanos;
    private long txns;

    public TimedRecovery(TreeRecovery recovery) {
        this.recovery = recovery;
    }

    @Override
    public SnapshotSink begin() {
        snapshotBeganNanos = System.nanoTime();
        return recovery.begin();
    }

    @Override
    public Tree build(Zxid zxid) {
        Tree built = recovery.build(zxid);
        logBeganNanos = System.nanoTime();
        return built;
    }

    @Override
    public Tree empty() {
        return recovery.empty();
    }

    @Override
    public Tree apply(Tree state, LoggedTxn txn) {
        txns++;
        return recovery.apply(state, txn);
    }

    @Override
    public Tree finish(Tree state) {
        return recovery.finish(state);
    }

    /// Records the measurements. Call it right after recovery.
    public void report(Measurements measurements) {
        measurements.recordDuration(Metric.STARTUP_SNAP_LOAD_TIME, logBeganNanos - snapshotBeganNanos);
        measurements.recordDuration(Metric.STARTUP_TXNS_LOAD_TIME, System.nanoTime() - logBeganNanos);
        measurements.add(Metric.STARTUP_TXNS_LOADED, txns);
    }
}
