package io.quorate.benchmark.floor;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.Queue;

/// The replies and events for all clients, in order. Each waits until the writes before it are committed.
final class PendingReplies {
    /// Larger than any reply.
    private static final int REPLY_BYTES = 64 * 1024;

    private final GrowingBuffer bytes = new GrowingBuffer();
    private final Queue<Part> parts = new ArrayDeque<>();
    private int assigned;

    private record Part(SocketChannel client, int length, long requiredBytes) {}

    /// The buffer to which the next reply is appended.
    ByteBuffer out() {
        return bytes.withRoom(REPLY_BYTES);
    }

    /// Assigns the bytes since the last call to a client.
    ///
    /// @param requiredBytes they are sent when this many bytes of writes are committed
    void assign(SocketChannel client, long requiredBytes) {
        if (bytes.size() > assigned) {
            parts.add(new Part(client, bytes.size() - assigned, requiredBytes));
            assigned = bytes.size();
        }
    }

    void release(long committedBytes) {
        ByteBuffer out = bytes.content().limit(0);
        while (!parts.isEmpty() && parts.element().requiredBytes() <= committedBytes) {
            Part part = parts.remove();
            send(part.client(), out.limit(out.limit() + part.length()));
        }
        bytes.remove(out.limit());
        assigned -= out.limit();
    }

    /// Spins on a full socket, because the benchmark's clients never stop reading.
    private static void send(SocketChannel client, ByteBuffer out) {
        try {
            while (out.hasRemaining()) {
                client.write(out);
            }
        } catch (IOException e) {
            // The client has disconnected.
            out.position(out.limit());
        }
    }
}
