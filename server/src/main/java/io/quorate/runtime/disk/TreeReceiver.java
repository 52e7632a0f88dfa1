package io.quorate.runtime.disk;

import io.quorate.model.Zxid;
import io.quorate.protocol.snapshot.SnapshotSink;
import io.quorate.replica.Event;
import io.quorate.replica.LinkId;
import io.quorate.transport.quorum.SnapshotReceiver;
import io.quorate.tree.TreeBuilder;

/// Builds a tree from a snapshot while it is being received.
public record TreeReceiver(Zxid zxid, TreeBuilder builder) implements SnapshotReceiver {
    @Override
    public SnapshotSink sink() {
        return builder;
    }

    @Override
    public Event complete(LinkId link) {
        return new Event.SnapshotReceived(link, builder.build(zxid));
    }
}
