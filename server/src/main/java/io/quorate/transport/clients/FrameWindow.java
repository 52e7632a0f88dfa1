package io.quorate.transport.clients;

import io.quorate.protocol.JuteWriter;
import io.quorate.protocol.client.ClientCodec;
import io.quorate.protocol.client.ServerMessage;

/// A window on an encoded frame. Most frames fit completely. A long frame is never in memory as a whole, but is
/// encoded again for each window. That is cheap, as long frames consist mostly of data that the encoder can
/// skip.
final class FrameWindow {
    /// The size of the window.
    static final int BYTES = 1 << 20;

    private static final int INITIAL_BYTES = 4096;

    private final JuteWriter jute = new JuteWriter(INITIAL_BYTES, BYTES, this::copyOverlap);

    /// The window of a long frame; empty until one occurs.
    private byte[] part = {};

    /// The offset of the window in the frame.
    private int from;

    /// The number of encoded bytes that have already left `jute`.
    private long flushedBytes;

    private int frameBytes;

    /// @param start the offset of the window in the frame
    void encode(ServerMessage message, int start) {
        jute.reset();
        from = start;
        flushedBytes = 0;
        ClientCodec.writeMessage(message, jute);
        if (flushedBytes > 0 || start > 0) {
            copyOverlap(jute.buffer(), 0, jute.size());
            jute.reset();
        }
        frameBytes = Math.toIntExact(flushedBytes + jute.size());
    }

    private void copyOverlap(byte[] bytes, int at, int length) {
        long begin = Math.max(flushedBytes, from);
        long end = Math.min(flushedBytes + length, (long) from + BYTES);
        if (begin < end) {
            if (part.length == 0) {
                part = new byte[BYTES];
            }
            System.arraycopy(bytes, (int) (at + begin - flushedBytes), part, (int) (begin - from), (int) (end - begin));
        }
        flushedBytes += length;
    }

    /// The length of the whole frame.
    int frameBytes() {
        return frameBytes;
    }

    /// Whether the byte at `position` of the frame is in the window.
    boolean contains(int position) {
        return position >= from && position - from < BYTES;
    }

    /// How many bytes from `position` on are in the window, up to `max`.
    int length(int position, int max) {
        return Math.min(Math.min(max, frameBytes - position), from + BYTES - position);
    }

    /// The array that holds the window; see {@link #index}.
    byte[] bytes() {
        return flushedBytes > 0 ? part : jute.buffer();
    }

    int index(int position) {
        return position - from;
    }

    /// Whether the buffer for long frames has been allocated.
    boolean isLong() {
        return part.length > 0;
    }
}
