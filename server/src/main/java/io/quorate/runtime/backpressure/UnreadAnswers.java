package io.quorate.runtime.backpressure;

import io.quorate.operation.ResponseMemory;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/// Back-pressure for large replies: limits the bytes that clients have not read yet to a share of the heap.
/// Only the replica thread uses it.
public final class UnreadAnswers implements ResponseMemory {
    /// Within this time a reply reaches its connection, which then counts it as unread.
    private static final long ON_THE_WAY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /// If no client reads anything for this long, the next reply is allowed anyway. A client that never reads
    /// must not block the others; it is closed as a slow reader once the total output limit is exceeded.
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final long limitBytes;
    private final LongSupplier nanoClock;
    private LongSupplier unread = () -> 0;
    private long onTheWayBytes;
    private long lastNanos;

    /// The lowest number of unread bytes since the limit was reached, and when it was seen.
    private long leastBytes = Long.MAX_VALUE;

    private long leastNanos;

    public UnreadAnswers(long limitBytes) {
        this(limitBytes, System::nanoTime);
    }

    UnreadAnswers(long limitBytes, LongSupplier nanoClock) {
        this.limitBytes = limitBytes;
        this.nanoClock = nanoClock;
    }

    /// Sets the source of the total unread bytes of all clients. Call it before the replica starts.
    public void are(LongSupplier bytes) {
        unread = bytes;
    }

    @Override
    public boolean isThere() {
        long now = nanoClock.getAsLong();
        if (onTheWayBytes > 0 && now - lastNanos > ON_THE_WAY_NANOS) {
            onTheWayBytes = 0;
        }
        long bytes = onTheWayBytes + unread.getAsLong();
        if (bytes < limitBytes) {
            leastBytes = Long.MAX_VALUE;
            return true;
        }
        if (bytes < leastBytes) {
            leastBytes = bytes;
            leastNanos = now;
        }
        return now - leastNanos > PATIENCE_NANOS;
    }

    @Override
    public void taken(long bytes) {
        onTheWayBytes += bytes;
        lastNanos = nanoClock.getAsLong();
        leastBytes = Long.MAX_VALUE;
    }
}
