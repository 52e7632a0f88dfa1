package io.quorate.operation;

import io.quorate.model.ErrorCode;
import io.quorate.model.OpCode;
import io.quorate.model.ZnodePath;
import io.quorate.protocol.txn.Txn;
import io.quorate.tree.Znode;

/// deleteContainer: the leader deletes an empty container or an expired TTL znode. The znode may have changed
/// since the leader selected it, so all conditions are checked again.
public final class DeleteContainer {
    private DeleteContainer() {}

    static Txn prepare(String path, WriteContext context) {
        if (ZnodePath.isReserved(path)) {
            return new Txn.Failed(ErrorCode.BAD_ARGUMENTS);
        }
        Znode znode = context.tree().find(path);
        if (znode == null) {
            return new Txn.Failed(ErrorCode.NO_NODE);
        }
        if (znode.childCount() > 0) {
            return new Txn.Failed(ErrorCode.NOT_EMPTY);
        }
        return (znode.isContainer() && !wasChanged(znode))
                        || context.timeMillis() - znode.storedStat().mtime() > maxAgeMillis(znode, 0)
                ? new Txn.Delete(OpCode.DELETE_CONTAINER, path)
                : new Txn.Failed(ErrorCode.BAD_VERSION);
    }

    /// The time since its mtime after which a znode is due for deletion; `Long.MAX_VALUE` if it is to be kept.
    ///
    /// @param maxNeverUsedMillis for a container that never had children; 0 keeps it
    public static long maxAgeMillis(Znode znode, long maxNeverUsedMillis) {
        if (znode.childCount() > 0) {
            return Long.MAX_VALUE;
        }
        if (znode.isContainer() && wasChanged(znode)) {
            return Long.MAX_VALUE;
        }
        if (znode.isContainer() && znode.storedStat().cversion() > 0) {
            return Long.MIN_VALUE;
        }
        long millis = znode.isTtl() ? znode.ttlMillis() : znode.isContainer() ? maxNeverUsedMillis : 0;
        return millis > 0 ? millis : Long.MAX_VALUE;
    }

    /// Recipes create the parents of their znodes as containers, and clients cannot tell a container from a persistent
    /// znode. So data or an ACL that is set later must not vanish with a lock, as it does in ZooKeeper.
    private static boolean wasChanged(Znode znode) {
        byte[] data = znode.data();
        return znode.storedStat().aversion() != 0
                || (znode.storedStat().version() != 0 && data != null && data.length > 0);
    }
}
