package io.quorate.operation;

import io.quorate.model.ErrorCode;
import io.quorate.protocol.client.Request;
import io.quorate.watch.Watches;

/// checkWatches: whether the connection has a watch of the given type on the path.
final class CheckWatches {
    private CheckWatches() {}

    static OperationResult read(Request.WatchSelection request, Caller caller, ReadContext context) {
        if (!Watches.isValidSelector(request.selector())) {
            return OperationResult.failed(ErrorCode.MARSHALLING_ERROR);
        }
        return context.watches().has(caller.watcher(), AddWatch.path(request), request.selector())
                ? OperationResult.empty()
                : OperationResult.failed(ErrorCode.NO_WATCHER);
    }
}
