package io.quorate.metrics;

import java.util.concurrent.atomic.AtomicLong;

/// A counter with a single writer, as cheap as a plain addition. Any thread may read or reset it.
public final class Count {
    private final AtomicLong total = new AtomicLong();
    private volatile long forgotten;

    public void add(long more) {
        total.setRelease(total.getPlain() + more);
    }

    public long now() {
        return total.get() - forgotten;
    }

    public void reset() {
        forgotten = total.get();
    }
}
