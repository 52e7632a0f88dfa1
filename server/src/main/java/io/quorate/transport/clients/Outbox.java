package io.quorate.transport.clients;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.socket.SocketChannel;
import io.quorate.protocol.client.ResponseSize;
import io.quorate.protocol.client.ServerMessage;
import io.quorate.replica.PendingQueue;
import java.util.concurrent.atomic.AtomicLong;

/// The output that one client has not read yet. Messages are encoded only when the socket is writable. So
/// neither slow readers nor huge replies fill the memory with frames, and one client does not delay the others
/// on its event loop. Owned by that loop.
final class Outbox {
    /// After about this many bytes, the connection yields to the others.
    private static final int TURN_BYTES = 64 << 10;

    /// A client with less unread output is never closed because of the global limit.
    private static final int SLOW_READER_MIN_BYTES = 256 << 10;

    private static final int MESSAGE_BYTES = 100;

    private final SocketChannel channel;

    /// The sum over all connections.
    private final AtomicLong total;

    private final PendingQueue<ServerMessage> messages = new PendingQueue<>();

    /// How many bytes of the first message have been written, if it is long.
    private int firstMessageOffset;

    private long heldBytes;
    private long countedBytes;
    private boolean writing;

    Outbox(SocketChannel channel, AtomicLong total) {
        this.channel = channel;
        this.total = total;
    }

    void add(ServerMessage message, long bytes) {
        messages.add(message);
        heldBytes += bytes;
    }

    boolean isEmpty() {
        return messages.isEmpty();
    }

    /// The size of the unread output, encoded or not.
    long waitingBytes() {
        ChannelOutboundBuffer written = channel.unsafe().outboundBuffer();
        return heldBytes + (written == null ? 0 : written.totalPendingWriteBytes());
    }

    /// Whether this client exceeds its own limit, or is a slow reader while the global limit is exceeded.
    boolean isTooFarBehind(TransportSettings.Memory limits) {
        long waiting = waitingBytes();
        return waiting > limits.outputPerConnection()
                || (waiting > SLOW_READER_MIN_BYTES && total.get() > limits.output());
    }

    /// Writes and flushes while the socket is writable, for at most one turn.
    ///
    /// @return whether more could be written immediately
    boolean write(FrameWriter writer) {
        if (writing || messages.isEmpty()) {
            // A flush can fire a writability event, which calls this method again.
            updateTotal();
            return false;
        }
        writing = true;
        int turn = 0;
        while ((turn < TURN_BYTES || firstMessageOffset > 0) && !messages.isEmpty() && channel.isWritable()) {
            ByteBuf out = channel.alloc().buffer();
            try {
                fill(out, writer);
            } catch (RuntimeException | OutOfMemoryError e) {
                out.release();
                throw e;
            }
            turn += out.readableBytes();
            var unused = channel.writeAndFlush(out);
        }
        writing = false;
        updateTotal();
        return !messages.isEmpty() && channel.isWritable();
    }

    /// Stops at the end of a long frame, so that the connection can yield there.
    private void fill(ByteBuf out, FrameWriter writer) {
        boolean longFrameEnded = false;
        while (!longFrameEnded && !messages.isEmpty() && out.readableBytes() < TURN_BYTES) {
            ServerMessage first = messages.element();
            int offset = firstMessageOffset;
            firstMessageOffset = writer.append(first, offset, out);
            if (firstMessageOffset == 0) {
                messages.remove();
                heldBytes -= estimateBytes(first);
                longFrameEnded = offset > 0;
            }
        }
    }

    /// Updates this connection's share of the total over all connections.
    void updateTotal() {
        long now = waitingBytes();
        if (now != countedBytes) {
            total.addAndGet(now - countedBytes);
            countedBytes = now;
        }
    }

    /// Discards the output of a closed connection.
    void discard() {
        messages.clear();
        heldBytes = 0;
        total.addAndGet(-countedBytes);
        countedBytes = 0;
    }

    /// Estimates the memory that a message uses.
    static long estimateBytes(ServerMessage message) {
        return MESSAGE_BYTES
                + switch (message) {
                    case ServerMessage.Handshake ignored -> 0;
                    case ServerMessage.Notification notification ->
                        notification.path().length();
                    case ServerMessage.Reply reply -> ResponseSize.of(reply.body());
                };
    }
}
