package io.quorate.transport.clients;

import io.netty.buffer.ByteBuf;
import io.quorate.protocol.JuteWriter;
import io.quorate.protocol.client.ClientCodec;
import io.quorate.protocol.client.ServerMessage;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// A window on an encoded frame. It refers to the values and lists of the message instead of copying them. Most frames
/// fit completely. A longer frame is encoded again for each window, so it is never in memory as a whole.
final class FrameWindow {
    /// The size of the window.
    static final int BYTES = 1 << 20;

    private static final int JUTE_BYTES = 2048;

    /// @param position where the part begins in the frame
    private record Part(int position, byte[] bytes, int at, int length) {}

    private final JuteWriter jute = new JuteWriter(JUTE_BYTES, JUTE_BYTES, this::addOverlap);
    private final List<Part> parts = new ArrayList<>();

    /// The offset of the window in the frame.
    private final int from;

    private int frameBytes;

    FrameWindow(ServerMessage message, int from) {
        this.from = from;
        ClientCodec.writeMessage(message, jute);
        addOverlap(jute.buffer(), 0, jute.size());
    }

    @SuppressWarnings("ReferenceEquality") // only the writer's own array is overwritten later
    private void addOverlap(byte[] bytes, int at, int length) {
        int begin = Math.max(frameBytes, from);
        int end = (int) Math.min(Math.addExact(frameBytes, length), (long) from + BYTES);
        if (begin < end) {
            int first = at + begin - frameBytes;
            parts.add(
                    bytes == jute.buffer()
                            ? new Part(begin, Arrays.copyOfRange(bytes, first, first + end - begin), 0, end - begin)
                            : new Part(begin, bytes, first, end - begin));
        }
        frameBytes += length;
    }

    /// The length of the whole frame.
    int frameBytes() {
        return frameBytes;
    }

    /// Whether the byte at `position` of the frame is in the window.
    boolean contains(int position) {
        return position >= from && position - from < BYTES;
    }

    /// Appends up to `max` bytes of the window, from `position` of the frame on, and returns their number.
    int write(int position, int max, ByteBuf out) {
        int length = Math.min(Math.min(max, frameBytes - position), BYTES - (position - from));
        out.ensureWritable(length);
        for (Part part : parts) {
            int begin = Math.max(part.position, position);
            int end = Math.min(part.position + part.length, position + length);
            if (begin < end) {
                out.writeBytes(part.bytes, part.at + begin - part.position, end - begin);
            }
        }
        return length;
    }
}
