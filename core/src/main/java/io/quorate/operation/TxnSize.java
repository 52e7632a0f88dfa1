package io.quorate.operation;

import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.txn.Txn;
import io.quorate.protocol.txn.TxnCodec;
import io.quorate.protocol.txn.TxnDigest;
import io.quorate.protocol.txn.TxnHeader;
import io.quorate.tree.MemoryCost;

/// Computes the size of a txn in the log and in proposals. An oversized txn must never be proposed: it stops
/// any server that cannot read it, and the whole ensemble once a quorum has logged it.
final class TxnSize {
    private static final TxnHeader HEADER = new TxnHeader(SessionId.NONE, 0, Zxid.ZERO, 0);

    private TxnSize() {}

    static boolean isWithin(int limitBytes, Txn txn) {
        // The upper bound suffices for almost all txns.
        return TxnCodec.maxSize(txn) <= limitBytes || of(txn) <= limitBytes;
    }

    /// Returns the exact size of `txn` by encoding it.
    static int of(Txn txn) {
        return TxnCodec.encode(HEADER, txn, new TxnDigest(TxnDigest.VERSION, 0)).length;
    }

    /// The exact size of a path or another string.
    static int of(String path) {
        return Integer.BYTES + MemoryCost.utf8Length(path);
    }
}
