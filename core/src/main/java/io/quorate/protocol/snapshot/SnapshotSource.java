package io.quorate.protocol.snapshot;

import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.txn.TxnDigest;
import java.util.Iterator;
import java.util.Map;

/// An immutable state that any thread can write out as a snapshot.
public interface SnapshotSource {
    /// The zxid of the last txn included. No later txn is included.
    Zxid zxid();

    /// The sessions, with their timeouts in milliseconds.
    Iterable<Map.Entry<SessionId, Integer>> sessions();

    int sessionCount();

    /// Returns a new iterator over the znodes: the root first, parents before children.
    Iterator<ZnodeImage> znodes();

    /// Like {@link #znodes}, but each element may be valid only until the iterator returns the next.
    default Iterator<? extends ZnodeView> znodeViews() {
        return znodes();
    }

    TxnDigest digest();
}
