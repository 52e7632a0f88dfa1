package io.quorate.protocol.client;

import io.quorate.model.ErrorCode;
import io.quorate.model.EventType;
import io.quorate.model.Zxid;

/// A message from a server to a client. Each is sent as one frame.
public sealed interface ServerMessage extends ClientOutput {
    /// The reply to the connect request.
    record Handshake(ConnectResponse response) implements ServerMessage {}

    /// A reply to a request. If `error` is not OK, `body` is not sent, unless it is a SASL token.
    record Reply(int xid, Zxid zxid, ErrorCode error, Response body) implements ServerMessage {
        public static Reply failed(int xid, Zxid zxid, ErrorCode error) {
            return new Reply(xid, zxid, error, new Response.Empty());
        }
    }

    /// A watch fired: xid -1 on the wire, state SyncConnected. The same instance goes to every watcher, so an
    /// encoder may encode it once.
    record Notification(EventType type, String path, Zxid zxid) implements ServerMessage {}
}
