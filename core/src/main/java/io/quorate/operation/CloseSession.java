package io.quorate.operation;

import io.quorate.model.SessionId;
import io.quorate.protocol.txn.Txn;
import java.util.ArrayList;
import java.util.List;

/// closeSession: ends the session and deletes its ephemeral znodes. The txn lists their paths in sorted order.
///
/// A session may own more paths than fit into a txn. ZooKeeper then writes an unreadable txn, which stops the
/// ensemble permanently. Quorate truncates the list instead. This is safe because every server also deletes the
/// session's unlisted znodes, and all servers agree on them at the same zxid. The list is needed only to update
/// the parents' pzxid when a log is replayed over a fuzzy snapshot.
final class CloseSession {
    private CloseSession() {}

    static Txn prepare(SessionId session, WriteContext context) {
        List<String> listed = new ArrayList<>();
        int remainingBytes = context.maxTxnBytes() - TxnSize.of(new Txn.CloseSession(List.of()));
        for (String path : context.tree().ephemeralsOf(session).keys()) {
            remainingBytes -= TxnSize.of(path);
            if (remainingBytes < 0) {
                break;
            }
            listed.add(path);
        }
        return new Txn.CloseSession(List.copyOf(listed));
    }
}
