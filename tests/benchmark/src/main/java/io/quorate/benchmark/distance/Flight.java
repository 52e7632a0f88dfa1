package io.quorate.benchmark.distance;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;

/// One direction of a connection: what has left one side and has not been taken by the other, in order. Has no clock:
/// times are nanoseconds of the caller's.
final class Flight {
    /// Most that is on its way, as much as Linux lets a connection have.
    private static final int MOST_BYTES = 4 << 20;

    /// What a narrow line cannot carry for so long stays with the sender.
    private static final long LONGEST_QUEUE_NANOS = 5_000_000;

    /// @param last whether it is the end of the connection, which has no bytes
    private record Piece(ByteBuffer bytes, long dueNanos, boolean last) {}

    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    private final Distance distance;
    private final ArrayDeque<Piece> pieces = new ArrayDeque<>();
    private int bytes;

    /// When the line has carried all that it was given.
    private long freeAtNanos;

    /// @param opensAtNanos nothing leaves before
    Flight(Distance distance, long opensAtNanos) {
        this.distance = distance;
        freeAtNanos = opensAtNanos;
    }

    /// Whether more may leave.
    boolean hasRoom(long nowNanos) {
        return bytes < MOST_BYTES && nowNanos >= roomAtNanos();
    }

    /// When there is room again, unless too much is on its way.
    long roomAtNanos() {
        return freeAtNanos - LONGEST_QUEUE_NANOS;
    }

    /// @param left belongs to the flight from now on
    void depart(ByteBuffer left, long nowNanos) {
        freeAtNanos = Math.max(freeAtNanos, nowNanos) + distance.sendingNanos(left.remaining());
        bytes += left.remaining();
        pieces.add(new Piece(left, freeAtNanos + distance.oneWayNanos(), false));
    }

    /// Nothing follows.
    void end(long nowNanos) {
        pieces.add(new Piece(NOTHING, Math.max(freeAtNanos, nowNanos) + distance.oneWayNanos(), true));
    }

    /// When the next piece arrives; `Long.MAX_VALUE` if nothing is on its way.
    long dueNanos() {
        Piece next = pieces.peek();
        return next == null ? Long.MAX_VALUE : next.dueNanos();
    }

    /// What has arrived and has not been taken yet; empty at the end. Ask only for what is due.
    ByteBuffer arrived() {
        return pieces.element().bytes();
    }

    /// Whether what has arrived is the end.
    boolean isEnd() {
        return pieces.element().last();
    }

    /// The other side has taken all of the piece that has arrived.
    void taken(int size) {
        pieces.remove();
        bytes -= size;
    }
}
