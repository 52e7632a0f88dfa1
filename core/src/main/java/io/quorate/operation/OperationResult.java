package io.quorate.operation;

import io.quorate.model.ErrorCode;
import io.quorate.protocol.client.Response;
import io.quorate.protocol.client.ServerMessage;
import io.quorate.tree.Znode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The result of an operation, to be sent to the client.
///
/// @param response {@link Response.Empty} if `error` is not OK
/// @param missedEvents notifications to send before the reply: the events that a client's restored watches
///     missed while it was disconnected
public record OperationResult(ErrorCode error, Response response, List<ServerMessage.Notification> missedEvents) {
    public static OperationResult of(Response response) {
        return new OperationResult(ErrorCode.OK, response, List.of());
    }

    static OperationResult empty() {
        return of(new Response.Empty());
    }

    static OperationResult failed(ErrorCode error) {
        return new OperationResult(error, new Response.Empty(), List.of());
    }

    /// The failure of a read that has no path, has found no znode, or else lacks the permission.
    static OperationResult unreadable(@Nullable String path, @Nullable Znode znode) {
        return failed(
                path == null ? ErrorCode.MARSHALLING_ERROR : znode == null ? ErrorCode.NO_NODE : ErrorCode.NO_AUTH);
    }
}
