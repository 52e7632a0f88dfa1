package io.quorate.metrics;

import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/// A histogram with a single writer, which records a value in a few nanoseconds. Any thread may read or reset it.
public final class SoloTally {
    private static final int DIGITS = 2;

    private final long most;

    /// Written last and read first, so that a reader sees all values that the sum includes.
    private final Count sum = new Count();

    private volatile @Nullable Histogram histogram;

    /// @param most larger values are recorded as this value
    public SoloTally(long most) {
        this.most = most;
    }

    public void add(long value) {
        long counted = Math.clamp(value, 0, most);
        Histogram values = histogram;
        if (values == null) {
            values = new Histogram(most, DIGITS);
            histogram = values;
        }
        values.recordValue(counted);
        sum.add(counted);
    }

    public void reset() {
        histogram = null;
        sum.reset();
    }

    public Distribution now() {
        long sumNow = sum.now();
        Histogram values = histogram;
        return values == null ? Distribution.EMPTY : new Distribution(values.copy(), sumNow);
    }
}
