package io.quorate.acceptance.harness;

import java.time.Duration;

/// Measures the longest time in which a busy client made no progress.
public final class Stalls {
    private long lastNanos = System.nanoTime();
    private long longestNanos;

    /// Records a successful operation.
    public synchronized void recordProgress() {
        long now = System.nanoTime();
        longestNanos = Math.max(longestNanos, now - lastNanos);
        lastNanos = now;
    }

    /// Returns the longest stall since the previous call, including one that still lasts.
    public synchronized Duration takeLongest() {
        long longest = Math.max(longestNanos, System.nanoTime() - lastNanos);
        longestNanos = 0;
        return Duration.ofNanos(longest);
    }
}
