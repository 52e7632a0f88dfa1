package io.quorate.transport;

import io.netty.buffer.ByteBuf;
import io.quorate.protocol.JuteReader;
import java.util.Arrays;

/// A peer's received bytes that have not been decoded yet, in one array. The decoder rejects oversized
/// messages, so the array grows to at most the longest message plus one read.
public final class ReceiveBuffer {
    /// Room for the longest read of a socket, and the incomplete message before it.
    private static final int MAX_RETAINED_BYTES = 256 << 10;

    private byte[] bytes = new byte[4096];
    private int start;
    private int end;

    /// Copies the readable bytes. The caller still owns `in`.
    public void add(ByteBuf in) {
        int more = in.readableBytes();
        if (bytes.length - end < more) {
            makeRoom(more);
        }
        in.readBytes(bytes, end, more);
        end += more;
    }

    public byte[] array() {
        return bytes;
    }

    public int offset() {
        return start;
    }

    public int length() {
        return end - start;
    }

    public byte[] copy(int from, int length) {
        return Arrays.copyOfRange(bytes, start + from, start + from + length);
    }

    public int intAt(int from) {
        return JuteReader.intAt(bytes, start + from);
    }

    /// Consumes the first `count` bytes.
    public void take(int count) {
        start += count;
        if (start == end) {
            start = 0;
            end = 0;
            if (bytes.length > MAX_RETAINED_BYTES) {
                bytes = new byte[MAX_RETAINED_BYTES];
            }
        }
    }

    private void makeRoom(int more) {
        int length = length();
        byte[] target = bytes;
        if (target.length < length + more) {
            target = new byte[Math.max(length + more, 2 * length)];
        }
        System.arraycopy(bytes, start, target, 0, length);
        bytes = target;
        start = 0;
        end = length;
    }
}
