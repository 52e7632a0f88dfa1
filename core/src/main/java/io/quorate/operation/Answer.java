package io.quorate.operation;

import io.quorate.model.ErrorCode;
import io.quorate.protocol.client.Response;
import io.quorate.protocol.client.ServerMessage;
import java.util.List;

/// The result of an operation, to be sent to the client.
///
/// @param response {@link Response.Empty} if `error` is not OK
/// @param catchUp notifications to send before the reply: the events that a client's restored watches
///     missed while it was disconnected
public record Answer(ErrorCode error, Response response, List<ServerMessage.Notification> catchUp) {
    public static Answer of(Response response) {
        return new Answer(ErrorCode.OK, response, List.of());
    }

    static Answer empty() {
        return of(new Response.Empty());
    }

    static Answer failed(ErrorCode error) {
        return new Answer(error, new Response.Empty(), List.of());
    }
}
