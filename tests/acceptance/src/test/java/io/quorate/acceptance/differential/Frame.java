package io.quorate.acceptance.differential;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.quorate.model.OpCode;
import io.quorate.protocol.JuteReader;
import io.quorate.protocol.JuteWriter;
import io.quorate.protocol.client.ClientCodec;
import io.quorate.protocol.client.Request;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The bytes of one request, valid or corrupted.
///
/// @param distortion how the body was corrupted; null if it is intact
record Frame(Request request, byte[] body, @Nullable String distortion) {
    /// Placeholder for the relative zxid of setWatches: the highest zxid that the session has seen.
    static final long SEEN = Long.MIN_VALUE + 4711;

    private static final int HEADER_BYTES = 8;
    private static final int SET_WATCHES_XID = -8;

    static Frame of(Request request) {
        JuteWriter out = new JuteWriter();
        ClientCodec.writeRequest(0, request, out);
        byte[] whole = out.toByteArray();
        return new Frame(request, Arrays.copyOfRange(whole, HEADER_BYTES, whole.length), null);
    }

    /// The same request with another body.
    Frame corrupted(byte[] otherBody, String how) {
        return new Frame(request, otherBody, how);
    }

    OpCode op() {
        return request.op();
    }

    /// The request that a lenient decoder reads from the bytes.
    Request decoded() {
        if (!isCorrupted() || request instanceof Request.Unknown) {
            return request;
        }
        return ClientCodec.readRequestBody(op(), new JuteReader(body));
    }

    boolean isCorrupted() {
        return distortion != null;
    }

    /// Whether the server may close the connection after the reply. Such a request ends its batch.
    boolean mayClose() {
        return isCorrupted()
                || request instanceof Request.Unknown
                || switch (op()) {
                    case AUTH, SASL, CLOSE_SESSION, CREATE_SESSION, DELETE_CONTAINER, CHECK, RECONFIG -> true;
                    default -> false;
                };
    }

    /// Whether servers close the connection after such an answer.
    boolean isLast(int error) {
        return switch (request) {
            case Request.Unknown _ -> true;
            case Request.Auth _, Request.Sasl _ -> error != 0;
            case Request.Bare(OpCode op) -> op == OpCode.CLOSE_SESSION;
            case Request _ -> false;
        };
    }

    int xid(int next) {
        return switch (op()) {
            case PING -> ClientCodec.PING_XID;
            case AUTH -> ClientCodec.AUTH_XID;
            case SET_WATCHES -> SET_WATCHES_XID;
            default -> next;
        };
    }

    byte[] bytes(int xid, long seen) {
        JuteWriter out = new JuteWriter();
        out.writeInt(xid);
        out.writeInt(request instanceof Request.Unknown(int code) ? code : op().code());
        boolean relative =
                !isCorrupted() && request instanceof Request.SetWatches setWatches && setWatches.relativeZxid() == SEEN;
        if (relative) {
            out.writeLong(seen);
            out.writeBytes(Arrays.copyOfRange(body, Long.BYTES, body.length));
        } else {
            out.writeBytes(body);
        }
        return out.toByteArray();
    }

    @Override
    public String toString() {
        String describe = describe(request);
        return distortion == null
                ? describe
                : describe + " " + distortion + ": " + HexFormat.of().formatHex(body);
    }

    private static String describe(Request request) {
        return switch (request) {
            case Request.Create(OpCode op, String path, byte[] data, var acl, int flags, long ttl) ->
                op + " " + quoted(path) + " data=" + text(data) + " acl=" + acl + " flags=" + flags
                        + (op == OpCode.CREATE_TTL ? " ttl=" + ttl : "");
            case Request.SetData(String path, byte[] data, int version) ->
                "SET_DATA " + quoted(path) + " data=" + text(data) + " version=" + version;
            case Request.Auth(int _, String scheme, byte[] credentials) ->
                "AUTH " + quoted(scheme) + " " + text(credentials);
            case Request.Multi(OpCode op, var operations) ->
                op + operations.stream().map(Frame::describe).collect(Collectors.joining(", ", "(", ")"));
            case Request.Watchable(OpCode op, String path, boolean watch) ->
                op + " " + quoted(path) + (watch ? " and watches" : "");
            case Request.Bare(OpCode op) -> op.toString();
            case Request.Sasl(byte[] token) -> "SASL " + text(token);
            case Request other -> other.toString().replace(Long.toString(SEEN), "SEEN");
        };
    }

    private static String quoted(@Nullable String text) {
        return text == null ? "null" : "\"" + Normalizer.printable(text) + "\"";
    }

    private static String text(byte @Nullable [] bytes) {
        return bytes == null ? "null" : quoted(new String(bytes, ISO_8859_1));
    }
}
