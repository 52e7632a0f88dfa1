package io.quorate.operation;

import io.quorate.model.ErrorCode;
import io.quorate.model.OpCode;
import io.quorate.protocol.client.Request;
import io.quorate.watch.Watches;

/// checkWatches, removeWatches: finds or removes the connection's watches of the given type on the path.
final class CheckWatches {
    private CheckWatches() {}

    static OperationResult read(Request.WatchSelection request, Caller caller, ReadContext context) {
        if (!Watches.isValidSelector(request.selector())) {
            return OperationResult.failed(ErrorCode.MARSHALLING_ERROR);
        }
        String path = AddWatch.path(request);
        boolean found = request.op() == OpCode.REMOVE_WATCHES
                ? context.watches().remove(caller.watcher(), path, request.selector())
                : context.watches().has(caller.watcher(), path, request.selector());
        return found ? OperationResult.empty() : OperationResult.failed(ErrorCode.NO_WATCHER);
    }
}
