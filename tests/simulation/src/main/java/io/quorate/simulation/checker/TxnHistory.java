package io.quorate.simulation.checker;

import io.quorate.model.Invariant;
import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.tree.Tree;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// A history, represented by its last txn and a link to the history that the leader had when it proposed that
/// txn. All histories form a tree; servers that agree are on one branch. Histories are compared by identity.
final class TxnHistory {
    private final @Nullable TxnHistory previous;
    private final @Nullable LoggedTxn txn;
    private final Zxid zxid;
    /// The number of txns.
    final int length;
    /// The expected tree digest after the last txn.
    final long digest;
    final long proposedAtNanos;

    private boolean committed;
    /// The server whose clock {@link #committedAtNanos} refers to; null if uncommitted, and for the empty history.
    @Nullable
    ServerId committedBy;

    long committedAtNanos;
    /// Whether a server has exposed this zxid to a client.
    boolean exposed;

    private TxnHistory(
            @Nullable TxnHistory previous, @Nullable LoggedTxn txn, Zxid zxid, long digest, long proposedAtNanos) {

        this.previous = previous;
        this.txn = txn;
        this.zxid = zxid;
        this.length = previous == null ? 0 : previous.length + 1;
        this.digest = digest;
        this.proposedAtNanos = proposedAtNanos;
    }

    /// The empty history.
    static TxnHistory empty() {
        TxnHistory beginning =
                new TxnHistory(null, null, Zxid.ZERO, Tree.initial().digest().treeDigest(), 0);
        beginning.committed = true;
        beginning.exposed = true;
        return beginning;
    }

    /// This history, extended by one txn.
    ///
    /// @param atNanos the time on the leader's clock
    TxnHistory append(LoggedTxn next, long atNanos) {
        long after = next.digest() == null ? digest : next.digest().treeDigest();
        return new TxnHistory(this, next, next.zxid(), after, atNanos);
    }

    /// @throws Invariant.Broken for the empty history
    TxnHistory previous() {
        if (previous == null) {
            throw Invariant.violation("the empty history has no predecessor");
        }
        return previous;
    }

    /// @throws Invariant.Broken for the empty history
    LoggedTxn txn() {
        if (txn == null) {
            throw Invariant.violation("the empty history has no txn");
        }
        return txn;
    }

    Zxid zxid() {
        return zxid;
    }

    long epoch() {
        return zxid.epoch();
    }

    /// Whether `other` is a prefix of this history, or equal to it.
    boolean contains(TxnHistory other) {
        TxnHistory at = this;
        while (at.length > other.length) {
            if (at.committed) {
                // All committed histories are on one branch.
                return other.committed;
            }
            at = at.previous();
        }
        return at == other;
    }

    /// Whether the last txn equals `other`, byte for byte.
    boolean endsWith(LoggedTxn other) {
        return txn != null && Arrays.equals(txn.encoded(), other.encoded());
    }

    // ---- commit status

    boolean isCommitted() {
        return committed;
    }

    void markCommitted(ServerId by, long atNanos) {
        committed = true;
        committedBy = by;
        committedAtNanos = atNanos;
    }

    @Override
    public String toString() {
        return zxid.toString();
    }
}
