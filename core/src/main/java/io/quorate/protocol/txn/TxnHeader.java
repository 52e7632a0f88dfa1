package io.quorate.protocol.txn;

import io.quorate.model.SessionId;
import io.quorate.model.Zxid;

/// The session, zxid and time of a txn.
///
/// @param cxid the xid of the client's request; 0 for server-internal requests
/// @param timeMillis the leader's wall-clock time when it prepared the txn, since 1970
public record TxnHeader(SessionId session, int cxid, Zxid zxid, long timeMillis) {}
