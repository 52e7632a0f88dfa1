package io.quorate.protocol.txn;

import io.quorate.model.Zxid;
import org.jspecify.annotations.Nullable;

/// A txn with its header and its encoded form, which is identical in the log, in proposals and on every server.
/// `encoded` must not be modified.
public record LoggedTxn(TxnHeader header, Txn txn, @Nullable TxnDigest digest, byte[] encoded) {
    public Zxid zxid() {
        return header.zxid();
    }

    @Override
    public String toString() {
        return "LoggedTxn[" + header + ", " + txn.type() + "]";
    }
}
