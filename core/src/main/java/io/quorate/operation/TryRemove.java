package io.quorate.operation;

import io.quorate.model.Acl;
import io.quorate.model.ErrorCode;
import io.quorate.model.OpCode;
import io.quorate.model.ZnodePath;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.txn.Txn;
import io.quorate.tree.Znode;

/// tryRemove: like delete, but succeeds without a change if the znode is missing, has another version, or has
/// children. A missing permission is still an error.
final class TryRemove {
    private TryRemove() {}

    static Txn prepare(Request.TryRemove request, Caller caller, WriteContext context) {
        String path = request.path();
        if (path == null) {
            return new Txn.Failed(ErrorCode.MARSHALLING_ERROR);
        }
        if (!ZnodePath.isValid(path) || ZnodePath.isReserved(path)) {
            return new Txn.Failed(ErrorCode.BAD_ARGUMENTS);
        }
        Znode parent = context.tree().find(ZnodePath.parent(path));
        if (parent == null) {
            return NoOp.at(path);
        }
        if (!context.allows(parent, Acl.DELETE, caller)) {
            return new Txn.Failed(ErrorCode.NO_AUTH);
        }
        Znode znode = parent.child(ZnodePath.name(path));
        boolean removable = znode != null
                && Operations.versionMatches(request.version(), znode.version())
                && znode.childCount() == 0;
        return removable ? new Txn.Delete(OpCode.DELETE, path) : NoOp.at(path);
    }
}
