package io.quorate.transport.clients;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.quorate.metrics.SingleWriterCounter;
import io.quorate.protocol.JuteWriter;
import io.quorate.protocol.client.ClientCodec;
import io.quorate.protocol.client.EventRun;
import io.quorate.protocol.client.ServerMessage;
import io.quorate.protocol.client.WatchEvents;
import io.quorate.transport.clients.statistics.SizeStats;
import java.util.BitSet;
import java.util.IdentityHashMap;
import org.jspecify.annotations.Nullable;

/// Encodes messages as frames; one instance per event loop. Short frames are collected in an array, and copied to
/// one buffer of the right size. A notification for many watchers is a single object, and is encoded once per batch.
final class FrameWriter {
    /// Enough for the short frames of a turn, unless one is far longer than its estimate.
    private static final int MAX_RETAINED_BYTES = 256 << 10;

    private JuteWriter shortFrames = new JuteWriter();
    private @Nullable FrameWindow window;

    /// The message that is in `window`.
    private @Nullable ServerMessage encoded;

    private final SizeStats replySizes = new SizeStats();
    private final SingleWriterCounter notifiedBytes = new SingleWriterCounter();

    private final IdentityHashMap<ServerMessage.Notification, byte[]> notifications = new IdentityHashMap<>();

    void beginShortFrames() {
        shortFrames.reset();
    }

    /// Adds a whole frame with its length prefix.
    void addShortFrame(ServerMessage message) {
        JuteWriter out = shortFrames;
        if (message instanceof ServerMessage.Notification notification) {
            byte[] body = notifications.computeIfAbsent(notification, FrameWriter::bytes);
            out.writeBuffer(body);
            notifiedBytes.add(body.length);
        } else {
            int begin = out.beginBuffer();
            ClientCodec.writeMessage(message, out);
            out.endBuffer(begin);
            replySizes.add(out.size() - begin);
        }
    }

    /// Adds the events of `run` from the index `from` on, until the short frames have `enoughBytes`.
    ///
    /// @return the index from which to continue; 0 if the run is complete
    int addEvents(EventRun run, int from, int enoughBytes) {
        WatchEvents.Frames frames = run.events().frames();
        BitSet selected = run.selected();
        int next = selected.nextSetBit(from);
        while (next >= 0 && shortFrames.size() < enoughBytes) {
            int before = shortFrames.size();
            int end = frames.write(next, selected.nextClearBit(next), shortFrames, enoughBytes);
            notifiedBytes.add(shortFrames.size() - before - (long) Integer.BYTES * (end - next));
            next = selected.nextSetBit(end);
        }
        return Math.max(0, next);
    }

    int shortFrameBytes() {
        return shortFrames.size();
    }

    /// The frames that were added since {@link #beginShortFrames}.
    ByteBuf shortFrames(ByteBufAllocator allocator) {
        return allocator.ioBuffer(shortFrames.size()).writeBytes(shortFrames.buffer(), 0, shortFrames.size());
    }

    /// Appends the next piece of a long reply; the first has the length prefix. Only the message is kept between
    /// two pieces, and is encoded again if necessary, so slow readers hold no copies.
    ///
    /// @param offset the result of the previous call for this message; 0 for the first call
    /// @return how many bytes of the message have been appended so far; 0 if it is complete
    @SuppressWarnings("ReferenceEquality") // comparing messages costs more than encoding again
    int append(ServerMessage message, int offset, int pieceBytes, ByteBuf out) {
        FrameWindow open = window;
        if (open == null || encoded != message || !open.contains(offset)) {
            open = new FrameWindow(message, offset);
        }
        if (offset == 0) {
            out.writeInt(open.frameBytes());
            replySizes.add(open.frameBytes());
        }
        int next = offset + open.write(offset, pieceBytes, out);
        boolean isComplete = next == open.frameBytes();
        window = isComplete ? null : open;
        encoded = isComplete ? null : message;
        return isComplete ? 0 : next;
    }

    /// The sizes of the frames that this event loop has written, except for notifications.
    SizeStats replySizes() {
        return replySizes;
    }

    /// The total size of all notifications.
    long notifiedBytes() {
        return notifiedBytes.value();
    }

    void resetCounters() {
        replySizes.reset();
        notifiedBytes.reset();
    }

    /// Releases the caches of the current batch.
    void endBatch() {
        if (!notifications.isEmpty()) {
            notifications.clear();
        }
        if (shortFrames.buffer().length > MAX_RETAINED_BYTES) {
            shortFrames = new JuteWriter();
        }
        window = null;
        encoded = null;
    }

    private static byte[] bytes(ServerMessage message) {
        JuteWriter jute = new JuteWriter();
        ClientCodec.writeMessage(message, jute);
        return jute.toByteArray();
    }
}
