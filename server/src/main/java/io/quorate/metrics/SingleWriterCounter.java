package io.quorate.metrics;

import java.util.concurrent.atomic.AtomicLong;

/// A counter with a single writer, as cheap as a plain addition. Any thread may read or reset it.
public final class SingleWriterCounter {
    private final AtomicLong total = new AtomicLong();
    private volatile long totalAtReset;

    public void add(long delta) {
        total.setRelease(total.getPlain() + delta);
    }

    public long value() {
        return total.get() - totalAtReset;
    }

    public void reset() {
        totalAtReset = total.get();
    }
}
