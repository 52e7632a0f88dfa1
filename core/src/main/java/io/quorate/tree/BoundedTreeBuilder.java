package io.quorate.tree;

import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.snapshot.EncodedZnode;
import io.quorate.protocol.snapshot.SnapshotSink;
import io.quorate.protocol.snapshot.ZnodeImage;
import io.quorate.protocol.txn.TxnDigest;
import org.jspecify.annotations.Nullable;

/// Builds a tree from a snapshot, if it fits. A larger tree is only measured, so that the server can name the heap
/// that it needs.
public final class BoundedTreeBuilder implements SnapshotSink {
    private final long maxBytes;
    private @Nullable TreeBuilder builder;
    private long treeBytes;

    /// @param maxBytes the {@linkplain MemoryCost logical size} of the largest tree that is built
    public BoundedTreeBuilder(TtlForms forms, long maxBytes) {
        this.maxBytes = maxBytes;
        builder = new TreeBuilder(forms);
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
        if (treeBytes > maxBytes) {
            builder = null;
        } else if (builder != null) {
            builder.znode(znode);
        }
    }

    @Override
    public void digest(Zxid at, TxnDigest digest) {
        if (builder != null) {
            builder.digest(at, digest);
        }
    }

    /// About the logical size of the snapshot so far.
    public long treeBytes() {
        return treeBytes;
    }

    /// Returns null if the tree is too large.
    public @Nullable Tree build(Zxid zxid) {
        return builder == null ? null : builder.build(zxid);
    }
}
