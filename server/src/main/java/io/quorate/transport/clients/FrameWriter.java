package io.quorate.transport.clients;

import io.netty.buffer.ByteBuf;
import io.quorate.metrics.Count;
import io.quorate.protocol.JuteWriter;
import io.quorate.protocol.client.ClientCodec;
import io.quorate.protocol.client.ServerMessage;
import io.quorate.transport.clients.statistics.SizeTally;
import java.util.IdentityHashMap;
import org.jspecify.annotations.Nullable;

/// Encodes messages as frames; one instance per event loop. A notification for many watchers is a single
/// object, and is encoded once per batch.
final class FrameWriter {
    /// The most bytes of one frame that are appended per call.
    private static final int PIECE_BYTES = 64 << 10;

    private FrameWindow window = new FrameWindow();

    /// The message that is in `window`.
    private @Nullable ServerMessage encoded;

    private final SizeTally answers = new SizeTally();
    private final Count notifiedBytes = new Count();

    private final IdentityHashMap<ServerMessage.Notification, byte[]> notifications = new IdentityHashMap<>();

    /// Appends a frame with its length prefix, or the next piece of a long frame. Only the message is kept
    /// between two pieces, and is encoded again if necessary, so slow readers hold no copies.
    ///
    /// @param said the result of the previous call for this message; 0 for the first call
    /// @return how many bytes of the message have been appended so far; 0 if it is complete
    @SuppressWarnings("ReferenceEquality") // comparing messages costs more than encoding again
    int append(ServerMessage message, int said, ByteBuf out) {
        if (message instanceof ServerMessage.Notification notification) {
            byte[] body = notifications.computeIfAbsent(notification, FrameWriter::bytes);
            out.writeInt(body.length).writeBytes(body);
            notifiedBytes.add(body.length);
            return 0;
        }
        if (encoded != message || !window.reaches(said)) {
            encode(message, said);
        }
        int frameBytes = window.frameBytes();
        if (said == 0) {
            out.writeInt(frameBytes);
            answers.add(frameBytes);
        }
        int piece = window.length(said, PIECE_BYTES);
        out.writeBytes(window.bytes(), window.index(said), piece);
        return said + piece == frameBytes ? 0 : said + piece;
    }

    /// The sizes of the frames that this event loop has written, except for notifications.
    SizeTally answers() {
        return answers;
    }

    /// The total size of all notifications.
    long notifiedBytes() {
        return notifiedBytes.now();
    }

    void resetCounters() {
        answers.reset();
        notifiedBytes.reset();
    }

    /// Releases the caches of the current batch.
    void endBatch() {
        notifications.clear();
        if (window.isLong()) {
            window = new FrameWindow();
            encoded = null;
        }
    }

    private static byte[] bytes(ServerMessage message) {
        JuteWriter jute = new JuteWriter();
        ClientCodec.writeMessage(message, jute);
        return jute.toByteArray();
    }

    private void encode(ServerMessage message, int from) {
        encoded = null;
        window.encode(message, from);
        encoded = message;
    }
}
