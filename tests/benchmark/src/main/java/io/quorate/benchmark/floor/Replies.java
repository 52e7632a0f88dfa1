package io.quorate.benchmark.floor;

import io.quorate.benchmark.load.Znodes;
import io.quorate.model.ErrorCode;
import io.quorate.model.EventType;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.JuteWriter;
import io.quorate.protocol.client.ClientCodec;
import io.quorate.protocol.client.ConnectResponse;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import io.quorate.protocol.client.ServerMessage;
import java.nio.ByteBuffer;
import java.util.Objects;

/// Builds a well-formed reply to each request. Replies to frequent requests are written directly; the others use the
/// codec.
final class Replies {
    private static final int TYPE_AT = 4;
    private static final int PATH_AT = 8;
    private static final int HEADER_BYTES = 16;

    private static final byte[] MANY_NAMES = Znodes.manyNames();

    private Replies() {}

    /// Appends the reply to the frame of `length` bytes at `at`.
    ///
    /// @return whether the request is a write, whose reply must wait for the flush
    static boolean answer(ByteBuffer in, int at, int length, ByteBuffer out) {
        int xid = in.getInt(at);
        int type = in.getInt(at + TYPE_AT);
        if (type == OpCode.GET_DATA.code()) {
            int path = in.getInt(at + PATH_AT);
            begin(Integer.BYTES + Znodes.CONTENT_BYTES + Znodes.STAT_BYTES, xid, out);
            out.putInt(Znodes.CONTENT_BYTES);
            out.put(out.position(), in, at + PATH_AT + Integer.BYTES, path);
            zeros(out, out.position() + path, Znodes.CONTENT_BYTES - path);
            out.position(out.position() + Znodes.CONTENT_BYTES);
            stat(out);
            return false;
        }
        if (type == OpCode.EXISTS.code() || type == OpCode.SET_DATA.code()) {
            begin(Znodes.STAT_BYTES, xid, out);
            stat(out);
            return type == OpCode.SET_DATA.code();
        }
        if (type == OpCode.CREATE.code()) {
            int path = in.getInt(at + PATH_AT);
            begin(Integer.BYTES + path, xid, out);
            out.put(out.position(), in, at + PATH_AT, Integer.BYTES + path);
            out.position(out.position() + Integer.BYTES + path);
            return true;
        }
        if (type == OpCode.GET_CHILDREN.code()) {
            begin(MANY_NAMES.length, xid, out);
            out.put(MANY_NAMES);
            return false;
        }
        return decoded(in, at, length, out);
    }

    private static void begin(int bodyBytes, int xid, ByteBuffer out) {
        out.putInt(HEADER_BYTES + bodyBytes);
        out.putInt(xid).putLong(1).putInt(0);
    }

    private static void stat(ByteBuffer out) {
        zeros(out, out.position(), Znodes.STAT_BYTES);
        out.position(out.position() + Znodes.STAT_BYTES);
    }

    private static void zeros(ByteBuffer out, int from, int count) {
        int end = from + count;
        int at = from;
        for (; at <= end - Long.BYTES; at += Long.BYTES) {
            out.putLong(at, 0);
        }
        for (; at < end; at++) {
            out.put(at, (byte) 0);
        }
    }

    static boolean asksForWatch(ByteBuffer in, int at) {
        return in.getInt(at + TYPE_AT) == OpCode.ADD_WATCH.code();
    }

    static boolean changesData(ByteBuffer in, int at) {
        return in.getInt(at + TYPE_AT) == OpCode.SET_DATA.code();
    }

    /// The watch event for the `setData` of `length` bytes at `at`.
    static byte[] event(ByteBuffer in, int at, int length) {
        var setData = (Request.SetData) request(in, at, length).request();
        return event(EventType.DATA_CHANGED, Objects.requireNonNull(setData.path()));
    }

    static byte[] event(EventType type, String path) {
        return encoded(new ServerMessage.Notification(type, path, new Zxid(1)));
    }

    static ClientCodec.RequestFrame request(ByteBuffer in, int at, int length) {
        byte[] bytes = new byte[length];
        in.get(at, bytes);
        return ClientCodec.readRequest(bytes);
    }

    private static boolean decoded(ByteBuffer in, int at, int length, ByteBuffer out) {
        ClientCodec.RequestFrame frame = request(in, at, length);
        Request request = frame.request();
        write(new ServerMessage.Reply(frame.xid(), new Zxid(1), ErrorCode.OK, body(request)), out);
        return request.op().kind() == OpCode.Kind.WRITE;
    }

    private static Response body(Request request) {
        return switch (request) {
            case Request.Multi multi ->
                new Response.Multi(multi.operations().stream()
                        .map(each -> new Response.Result(each.op(), ErrorCode.OK, body(each)))
                        .toList());
            case Request.Create create -> new Response.Path(create.path());
            case Request.SetData _ -> new Response.StatOnly(Znodes.STAT);
            case Request.WatchSelection _ -> new Response.WatchAdded();
            case Request _ -> new Response.Empty();
        };
    }

    static void writeConnectResponse(ByteBuffer out) {
        write(
                new ServerMessage.Handshake(new ConnectResponse(30_000, new SessionId(1), new byte[16], true, false)),
                out);
    }

    static void write(ServerMessage message, ByteBuffer out) {
        out.put(encoded(message));
    }

    private static byte[] encoded(ServerMessage message) {
        var writer = new JuteWriter();
        int begin = writer.beginBuffer();
        ClientCodec.writeMessage(message, writer);
        writer.endBuffer(begin);
        return writer.toByteArray();
    }
}
