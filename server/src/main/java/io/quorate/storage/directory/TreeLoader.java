package io.quorate.storage.directory;

import io.quorate.model.Zxid;
import io.quorate.protocol.snapshot.SnapshotSink;
import io.quorate.protocol.snapshot.SnapshotSource;
import io.quorate.protocol.txn.LoggedTxn;

/// Builds a state from a snapshot and txns, so that storage does not depend on the tree.
///
/// @param <T> the state, which is immutable
public interface TreeLoader<T extends SnapshotSource> {
    /// Starts to read a snapshot, and discards any snapshot that was read partly.
    SnapshotSink begin();

    /// The state of the snapshot that was read since {@link #begin}. `zxid` is from its file name.
    T build(Zxid zxid);

    /// The state of a new server, at {@link Zxid#ZERO}.
    T empty();

    T apply(T state, LoggedTxn txn);

    /// Called after the last txn. Returns `state` in a form that other threads may use.
    default T finish(T state) {
        return state;
    }
}
