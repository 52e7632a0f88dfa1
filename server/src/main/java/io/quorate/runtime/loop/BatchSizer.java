package io.quorate.runtime.loop;

import java.util.concurrent.TimeUnit;

/// Chooses how many client events the replica takes per batch. Cheap events get large batches, which spread the fixed
/// cost of a batch. Expensive events get small ones, because new requests wait until a batch ends. Not thread-safe.
final class BatchSizer {
    static final int MAX_EVENTS = 1000;

    /// The target duration of a batch.
    private static final long TARGET_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private double nanosPerEvent;

    int events() {
        return nanosPerEvent <= 0 ? MAX_EVENTS : (int) Math.clamp(TARGET_NANOS / nanosPerEvent, 1, MAX_EVENTS);
    }

    /// Updates the moving average with a finished batch.
    void recordBatch(int events, long nanos) {
        if (events > 0) {
            nanosPerEvent += ((double) nanos / events - nanosPerEvent) / 4;
        }
    }
}
