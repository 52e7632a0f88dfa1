package io.quorate.admin;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.LongSupplier;

/// The known state of the disk. Queries do not access the disk. Thread-safe.
public final class DiskCondition {
    /// Background work whose failure does not end the server.
    public enum Housekeeping {
        SNAPSHOT,
        PURGE
    }

    private static final long NOT_FLUSHING = Long.MIN_VALUE;

    private final long limitNanos;
    private final LongSupplier nanoClock;
    private final Map<Housekeeping, String> failures = new ConcurrentSkipListMap<>();
    private volatile boolean stalled;
    private volatile long flushBeganNanos = NOT_FLUSHING;

    /// @param limit a flush that takes longer counts as a stall
    public DiskCondition(Duration limit, LongSupplier nanoClock) {
        this.limitNanos = limit.toNanos();
        this.nanoClock = nanoClock;
    }

    /// Returns an instance that reports no problems.
    public static DiskCondition healthy() {
        return new DiskCondition(Duration.ZERO, () -> 0);
    }

    /// Publishes whether the replica considers the disk stalled.
    public void setStalled(boolean now) {
        stalled = now;
    }

    /// Runs a flush on the replica's own thread, which cannot report a stall meanwhile.
    public void flushOnLoop(Runnable flush) {
        flushBeganNanos = nanoClock.getAsLong();
        try {
            flush.run();
        } finally {
            flushBeganNanos = NOT_FLUSHING;
        }
    }

    public boolean isLoopFlushing() {
        return flushBeganNanos != NOT_FLUSHING;
    }

    /// Whether a write has been waiting for `syncLimit` without any progress of the disk.
    public boolean isStalled() {
        long began = flushBeganNanos;
        return stalled || (began != NOT_FLUSHING && nanoClock.getAsLong() - began >= limitNanos);
    }

    /// @param message for the operator; shown until the same task succeeds
    public void failed(Housekeeping work, String message) {
        failures.put(work, message);
    }

    public void succeeded(Housekeeping work) {
        failures.remove(work);
    }

    public List<String> failures() {
        return List.copyOf(failures.values());
    }
}
