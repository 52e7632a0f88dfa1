package io.quorate.storage.directory;

import io.quorate.model.Zxid;
import io.quorate.protocol.snapshot.SnapshotSink;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.tree.Tree;
import io.quorate.tree.TreeBuilder;
import java.util.List;

/// Loads real trees.
final class TestTreeLoader implements TreeLoader<Tree> {
    private TreeBuilder builder = new TreeBuilder();

    /// The tree after all of `txns`.
    static Tree after(List<LoggedTxn> txns) {
        Tree tree = Tree.initial();
        for (LoggedTxn txn : txns) {
            tree = tree.apply(txn.header(), txn.txn()).tree();
        }
        return tree;
    }

    @Override
    public SnapshotSink begin() {
        builder = new TreeBuilder();
        return builder;
    }

    @Override
    public Tree built(Zxid zxid) {
        return builder.build(zxid);
    }

    @Override
    public Tree empty() {
        return Tree.initial();
    }

    @Override
    public Tree apply(Tree state, LoggedTxn txn) {
        return state.apply(txn.header(), txn.txn()).tree();
    }
}
