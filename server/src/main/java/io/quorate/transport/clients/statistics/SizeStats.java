package io.quorate.transport.clients.statistics;

import io.quorate.metrics.SingleWriterCounter;
import io.quorate.metrics.Sizes;
import java.util.concurrent.atomic.AtomicInteger;

/// Statistics of sizes, such as those of replies. One thread writes them without locking; any thread may read them.
public final class SizeStats {
    private static final int NONE = -1;

    private final AtomicInteger last = new AtomicInteger(NONE);
    private final AtomicInteger min = new AtomicInteger(NONE);
    private final AtomicInteger max = new AtomicInteger(NONE);
    private final SingleWriterCounter sum = new SingleWriterCounter();

    public void add(int bytes) {
        last.lazySet(bytes);
        sum.add(bytes);
        int least = min.getPlain();
        if (least == NONE || bytes < least) {
            min.lazySet(bytes);
        }
        if (bytes > max.getPlain()) {
            max.lazySet(bytes);
        }
    }

    public void reset() {
        last.set(NONE);
        min.set(NONE);
        max.set(NONE);
        sum.reset();
    }

    public long sum() {
        return sum.value();
    }

    public Sizes sizes() {
        return new Sizes(last.get(), min.get(), max.get());
    }
}
