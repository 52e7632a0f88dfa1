package io.quorate.benchmark.floor;

import io.quorate.benchmark.load.Frames;
import io.quorate.benchmark.load.Znodes;
import io.quorate.model.ErrorCode;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.ClientCodec;
import io.quorate.protocol.client.ConnectResponse;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import io.quorate.protocol.client.ServerMessage;
import java.nio.ByteBuffer;

/// Builds a well-formed reply to each request. Replies to frequent requests are written directly; the others use the
/// codec.
final class Replies {
    private static final int TYPE_AT = 4;
    private static final int PATH_AT = 8;
    private static final int HEADER_BYTES = 16;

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

    private static boolean decoded(ByteBuffer in, int at, int length, ByteBuffer out) {
        byte[] bytes = new byte[length];
        in.get(at, bytes);
        ClientCodec.RequestFrame frame = ClientCodec.readRequest(bytes);
        Request request = frame.request();
        write(new ServerMessage.Reply(frame.xid(), new Zxid(1), ErrorCode.OK, body(request)), out);
        return request.op().kind() == OpCode.Kind.WRITE;
    }

    /// The only multis are the deletes of a clean-up.
    private static Response body(Request request) {
        return request instanceof Request.Multi multi
                ? new Response.Multi(multi.operations().stream()
                        .map(each -> new Response.Result(each.op(), ErrorCode.OK, new Response.Empty()))
                        .toList())
                : new Response.Empty();
    }

    static void writeConnectResponse(ByteBuffer out) {
        write(
                new ServerMessage.Handshake(new ConnectResponse(30_000, new SessionId(1), new byte[16], true, false)),
                out);
    }

    private static void write(ServerMessage message, ByteBuffer out) {
        out.put(Frames.of(writer -> ClientCodec.writeMessage(message, writer)));
    }
}
