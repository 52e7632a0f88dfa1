package io.quorate.runtime.http;

import java.time.Duration;

/// Allows one call per interval. Thread-safe.
final class CommandRateLimit {
    private final long intervalNanos;
    private long lastNanos;
    private boolean used;

    CommandRateLimit(Duration interval) {
        intervalNanos = interval.toNanos();
    }

    synchronized boolean tryAcquire(long nowNanos) {
        if (used && nowNanos - lastNanos < intervalNanos) {
            return false;
        }
        used = true;
        lastNanos = nowNanos;
        return true;
    }

    /// Allows the next call at once.
    synchronized void release() {
        used = false;
    }
}
