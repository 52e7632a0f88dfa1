package io.quorate.protocol.client;

import io.quorate.model.ErrorCode;
import io.quorate.model.EventType;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.JuteReader;
import io.quorate.protocol.JuteWriter;
import io.quorate.protocol.MalformedException;

/// Encodes and decodes the frames of a client connection. Frames are passed whole, without their length prefix.
/// Trailing bytes are ignored, because newer clients may send additional fields.
///
/// ```
/// to the server     ConnectRequest     int protocolVersion, long lastZxidSeen, int timeOut, long sessionId,
///                                      buffer passwd, [boolean readOnly]
///                   then               int xid, int type, body
/// to the client     ConnectResponse    int protocolVersion, int timeOut, long sessionId, buffer passwd,
///                                      [boolean readOnly]
///                   then               int xid, long zxid, int err, body if err is 0
/// ```
public final class ClientCodec {
    /// The xid of notifications.
    public static final int NOTIFICATION_XID = -1;

    /// The xid of pings and their replies.
    public static final int PING_XID = -2;

    /// The xid of auth packets and their replies.
    public static final int AUTH_XID = -4;

    private static final int PROTOCOL_VERSION = 0;
    private static final int SYNC_CONNECTED = 3;
    private static final int REQUEST_HEADER_BYTES = 8;
    private static final byte[] NO_PASSWORD = {};

    private ClientCodec() {}

    /// A request and the xid that its reply must carry.
    public record RequestFrame(int xid, Request request) {}

    /// A reply whose body has not been decoded yet. `errorCode` is the raw wire value and may be unknown. There
    /// is a body only if it is 0.
    public record ReplyFrame(int xid, Zxid zxid, int errorCode, JuteReader body) {}

    /// A null password is read as an empty one, which matches no session.
    ///
    /// @throws MalformedException if any field except the last is missing
    public static ConnectRequest readConnectRequest(byte[] frame) {
        JuteReader in = new JuteReader(frame);
        int protocolVersion = in.readInt();
        Zxid lastZxidSeen = new Zxid(in.readLong());
        int timeoutMillis = in.readInt();
        SessionId session = new SessionId(in.readLong());
        byte[] password = in.readBuffer();
        boolean hasFlag = in.remaining() > 0;
        return new ConnectRequest(
                protocolVersion,
                lastZxidSeen,
                timeoutMillis,
                session,
                password == null ? NO_PASSWORD : password,
                hasFlag,
                hasFlag && in.readBoolean());
    }

    public static void writeConnectRequest(ConnectRequest request, JuteWriter out) {
        out.writeInt(request.protocolVersion());
        out.writeLong(request.lastZxidSeen().value());
        out.writeInt(request.timeoutMillis());
        out.writeLong(request.session().value());
        out.writeBuffer(request.password());
        if (request.hasReadOnlyFlag()) {
            out.writeBoolean(request.readOnly());
        }
    }

    public static ConnectResponse readConnectResponse(byte[] frame) {
        JuteReader in = new JuteReader(frame);
        // Skip the protocol version, which is always 0.
        in.readInt();
        int timeoutMillis = in.readInt();
        SessionId session = new SessionId(in.readLong());
        byte[] password = in.readBuffer();
        boolean hasFlag = in.remaining() > 0;
        return new ConnectResponse(
                timeoutMillis,
                session,
                password == null ? NO_PASSWORD : password,
                hasFlag,
                hasFlag && in.readBoolean());
    }

    /// Returns {@link Request.Malformed} if the body cannot be decoded, and {@link Request.Unknown} if the
    /// operation is unknown or not allowed for clients.
    ///
    /// @throws MalformedException if the frame is too short for a header
    public static RequestFrame readRequest(byte[] frame) {
        return readRequest(new JuteReader(frame));
    }

    /// Reads a request from the remaining bytes of `in`. The result does not share those bytes.
    public static RequestFrame readRequest(JuteReader in) {
        if (in.remaining() < REQUEST_HEADER_BYTES) {
            throw new MalformedException("request of " + in.remaining() + " bytes; expected at least the "
                    + REQUEST_HEADER_BYTES + " of its header");
        }
        int xid = in.readInt();
        int type = in.readInt();
        OpCode op = OpCode.of(type);
        if (op == null || op.kind() == OpCode.Kind.INTERNAL) {
            return new RequestFrame(xid, new Request.Unknown(type));
        }
        return new RequestFrame(xid, readRequestBody(op, in));
    }

    /// Reads only the body, as in a forwarded request. Server-internal operations are allowed here.
    ///
    /// @return {@link Request.Malformed} if the body cannot be decoded
    public static Request readRequestBody(OpCode op, JuteReader in) {
        try {
            return RequestCodec.readBody(op, in);
        } catch (MalformedException e) {
            return new Request.Malformed(op, String.valueOf(e.getMessage()));
        }
    }

    /// Whether `operation` has a path, and is of a type that `multi` (multi or multiRead) may contain.
    public static boolean isValidMember(OpCode multi, Request operation) {
        return operation.path() != null && RequestCodec.allowedIn(multi).contains(operation.op());
    }

    public static void writeRequest(int xid, Request request, JuteWriter out) {
        out.writeInt(xid);
        out.writeInt(
                switch (request) {
                    case Request.Unknown(int code) -> code;
                    case Request other -> other.op().code();
                });
        RequestCodec.writeBody(request, out);
    }

    public static void writeMessage(ServerMessage message, JuteWriter out) {
        switch (message) {
            case ServerMessage.Reply reply -> {
                writeReplyHeader(reply.xid(), reply.zxid(), reply.error(), out);
                // A SASL client reads a token from every reply, even from an error reply.
                if (reply.error() == ErrorCode.OK || reply.body() instanceof Response.Token) {
                    ResponseCodec.write(reply.body(), out);
                }
            }
            case ServerMessage.Notification(EventType type, String path, Zxid zxid) -> {
                writeReplyHeader(NOTIFICATION_XID, zxid, ErrorCode.OK, out);
                out.writeInt(type.code());
                out.writeInt(SYNC_CONNECTED);
                out.writeString(path);
            }
            case ServerMessage.Handshake(ConnectResponse response) -> writeConnectResponse(response, out);
        }
    }

    public static ReplyFrame readReply(byte[] frame) {
        JuteReader in = new JuteReader(frame);
        return new ReplyFrame(in.readInt(), new Zxid(in.readLong()), in.readInt(), in);
    }

    /// Reads the body of a successful reply.
    ///
    /// @throws MalformedException if it is not a valid reply to `op`
    public static Response readResponse(OpCode op, JuteReader body) {
        return ResponseCodec.read(op, body);
    }

    /// Reads the body of a reply with {@link #NOTIFICATION_XID}. `zxid` comes from the reply header.
    ///
    /// @throws MalformedException if it is not a valid watch event
    public static ServerMessage.Notification readNotification(Zxid zxid, JuteReader body) {
        int code = body.readInt();
        EventType type = EventType.of(code);
        if (type == null) {
            throw new MalformedException("event of type " + code + "; expected 1 to 4");
        }
        // Skip the connection state, which the caller already knows.
        body.readInt();
        return new ServerMessage.Notification(type, body.readNonNullString("path of an event"), zxid);
    }

    private static void writeConnectResponse(ConnectResponse response, JuteWriter out) {
        out.writeInt(PROTOCOL_VERSION);
        out.writeInt(response.timeoutMillis());
        out.writeLong(response.session().value());
        out.writeBuffer(response.password());
        if (response.hasReadOnlyFlag()) {
            out.writeBoolean(response.readOnly());
        }
    }

    private static void writeReplyHeader(int xid, Zxid zxid, ErrorCode error, JuteWriter out) {
        out.writeInt(xid);
        out.writeLong(zxid.value());
        out.writeInt(error.code());
    }
}
