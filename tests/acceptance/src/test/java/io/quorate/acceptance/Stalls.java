package io.quorate.acceptance;

import java.time.Duration;

/// How long somebody who works without a pause got nothing done.
public final class Stalls {
    private long lastNanos = System.nanoTime();
    private long longestNanos;

    /// To be called whenever something got done.
    public synchronized void worked() {
        long now = System.nanoTime();
        longestNanos = Math.max(longestNanos, now - lastNanos);
        lastNanos = now;
    }

    /// The longest time without success since this was last asked for; one that goes on counts as well.
    public synchronized Duration takeLongest() {
        long longest = Math.max(longestNanos, System.nanoTime() - lastNanos);
        longestNanos = 0;
        return Duration.ofNanos(longest);
    }
}
