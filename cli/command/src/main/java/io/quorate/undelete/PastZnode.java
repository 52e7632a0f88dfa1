package io.quorate.undelete;

import io.quorate.client.CreateMode;
import io.quorate.model.Acl;
import io.quorate.subtree.ZnodeType;
import io.quorate.tree.Znode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A znode as it was.
///
/// @param counter the number of its next sequential child
record PastZnode(String path, byte @Nullable [] data, List<Acl> acl, CreateMode mode, long ttlMillis, int counter) {
    /// Leaves room for the ACL.
    private static final int MAX_CREATE_BYTES = (1 << 20) - 16 * 1024;

    static PastZnode of(String path, Znode znode) {
        ZnodeType type = ZnodeType.of(znode);
        return new PastZnode(path, znode.data(), znode.acl(), type.mode(), type.ttlMillis(), znode.createdChildren());
    }

    int dataBytes() {
        return data == null ? 0 : data.length;
    }

    /// A `create` is longer than the `setData` that may have written the value, and could exceed the default limit.
    boolean needsTwoRequests() {
        return dataBytes() + 3L * path.length() > MAX_CREATE_BYTES;
    }

    String type() {
        return mode == CreateMode.CONTAINER ? "container" : ttlMillis > 0 ? "ttl" : "persistent";
    }
}
