package io.quorate.operation;

import io.quorate.model.ErrorCode;
import io.quorate.model.ZnodePath;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.txn.Txn;

/// tryRemove: like delete, but succeeds without a change if the znode is missing, has another version, or has
/// children. A missing permission is still an error.
final class TryRemove {
    private TryRemove() {}

    static Txn prepare(Request.TryRemove request, Caller caller, WriteContext context) {
        String path = request.path();
        if (path == null) {
            return new Txn.Failed(ErrorCode.MARSHALLING_ERROR);
        }
        if (!ZnodePath.isValid(path)) {
            return new Txn.Failed(ErrorCode.BAD_ARGUMENTS);
        }
        Txn txn = Delete.prepare(path, request.version(), caller, context);
        return txn instanceof Txn.Failed(ErrorCode error) && isTolerated(error) ? NoOp.at(path) : txn;
    }

    private static boolean isTolerated(ErrorCode error) {
        return error == ErrorCode.NO_NODE || error == ErrorCode.BAD_VERSION || error == ErrorCode.NOT_EMPTY;
    }
}
