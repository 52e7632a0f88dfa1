package io.quorate.operation;

import io.quorate.model.Acl;
import io.quorate.model.ErrorCode;
import io.quorate.model.OpCode;
import io.quorate.model.ZnodePath;
import io.quorate.protocol.txn.Txn;
import io.quorate.tree.Znode;
import org.jspecify.annotations.Nullable;

/// delete. The permission comes from the parent's ACL, and is checked before the existence of the znode.
final class Delete {
    private Delete() {}

    static Txn prepare(@Nullable String path, int version, Caller caller, WriteContext context) {
        if (path == null) {
            return new Txn.Failed(ErrorCode.MARSHALLING_ERROR);
        }
        if (path.indexOf('/') < 0 || path.indexOf('\0') >= 0 || ZnodePath.isReserved(path)) {
            return new Txn.Failed(ErrorCode.BAD_ARGUMENTS);
        }
        Znode parent = context.tree().findForUpdate(ZnodePath.parent(path));
        if (parent == null) {
            return new Txn.Failed(ErrorCode.NO_NODE);
        }
        if (!context.allowsChild(parent, path, Acl.DELETE, caller)) {
            return new Txn.Failed(ErrorCode.NO_AUTH);
        }
        Znode znode = context.tree().findForUpdate(path);
        if (znode == null) {
            return new Txn.Failed(ErrorCode.NO_NODE);
        }
        if (!Operations.versionMatches(version, znode.version())) {
            return new Txn.Failed(ErrorCode.BAD_VERSION);
        }
        return znode.childCount() > 0 ? new Txn.Failed(ErrorCode.NOT_EMPTY) : new Txn.Delete(OpCode.DELETE, path);
    }
}
