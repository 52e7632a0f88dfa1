package io.quorate.storage.directory;

import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.runtime.disk.TreeRecovery;
import io.quorate.tree.Tree;
import io.quorate.tree.TtlForms;
import java.util.List;

/// Builds trees from txns, and recovers them as a server does.
final class TestTrees {
    private TestTrees() {}

    /// The tree after all of `txns`.
    static Tree after(List<LoggedTxn> txns) {
        Tree tree = Tree.initial();
        for (LoggedTxn txn : txns) {
            tree = tree.apply(txn.header(), txn.txn()).tree();
        }
        return tree;
    }

    static RecoveredState<Tree> recover(DataDirectory data) {
        return data.load(new TreeRecovery(TtlForms.MARKED));
    }

    /// Runs recovery, and returns the directory, which now accepts writes.
    static DataDirectory recovered(DataDirectory data) {
        recover(data);
        return data;
    }

    static Tree treeUpTo(long counter) {
        return after(Txns.upTo(counter));
    }
}
