package io.quorate.simulation.history;

import io.quorate.model.ServerId;
import io.quorate.protocol.client.ConnectRequest;
import io.quorate.protocol.client.ConnectResponse;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.ServerMessage;

/// One event on a client connection. The recorder gives each connection a unique number. `atNanos` comes from
/// one clock for all clients. Requests are recorded before they are sent, and replies after they are received.
public sealed interface ClientEvent {
    long connection();

    long atNanos();

    /// The client sends its connect request.
    ///
    /// @param client the client's number; a client uses one connection, but may have left older ones open
    record Connecting(long connection, long atNanos, int client, ServerId server, ConnectRequest request)
            implements ClientEvent {}

    /// The connect response, which may say that the session has expired.
    record Connected(long connection, long atNanos, ConnectResponse response) implements ClientEvent {}

    /// The client sends a request. The writes of a session have distinct xids, across all its connections.
    record RequestSent(long connection, long atNanos, int xid, Request request) implements ClientEvent {}

    record ReplyReceived(long connection, long atNanos, ServerMessage.Reply reply) implements ClientEvent {}

    record EventReceived(long connection, long atNanos, ServerMessage.Notification notification)
            implements ClientEvent {}

    /// The connection broke, or the client closed it. Outstanding requests may or may not have taken effect.
    record Lost(long connection, long atNanos) implements ClientEvent {}
}
