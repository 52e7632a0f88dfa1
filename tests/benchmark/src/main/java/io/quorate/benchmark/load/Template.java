package io.quorate.benchmark.load;

import io.quorate.model.OpCode;
import io.quorate.protocol.client.ClientCodec;
import io.quorate.protocol.client.Request;
import java.nio.ByteBuffer;

/// A request that is encoded once and sent many times. Only the xid and a number in the path are patched.
///
/// ```
/// int length, int xid, int type, int length of the path, path, ...
///             ^ patched                                   ^ its last digits may be patched
/// ```
final class Template {
    private static final int XID_AT = 4;
    private static final int PATH_AT = 16;

    private final byte[] frame;
    private final boolean ping;

    private Template(byte[] frame, boolean ping) {
        this.frame = frame;
        this.ping = ping;
    }

    static Template of(Request request) {
        return new Template(Frames.request(0, request), request.op() == OpCode.PING);
    }

    void put(int xid, ByteBuffer out) {
        int at = out.position();
        out.put(frame);
        // With any other xid, ZooKeeper counts a ping as outstanding forever, and eventually stops reading.
        out.putInt(at + XID_AT, ping ? ClientCodec.PING_XID : xid);
    }

    /// The position of a fixed-width number in a path: `digits` digits that end before byte `end`.
    record NumberedPath(int end, int digits) {
        /// Writes the number into the request that starts at index `at`.
        void put(ByteBuffer out, int at, long number) {
            long rest = number;
            for (int i = end - 1; i >= end - digits; i--) {
                out.put(at + PATH_AT + i, (byte) ('0' + rest % 10));
                rest /= 10;
            }
        }
    }
}
