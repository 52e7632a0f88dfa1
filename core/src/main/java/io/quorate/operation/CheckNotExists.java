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
        ErrorCode error = evaluate(request, znode, readable);
        return error == ErrorCode.OK ? NoOp.at(path) : new Txn.Failed(error);
    }

    static OperationResult read(Request.CheckNotExists request, Caller caller, ReadContext context) {
        String path = request.path();
        if (path == null || !ZnodePath.isValid(path)) {
            return OperationResult.failed(ErrorCode.BAD_ARGUMENTS);
        }
        Znode znode = context.find(path);
        boolean readable = znode == null || context.allows(znode, Acl.READ, caller);
        ErrorCode error = evaluate(request, znode, readable);
        return error == ErrorCode.OK ? OperationResult.empty() : OperationResult.failed(error);
    }

    /// Requires read permission, because the result can reveal the znode's version.
    private static ErrorCode evaluate(Request.CheckNotExists request, @Nullable Znode znode, boolean readable) {
        if (znode == null) {
            return ErrorCode.OK;
        }
        if (!readable) {
            return ErrorCode.NO_AUTH;
        }
        return Operations.versionMatches(request.version(), znode.version()) ? ErrorCode.NODE_EXISTS : ErrorCode.OK;
    }
}
