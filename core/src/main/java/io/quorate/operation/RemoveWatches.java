package io.quorate.operation;

import io.quorate.model.ErrorCode;
import io.quorate.protocol.client.Request;
import io.quorate.watch.Watches;

/// removeWatches: removes the connection's watches of the given type on the path.
final class RemoveWatches {
    private RemoveWatches() {}

    static Answer read(Request.WatchSelection request, Caller caller, ReadContext context) {
        if (!Watches.isSelector(request.selector())) {
            return Answer.failed(ErrorCode.MARSHALLING_ERROR);
        }
        return context.watches().remove(caller.watcher(), AddWatch.path(request), request.selector())
                ? Answer.empty()
                : Answer.failed(ErrorCode.NO_WATCHER);
    }
}
