package io.quorate.transport.quorum;

import io.netty.buffer.ByteBuf;

/// A peer's received bytes that have not been decoded yet, in one array. The decoder rejects oversized
/// messages, so the array grows to at most the longest message plus one read.
final class ReceiveBuffer {
    /// Room for the longest read of a socket, and the incomplete message before it.
    private static final int MAX_RETAINED_BYTES = 256 << 10;

    private byte[] bytes = new byte[4096];
    private int start;
    private int end;

    /// Copies the readable bytes. The caller still owns `in`.
    void add(ByteBuf in) {
        int more = in.readableBytes();
        if (bytes.length - end < more) {
            makeRoom(more);
        }
        in.readBytes(bytes, end, more);
        end += more;
    }

    byte[] array() {
        return bytes;
    }

    int offset() {
        return start;
    }

    int length() {
        return end - start;
    }

    /// Consumes the first `count` bytes.
    void take(int count) {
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
