package io.quorate.operation;

import io.quorate.model.ErrorCode;
import io.quorate.model.OpCode;
import io.quorate.model.ZnodePath;
import io.quorate.protocol.txn.Txn;
import io.quorate.tree.Znode;

/// deleteContainer: the leader deletes an empty container or an expired TTL znode. The znode may have changed
/// since the leader selected it, so all conditions are checked again.
final class DeleteContainer {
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
        return isDeletable(znode, context.timeMillis())
                ? new Txn.Delete(OpCode.DELETE_CONTAINER, path)
                : new Txn.Failed(ErrorCode.BAD_VERSION);
    }

    private static boolean isDeletable(Znode znode, long timeMillis) {
        if (znode.isContainer()) {
            return true;
        }
        long ageMillis = timeMillis - znode.storedStat().mtime();
        return znode.isTtl() && znode.ttlMillis() > 0 && ageMillis > znode.ttlMillis();
    }
}
