package io.quorate.operation;

import io.quorate.model.ErrorCode;
import io.quorate.protocol.client.Request;
import io.quorate.watch.Watches;

/// removeWatches: removes the connection's watches of the given type on the path.
final class RemoveWatches {
    private RemoveWatches() {}

    static OperationResult read(Request.WatchSelection request, Caller caller, ReadContext context) {
        if (!Watches.isValidSelector(request.selector())) {
            return OperationResult.failed(ErrorCode.MARSHALLING_ERROR);
        }
        return context.watches().remove(caller.watcher(), AddWatch.path(request), request.selector())
                ? OperationResult.empty()
                : OperationResult.failed(ErrorCode.NO_WATCHER);
    }
}
