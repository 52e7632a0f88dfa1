package io.quorate.operation;

import io.quorate.model.ErrorCode;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import io.quorate.watch.Watches;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// addWatch. Needs no permission, and the znode need not exist; read permission is checked for each event. As
/// in ZooKeeper, the path is not validated: a watch on an invalid path never fires.
final class AddWatch {
    private AddWatch() {}

    static OperationResult read(Request.WatchSelection request, Caller caller, ReadContext context) {
        Watches.Kind kind = kind(request.selector());
        if (kind == null) {
            return OperationResult.failed(ErrorCode.MARSHALLING_ERROR);
        }
        context.watches().add(caller.watcher(), path(request), kind);
        return OperationResult.of(new Response.WatchAdded());
    }

    /// Maps a null path to the empty path, which also matches no znode.
    static String path(Request.WatchSelection request) {
        return Objects.requireNonNullElse(request.path(), "");
    }

    private static Watches.@Nullable Kind kind(int mode) {
        return switch (mode) {
            case 0 -> Watches.Kind.PERSISTENT;
            case 1 -> Watches.Kind.PERSISTENT_RECURSIVE;
            default -> null;
        };
    }
}
