package io.quorate.metrics;

import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/// A histogram with a single writer, which records a value in a few nanoseconds. Any thread may read or reset it.
public final class SingleWriterHistogram {
    private final long max;

    /// Written last and read first, so that a reader sees all values that the sum includes.
    private final SingleWriterCounter sum = new SingleWriterCounter();

    private volatile @Nullable Histogram histogram;

    private Distribution lastSnapshot = Distribution.EMPTY;

    /// @param max larger values are recorded as this value
    public SingleWriterHistogram(long max) {
        this.max = max;
    }

    public void add(long value) {
        long counted = Math.clamp(value, 0, max);
        Histogram values = histogram;
        if (values == null) {
            values = new Histogram(max, Distribution.DIGITS);
            histogram = values;
        }
        values.recordValue(counted);
        sum.add(counted);
    }

    public synchronized void reset() {
        histogram = null;
        lastSnapshot = Distribution.EMPTY;
        sum.reset();
    }

    public synchronized Distribution snapshot() {
        long sumNow = sum.value();
        Histogram values = histogram;
        lastSnapshot = values == null ? Distribution.EMPTY : lastSnapshot.updated(values, sumNow);
        return lastSnapshot;
    }
}
