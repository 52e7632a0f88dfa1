package io.quorate.operation;

import io.quorate.model.ErrorCode;
import io.quorate.protocol.client.Request;
import io.quorate.watch.Watches;

/// checkWatches: whether the connection has a watch of the given type on the path.
final class CheckWatches {
    private CheckWatches() {}

    static Answer read(Request.WatchSelection request, Caller caller, ReadContext context) {
        if (!Watches.isSelector(request.selector())) {
            return Answer.failed(ErrorCode.MARSHALLING_ERROR);
        }
        return context.watches().has(caller.watcher(), AddWatch.path(request), request.selector())
                ? Answer.empty()
                : Answer.failed(ErrorCode.NO_WATCHER);
    }
}
