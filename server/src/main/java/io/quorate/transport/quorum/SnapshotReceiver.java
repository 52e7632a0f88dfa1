package io.quorate.transport.quorum;

import io.quorate.model.Zxid;
import io.quorate.protocol.snapshot.SnapshotSink;
import io.quorate.replica.Event;
import io.quorate.replica.LinkId;

/// Takes in the snapshot stream behind a SNAP packet. Used for one stream, on the event loop of the links.
public interface SnapshotReceiver {
    /// Hears all that is in the snapshot.
    SnapshotSink sink();

    /// The stream has ended as it should, on `link`: what the inbox is to hear.
    Event complete(LinkId link);

    /// Begins the arrivals; called on event loops.
    interface Reception {
        /// @param zxid of the SNAP packet: the state that the snapshot stands for
        SnapshotReceiver begin(Zxid zxid);
    }
}
