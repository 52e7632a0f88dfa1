package io.quorate.benchmark.distance;

import java.util.concurrent.atomic.LongAdder;

/// What has gone through one door of a proxy so far, in bytes. Read from any thread.
public final class Traffic {
    private final LongAdder toTarget = new LongAdder();
    private final LongAdder toDialler = new LongAdder();

    void add(boolean fromDialler, int bytes) {
        (fromDialler ? toTarget : toDialler).add(bytes);
    }

    public long toTarget() {
        return toTarget.sum();
    }

    /// To those who have connected.
    public long toDialler() {
        return toDialler.sum();
    }
}
