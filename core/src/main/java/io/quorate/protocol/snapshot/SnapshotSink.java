package io.quorate.protocol.snapshot;

import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.txn.TxnDigest;

/// Receives the content of a snapshot in stream order. A sink overrides the methods for the parts it needs.
public interface SnapshotSink {
    default void session(SessionId session, int timeoutMillis) {}

    /// Parents come before children; the root first, with an empty path.
    ///
    /// @throws io.quorate.protocol.MalformedException if the parent has not been seen
    default void znode(ZnodeImage znode) {}

    /// Receives a znode in encoded form. A sink can override this to avoid decoding it.
    default void znode(EncodedZnode znode) {
        znode(znode.image());
    }

    /// The digest of the tree after the txn `zxid`, if the snapshot carries one.
    default void digest(Zxid zxid, TxnDigest digest) {}
}
