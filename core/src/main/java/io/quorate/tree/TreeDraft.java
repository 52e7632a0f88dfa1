package io.quorate.tree;

import io.quorate.model.Invariant;
import io.quorate.protocol.txn.Txn;
import io.quorate.protocol.txn.TxnHeader;
import org.jspecify.annotations.Nullable;

/// Lets consecutive txns share their copies of the tree's pages: the first txn that changes a page copies it, and
/// later ones change the copy in place. Not thread-safe.
///
/// Each txn still gives a {@link Tree} whose content never changes. It is in one of three states:
///
/// - The **newest** tree of a draft has the pages that the draft is changing.
/// - A **superseded** tree has lost them to the next txn. It keeps its zxid, digest, counters and indexes. If its
///   znodes are needed, it applies the txns since the last sealed tree again, and is then sealed.
/// - A **sealed** tree has only pages that never change. Only a sealed tree may be passed to another thread.
///
/// So sealing too seldom costs time, and cannot give a wrong result.
public final class TreeDraft {
    /// An edit is replaced after this many txns. That limits the txns and old znodes that it keeps in memory, and
    /// keeps it in the young generation, where storing a reference is cheaper.
    private static final int MAX_TXNS = 1024;

    private @Nullable TxnApplier applier;
    private int txns;

    /// The tree that has the content of the edit.
    private @Nullable Tree newest;

    /// The argument and the result of the last call of {@link #open}.
    private @Nullable Tree requested;

    private @Nullable Tree opened;

    /// Returns a tree with the content of `tree`. Txns that are applied to it, and then each to the result of the
    /// one before, share their pages.
    public Tree open(Tree tree) {
        if (tree == requested && opened != null && (opened.isNewest() || opened.hasCachedOutcome())) {
            return opened;
        }
        Tree result = tree == newest && tree.isNewest() && txns < MAX_TXNS ? tree : restartAt(tree);
        requested = tree;
        opened = result;
        return result;
    }

    private Tree restartAt(Tree tree) {
        seal();
        if (tree != newest || txns >= MAX_TXNS) {
            applier = new TxnApplier(new TreeEdit(tree, new OwnedPages()));
            txns = 0;
        }
        newest = tree.copyFor(this);
        return newest;
    }

    /// {@linkplain Tree#seal Seals} the newest tree.
    public void seal() {
        if (newest != null) {
            newest.seal();
        }
        requested = null;
        opened = null;
    }

    /// Seals the newest tree and forgets it, so that the draft keeps no tree in memory.
    public void close() {
        seal();
        applier = null;
        newest = null;
    }

    /// Applies `txn` to the newest tree.
    Applied apply(Tree before, TxnHeader header, Txn txn) {
        Applied applied = applier().applyTo(before, header, txn);
        before.handOver(applied.tree(), header, txn);
        newest = applied.tree();
        txns++;
        return applied;
    }

    /// The edit that has the content of the newest tree.
    TreeEdit edit() {
        return applier().edit();
    }

    private TxnApplier applier() {
        return Invariant.requireNonNull(applier, "a closed draft has no newest tree");
    }
}
