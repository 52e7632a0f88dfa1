package io.quorate.operation;

import io.quorate.model.Acl;
import io.quorate.model.ErrorCode;
import io.quorate.model.ZnodePath;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.txn.Txn;
import io.quorate.tree.Znode;
import org.jspecify.annotations.Nullable;

/// checkNotExists: makes a multi conditional on a znode not existing or, if a version is given, not existing
/// with that version. Outside a multi it is a read.
final class CheckNotExists {
    private CheckNotExists() {}

    static Txn prepare(Request.CheckNotExists request, Caller caller, WriteContext context) {
        String path = request.path();
        if (path == null || !ZnodePath.isValid(path)) {
            return new Txn.Failed(ErrorCode.BAD_ARGUMENTS);
        }
        Znode znode = context.tree().find(path);
        boolean readable = znode == null || context.allows(znode, Acl.READ, caller);
        ErrorCode verdict = verdict(request, znode, readable);
        return verdict == ErrorCode.OK ? NoOp.at(path) : new Txn.Failed(verdict);
    }

    static Answer read(Request.CheckNotExists request, Caller caller, ReadContext context) {
        String path = request.path();
        if (path == null || !ZnodePath.isValid(path)) {
            return Answer.failed(ErrorCode.BAD_ARGUMENTS);
        }
        Znode znode = context.find(path);
        boolean readable = znode == null || context.allows(znode, Acl.READ, caller);
        ErrorCode verdict = verdict(request, znode, readable);
        return verdict == ErrorCode.OK ? Answer.empty() : Answer.failed(verdict);
    }

    /// Requires read permission, because the result can reveal the znode's version.
    private static ErrorCode verdict(Request.CheckNotExists request, @Nullable Znode znode, boolean readable) {
        if (znode == null) {
            return ErrorCode.OK;
        }
        if (!readable) {
            return ErrorCode.NO_AUTH;
        }
        return Operations.isExpected(request.version(), znode.version()) ? ErrorCode.NODE_EXISTS : ErrorCode.OK;
    }
}
