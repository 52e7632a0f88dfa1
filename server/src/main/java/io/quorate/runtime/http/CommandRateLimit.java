package io.quorate.runtime.http;

import java.time.Duration;

/// Allows one call per interval. Thread-safe.
final class CommandRateLimit {
    private final long intervalNanos;
    private long lastNanos;
    private boolean begun;

    CommandRateLimit(Duration interval) {
        intervalNanos = interval.toNanos();
    }

    synchronized boolean next(long nowNanos) {
        if (begun && nowNanos - lastNanos < intervalNanos) {
            return false;
        }
        begun = true;
        lastNanos = nowNanos;
        return true;
    }
}
