package io.quorate.harness;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;

/// The bytes in flight in one direction of a connection, in order, with their times of arrival. The caller supplies
/// the clock.
final class DelayLine {
    /// The same as Linux's default limit for a connection.
    private static final int MAX_BYTES = 4 << 20;

    /// Back-pressure: a throttled line accepts no more while its backlog takes longer than this to send.
    private static final long MAX_BACKLOG_NANOS = 5_000_000;

    /// @param end whether this marks the end of the stream; it then has no bytes
    private record Chunk(ByteBuffer bytes, int size, long dueNanos, boolean end) {}

    private final ArrayDeque<Chunk> chunks = new ArrayDeque<>();
    private int queuedBytes;

    /// When the last queued byte has been sent.
    private long idleAtNanos;

    /// @param opensAtNanos nothing is sent before this time
    DelayLine(long opensAtNanos) {
        idleAtNanos = opensAtNanos;
    }

    boolean hasRoom(long nowNanos) {
        return queuedBytes < MAX_BYTES && nowNanos >= roomAtNanos();
    }

    /// When the bandwidth limit allows more bytes.
    long roomAtNanos() {
        return idleAtNanos - MAX_BACKLOG_NANOS;
    }

    /// Takes ownership of `bytes`.
    ///
    /// @param bytesPerSecond 0 for no limit
    void add(ByteBuffer bytes, long nowNanos, long delayNanos, long bytesPerSecond) {
        int size = bytes.remaining();
        idleAtNanos =
                Math.max(idleAtNanos, nowNanos) + (bytesPerSecond == 0 ? 0 : size * 1_000_000_000L / bytesPerSecond);
        queuedBytes += size;
        chunks.add(new Chunk(bytes, size, idleAtNanos + delayNanos, false));
    }

    /// Queues the end of the stream.
    void end(long nowNanos, long delayNanos) {
        chunks.add(new Chunk(ByteBuffer.allocate(0), 0, Math.max(idleAtNanos, nowNanos) + delayNanos, true));
    }

    /// When the first chunk arrives; `Long.MAX_VALUE` if the line is empty.
    long dueNanos() {
        Chunk first = chunks.peek();
        return first == null ? Long.MAX_VALUE : first.dueNanos();
    }

    ByteBuffer first() {
        return chunks.element().bytes();
    }

    boolean isAtEnd() {
        return chunks.element().end();
    }

    void removeFirst() {
        queuedBytes -= chunks.remove().size();
    }
}
