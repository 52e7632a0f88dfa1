package io.quorate.subtree;

import io.quorate.client.CreateMode;
import io.quorate.tree.Znode;

/// Persistent, a container, or with a TTL. No reply of a server shows the type, so only the console knows it.
///
/// @param ttlMillis 0 unless the znode has a TTL
public record ZnodeType(CreateMode mode, long ttlMillis) {
    public static final ZnodeType PERSISTENT = new ZnodeType(CreateMode.PERSISTENT, 0);
    public static final ZnodeType CONTAINER = new ZnodeType(CreateMode.CONTAINER, 0);

    /// The type of a copy that behaves as `znode` does. Servers keep a container whose data were set after its
    /// creation.
    public static ZnodeType of(Znode znode) {
        boolean hasWrittenData = znode.version() > 0 && znode.dataLength() > 0;
        return of(znode.isContainer() && !hasWrittenData, znode.ttlMillis());
    }

    public static ZnodeType of(boolean isContainer, long ttlMillis) {
        if (isContainer) {
            return CONTAINER;
        }
        return ttlMillis > 0 ? new ZnodeType(CreateMode.PERSISTENT_WITH_TTL, ttlMillis) : PERSISTENT;
    }
}
