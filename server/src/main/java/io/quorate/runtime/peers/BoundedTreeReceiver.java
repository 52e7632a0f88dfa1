package io.quorate.runtime.peers;

import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.snapshot.EncodedZnode;
import io.quorate.protocol.snapshot.SnapshotSink;
import io.quorate.protocol.snapshot.ZnodeImage;
import io.quorate.protocol.txn.TxnDigest;
import io.quorate.replica.Event;
import io.quorate.replica.LinkId;
import io.quorate.transport.quorum.SnapshotReceiver;
import io.quorate.tree.MemoryCost;
import io.quorate.tree.Tree;
import io.quorate.tree.TreeBuilder;
import io.quorate.tree.TtlForms;
import org.jspecify.annotations.Nullable;

/// Builds a leader's tree beside this server's own, with which it shares the unchanged znodes. A tree that does not
/// fit is only measured, so that the server can name the heap that it needs.
final class BoundedTreeReceiver implements SnapshotReceiver, SnapshotSink {
    /// Both trees together may exceed the capacity by this share, so that a full server can load a smaller tree.
    private static final int OVERLAP_SHARE = 10;

    private final Zxid zxid;
    private final long ownBytes;
    private final long capacityBytes;
    private @Nullable TreeBuilder builder;
    private long treeBytes;

    /// @param own a sealed tree
    /// @param capacityBytes the logical size of the largest tree that is accepted
    BoundedTreeReceiver(Zxid zxid, TtlForms forms, Tree own, long capacityBytes) {
        this.zxid = zxid;
        this.capacityBytes = capacityBytes;
        ownBytes = own.memoryBytes();
        builder = new TreeBuilder(forms, own);
    }

    @Override
    public SnapshotSink sink() {
        return this;
    }

    @Override
    public void session(SessionId session, int timeoutMillis) {
        treeBytes += MemoryCost.SESSION_BYTES;
        if (builder != null) {
            builder.session(session, timeoutMillis);
        }
    }

    @Override
    public void znode(ZnodeImage znode) {
        znode(EncodedZnode.of(znode));
    }

    @Override
    public void znode(EncodedZnode znode) {
        treeBytes += MemoryCost.ofZnode(znode);
        if (builder != null) {
            builder.znode(znode);
            long bothBytes = Math.min(ownBytes, capacityBytes) + treeBytes - builder.sharedBytes();
            if (treeBytes > capacityBytes || bothBytes - capacityBytes > capacityBytes / OVERLAP_SHARE) {
                builder = null;
            }
        }
    }

    @Override
    public void digest(Zxid at, TxnDigest digest) {
        if (builder != null) {
            builder.digest(at, digest);
        }
    }

    @Override
    public Event complete(LinkId link) {
        return builder == null
                ? new Event.SnapshotTooLarge(link, treeBytes)
                : new Event.SnapshotReceived(link, builder.build(zxid));
    }
}
