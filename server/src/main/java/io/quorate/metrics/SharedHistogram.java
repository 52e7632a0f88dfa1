package io.quorate.metrics;

import java.util.concurrent.atomic.AtomicLong;
import org.HdrHistogram.AtomicHistogram;
import org.jspecify.annotations.Nullable;

/// A thread-safe histogram of integers. It allocates its buckets when the first value is recorded.
public final class SharedHistogram {
    /// One hour in microseconds. Larger values are recorded as this value.
    private static final long MAX_VALUE = 3_600_000_000L;

    private final AtomicLong sum = new AtomicLong();
    private final AtomicLong last = new AtomicLong(-1);
    private volatile @Nullable AtomicHistogram histogram;

    private Distribution lastSnapshot = Distribution.EMPTY;

    public void add(long value) {
        long counted = Math.clamp(value, 0, MAX_VALUE);
        AtomicHistogram values = histogram;
        (values == null ? allocate() : values).recordValue(counted);
        sum.addAndGet(counted);
        last.setRelease(counted);
    }

    /// The value that was recorded last, even before a reset; -1 if there is none.
    public long last() {
        return last.get();
    }

    private synchronized AtomicHistogram allocate() {
        AtomicHistogram begun = histogram;
        if (begun == null) {
            begun = new AtomicHistogram(MAX_VALUE, Distribution.DIGITS);
            histogram = begun;
        }
        return begun;
    }

    public synchronized void reset() {
        histogram = null;
        lastSnapshot = Distribution.EMPTY;
        sum.set(0);
    }

    public synchronized Distribution snapshot() {
        AtomicHistogram values = histogram;
        lastSnapshot = values == null ? Distribution.EMPTY : lastSnapshot.updated(values, sum.get());
        return lastSnapshot;
    }
}
