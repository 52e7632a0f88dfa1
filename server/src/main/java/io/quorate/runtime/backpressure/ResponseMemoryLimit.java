package io.quorate.runtime.backpressure;

import io.quorate.operation.ResponseMemory;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/// Back-pressure for large replies: limits the bytes that clients have not read yet to a share of the heap.
/// Only the replica thread uses it.
public final class ResponseMemoryLimit implements ResponseMemory {
    /// Within this time a reply reaches its connection, which then counts it as unread.
    private static final long IN_TRANSIT_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /// If no client reads anything for this long, the next reply is allowed anyway. Clients that never read must not
    /// block the others until they are closed.
    private static final long MAX_STALL_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final LongSupplier nanoClock;
    private LongSupplier unread = () -> 0;
    private LongSupplier limit = () -> Long.MAX_VALUE;
    private long inTransitBytes;
    private long inTransitSinceNanos;

    /// The lowest number of unread bytes since the limit was reached, and when it was seen.
    private long minUnreadBytes = Long.MAX_VALUE;

    private long lastProgressNanos;

    public ResponseMemoryLimit() {
        this(System::nanoTime);
    }

    ResponseMemoryLimit(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    /// Sets the sources of the total unread bytes of all clients, and of their limit. Call it before the replica
    /// starts.
    public void watch(LongSupplier unreadBytes, LongSupplier limitBytes) {
        unread = unreadBytes;
        limit = limitBytes;
    }

    @Override
    public boolean isThere() {
        long now = nanoClock.getAsLong();
        if (inTransitBytes > 0 && now - inTransitSinceNanos > IN_TRANSIT_NANOS) {
            inTransitBytes = 0;
        }
        long bytes = inTransitBytes + unread.getAsLong();
        if (bytes < limit.getAsLong()) {
            minUnreadBytes = Long.MAX_VALUE;
            return true;
        }
        if (bytes < minUnreadBytes) {
            minUnreadBytes = bytes;
            lastProgressNanos = now;
        }
        return now - lastProgressNanos > MAX_STALL_NANOS;
    }

    @Override
    public void taken(long bytes) {
        if (inTransitBytes == 0) {
            inTransitSinceNanos = nanoClock.getAsLong();
        }
        inTransitBytes += bytes;
        minUnreadBytes = Long.MAX_VALUE;
    }
}
