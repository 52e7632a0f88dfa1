package io.quorate.transport;

import java.time.Duration;
import java.util.function.Consumer;

/// Keeps clients from flooding the log: allows a number of lines per interval, and counts the suppressed ones.
/// Thread-safe.
public final class LogRateLimit {
    private final int lines;
    private final long intervalNanos;
    private long intervalBeganNanos;
    private int logged;
    private long suppressed;
    private boolean started;

    public LogRateLimit(int lines, Duration interval) {
        this.lines = lines;
        this.intervalNanos = interval.toNanos();
    }

    /// Whether one more line may be logged now.
    ///
    /// @param onSuppressed receives the number of suppressed lines, before the first line of a new interval
    public synchronized boolean allows(long nowNanos, Consumer<Long> onSuppressed) {
        if (!started || nowNanos - intervalBeganNanos >= intervalNanos) {
            started = true;
            intervalBeganNanos = nowNanos;
            logged = 0;
            if (suppressed > 0) {
                onSuppressed.accept(suppressed);
                suppressed = 0;
            }
        }
        if (logged < lines) {
            logged++;
            return true;
        }
        suppressed++;
        return false;
    }
}
