package io.quorate.client;

import io.quorate.protocol.JuteReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ref.SoftReference;
import org.jspecify.annotations.Nullable;

/// Splits a stream into frames, in buffers that it reuses: a new array for a large frame costs more than reading it.
/// Used by one thread, except for {@link #isReceiving}.
final class FrameReader {
    private static final int BUFFER_BYTES = 64 * 1024;

    private final InputStream in;
    private final int maxFrameBytes;
    private final byte[] buffer = new byte[BUFFER_BYTES];

    /// For frames that do not fit into `buffer`. The collector frees it when no such frame has come for long.
    private SoftReference<byte @Nullable []> large = new SoftReference<>(null);

    // The unread bytes of `buffer`.
    private int start;
    private int end;

    private volatile boolean isReceiving;

    FrameReader(InputStream in, int maxFrameBytes) {
        this.in = in;
        this.maxFrameBytes = maxFrameBytes;
    }

    /// Waits for the next frame. The next call overwrites it.
    JuteReader next() throws IOException {
        fill(Integer.BYTES);
        int length = JuteReader.intAt(buffer, start);
        if (length < 0 || length > maxFrameBytes) {
            throw new IOException("an answer of " + length + " bytes; this client takes at most " + maxFrameBytes
                    + " (jute.maxbuffer)");
        }
        start += Integer.BYTES;
        if (end - start >= length) {
            return take(length);
        }
        isReceiving = true;
        JuteReader frame = length > buffer.length ? readLarge(length) : readSmall(length);
        isReceiving = false;
        return frame;
    }

    /// Whether a whole frame is buffered.
    boolean hasFrame() {
        return end - start >= Integer.BYTES && end - start - Integer.BYTES >= JuteReader.intAt(buffer, start);
    }

    /// Whether a part of a frame has arrived.
    boolean isReceiving() {
        return isReceiving;
    }

    private JuteReader take(int length) {
        start += length;
        return new JuteReader(buffer, start - length, length);
    }

    private JuteReader readSmall(int length) throws IOException {
        fill(length);
        return take(length);
    }

    private JuteReader readLarge(int length) throws IOException {
        byte[] frame = large.get();
        if (frame == null || frame.length < length) {
            frame = new byte[length];
            large = new SoftReference<>(frame);
        }
        int buffered = end - start;
        System.arraycopy(buffer, start, frame, 0, buffered);
        start = end;
        if (in.readNBytes(frame, buffered, length - buffered) < length - buffered) {
            throw new EOFException();
        }
        return new JuteReader(frame, 0, length);
    }

    private void fill(int bytes) throws IOException {
        if (end - start >= bytes) {
            return;
        }
        System.arraycopy(buffer, start, buffer, 0, end - start);
        end -= start;
        start = 0;
        while (end < bytes) {
            int read = in.read(buffer, end, buffer.length - end);
            if (read < 0) {
                throw new EOFException();
            }
            end += read;
        }
    }
}
