package io.quorate.runtime.disk;

import io.quorate.metrics.Measurements;
import io.quorate.metrics.Metric;
import io.quorate.model.Zxid;
import io.quorate.protocol.snapshot.SnapshotSink;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.storage.directory.TreeLoader;
import io.quorate.tree.Tree;
import io.quorate.tree.TreeBuilder;
import io.quorate.tree.TreeDraft;
import io.quorate.tree.TtlForms;

/// Rebuilds the tree from a snapshot and the log. Txns are applied by the same code as in normal operation.
public final class TreeRecovery implements TreeLoader<Tree> {
    /// A draft keeps its txns in memory until it is sealed.
    private static final int MAX_DRAFT_BYTES = 1 << 20;

    private final TtlForms forms;
    private final TreeDraft draft = new TreeDraft();
    private long draftBytes;
    private TreeBuilder builder;
    private long snapshotBeganNanos = System.nanoTime();
    private long logBeganNanos = snapshotBeganNanos;
    private long txns;

    public TreeRecovery(TtlForms forms) {
        this.forms = forms;
        this.builder = new TreeBuilder(forms);
    }

    @Override
    public SnapshotSink begin() {
        snapshotBeganNanos = System.nanoTime();
        builder = new TreeBuilder(forms);
        return builder;
    }

    @Override
    public Tree build(Zxid zxid) {
        Tree built = builder.build(zxid);
        logBeganNanos = System.nanoTime();
        return built;
    }

    @Override
    public Tree empty() {
        return Tree.initial();
    }

    @Override
    public Tree apply(Tree state, LoggedTxn txn) {
        txns++;
        draftBytes += txn.encoded().length;
        if (draftBytes > MAX_DRAFT_BYTES) {
            draft.seal();
            draftBytes = 0;
        }
        return draft.open(state).apply(txn.header(), txn.txn()).tree();
    }

    @Override
    public Tree finish(Tree state) {
        draft.close();
        return state.seal();
    }

    /// Records how long the snapshot and the log took. Call it right after recovery.
    void report(Measurements measurements) {
        measurements.recordDuration(Metric.STARTUP_SNAP_LOAD_TIME, logBeganNanos - snapshotBeganNanos);
        measurements.recordDuration(Metric.STARTUP_TXNS_LOAD_TIME, System.nanoTime() - logBeganNanos);
        measurements.add(Metric.STARTUP_TXNS_LOADED, txns);
    }
}
