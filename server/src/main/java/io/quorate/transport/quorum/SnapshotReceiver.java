package io.quorate.transport.quorum;

import io.quorate.model.Zxid;
import io.quorate.protocol.snapshot.SnapshotSink;
import io.quorate.replica.Event;
import io.quorate.replica.LinkId;

/// Receives the snapshot stream after a SNAP packet. Used for one stream, on the event loop of the links.
public interface SnapshotReceiver {
    /// Receives the content of the snapshot.
    SnapshotSink sink();

    /// Whether there is memory to keep what has arrived, so that an interrupted transfer can resume.
    default boolean mayBeKept() {
        return true;
    }

    /// Returns the event to post, now that the stream on `link` is complete.
    Event complete(LinkId link);

    /// Creates a receiver for each snapshot. Called on the event loop.
    interface Factory {
        /// @param zxid the zxid of the snapshot, from the SNAP packet
        SnapshotReceiver begin(Zxid zxid);
    }
}
