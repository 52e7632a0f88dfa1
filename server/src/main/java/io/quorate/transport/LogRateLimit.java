package io.quorate.transport;

import java.time.Duration;
import java.util.function.Consumer;

/// Keeps clients from flooding the log: allows a number of lines per interval, and counts the suppressed ones.
/// Thread-safe.
public final class LogRateLimit {
    private final int lines;
    private final long intervalNanos;
    private long intervalBeganNanos;
    private int spent;
    private long suppressed;
    private boolean begun;

    public LogRateLimit(int lines, Duration interval) {
        this.lines = lines;
        this.intervalNanos = interval.toNanos();
    }

    /// Whether one more line may be logged now.
    ///
    /// @param tellSuppressed receives the number of suppressed lines, before the first line of a new interval
    public synchronized boolean allows(long nowNanos, Consumer<Long> tellSuppressed) {
        if (!begun || nowNanos - intervalBeganNanos >= intervalNanos) {
            begun = true;
            intervalBeganNanos = nowNanos;
            spent = 0;
            if (suppressed > 0) {
                tellSuppressed.accept(suppressed);
                suppressed = 0;
            }
        }
        if (spent < lines) {
            spent++;
            return true;
        }
        suppressed++;
        return false;
    }
}
