package io.quorate.backup;

import io.quorate.model.Zxid;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.protocol.txn.TxnDigest;
import io.quorate.protocol.txn.TxnHeader;
import io.quorate.tree.NewestChange;
import io.quorate.tree.Tree;
import org.jspecify.annotations.Nullable;

/// Applies txns to a snapshot with the server's own code, and compares the tree's digest with the leader's
/// after each txn. Backup, `verify` and `restore` all use this class to validate a history.
///
/// ZooKeeper's snapshots are fuzzy: they may contain parts of later txns. Such a state never existed, and
/// becomes exact once those txns have been applied.
final class HistoryReplay {
    /// The highest zxid that occurs in the snapshot.
    private final Zxid newestInSnapshot;

    private Tree tree;
    private @Nullable TxnHeader lastTxn;
    private boolean digestsAgree = true;

    /// Whether a state has been shown to be exact; from then on every digest must agree.
    private boolean proven;

    HistoryReplay(Tree snapshot) {
        tree = snapshot;
        newestInSnapshot = NewestChange.in(snapshot);
    }

    /// @return why the txn does not continue this history, which is unchanged then; null if it was applied
    @Nullable
    String apply(LoggedTxn txn) {
        if (!txn.zxid().follows(tree.zxid())) {
            return "between " + tree.zxid() + " and " + txn.zxid() + " txns are missing";
        }
        Tree next = tree.apply(txn.header(), txn.txn()).tree();
        boolean agrees = agrees(txn, next);
        if (!agrees && proven) {
            return disagreement(txn.zxid());
        }
        tree = next;
        lastTxn = txn.header();
        digestsAgree = agrees;
        proven |= agrees && hasDigest(txn);
        return null;
    }

    static String disagreement(Zxid zxid) {
        return "after the txn " + zxid + " the digest of the tree differs from that of the leader";
    }

    /// Whether `txn` is the one that led to the present state. Two histories can have the same zxid, but not with the
    /// same session, request number, time and digest.
    boolean endsWith(LoggedTxn txn) {
        return txn.zxid().equals(tree.zxid()) && (lastTxn == null || lastTxn.equals(txn.header())) && agrees(txn, tree);
    }

    /// False for a txn of a server with `digest.enabled=false`.
    static boolean hasDigest(LoggedTxn txn) {
        return txn.digest() != null && txn.digest().version() == TxnDigest.VERSION;
    }

    private static boolean agrees(LoggedTxn txn, Tree after) {
        return !hasDigest(txn) || after.digest().equals(txn.digest());
    }

    /// Whether the ensemble really was in this state, as far as the replay can verify.
    boolean isExact() {
        return digestsAgree && (proven || newestInSnapshot.isAtMost(tree.zxid()));
    }

    /// The state is known to be exact: a digest that differs from now on is a fault.
    void markProven() {
        proven = true;
    }

    Tree tree() {
        return tree;
    }

    /// Null if there was none after the snapshot.
    @Nullable
    TxnHeader lastTxn() {
        return lastTxn;
    }
}
