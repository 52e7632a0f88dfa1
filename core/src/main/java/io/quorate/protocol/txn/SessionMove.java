package io.quorate.protocol.txn;

import io.quorate.model.ErrorCode;

/// The txn that a leader commits before a session resumes on a new connection. The former server may not notice
/// that the client has left. The txn tells it, also in a later epoch, not to send that connection's writes again.
///
/// It is the error txn that ZooKeeper logs for a write of a moved session, so every server can read it.
public final class SessionMove {
    /// No client uses this xid.
    public static final int CXID = Integer.MIN_VALUE;

    public static final Txn TXN = new Txn.Failed(ErrorCode.SESSION_MOVED);

    private SessionMove() {}

    public static boolean isLoggedBy(LoggedTxn txn) {
        return txn.header().cxid() == CXID && txn.txn().equals(TXN);
    }
}
