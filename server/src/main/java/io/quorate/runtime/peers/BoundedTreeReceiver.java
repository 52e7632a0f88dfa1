package io.quorate.runtime.peers;

import io.quorate.model.Zxid;
import io.quorate.replica.Event;
import io.quorate.replica.LinkId;
import io.quorate.transport.quorum.SnapshotReceiver;
import io.quorate.tree.BoundedTreeBuilder;
import io.quorate.tree.Tree;

/// Builds a leader's tree, unless it is too large for this server.
///
/// @param roomBytes what the heap holds beside this server's own tree, which is loaded again if the transfer fails
record BoundedTreeReceiver(Zxid zxid, BoundedTreeBuilder sink, long roomBytes) implements SnapshotReceiver {
    @Override
    public boolean mayBeKept() {
        return sink.treeBytes() <= roomBytes;
    }

    @Override
    public Event complete(LinkId link) {
        Tree tree = sink.build(zxid);
        return tree == null
                ? new Event.SnapshotTooLarge(link, sink.treeBytes())
                : new Event.SnapshotReceived(link, tree);
    }
}
