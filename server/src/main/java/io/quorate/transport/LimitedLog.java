package io.quorate.transport;

import java.time.Duration;
import java.util.function.BiConsumer;
import org.slf4j.Logger;

/// One kind of log lines that clients or peers can cause at will. Allows a number of lines per interval, and counts the
/// suppressed ones. Thread-safe.
public final class LimitedLog {
    private static final int WARNINGS = 10;
    private static final Duration WARNINGS_INTERVAL = Duration.ofSeconds(10);

    private final BiConsumer<String, Object[]> sink;
    private final String summary;
    private final int lines;
    private final long intervalNanos;
    private long intervalBeganNanos;
    private int logged;
    private long suppressed;
    private boolean started;

    /// @param sink a logger's method, such as `LOG::info`
    /// @param summary the format for the number of suppressed lines, logged before the first line of a new interval
    public LimitedLog(BiConsumer<String, Object[]> sink, String summary, int lines, Duration interval) {
        this.sink = sink;
        this.summary = summary;
        this.lines = lines;
        this.intervalNanos = interval.toNanos();
    }

    public static LimitedLog ofWarnings(Logger log) {
        return new LimitedLog(log::warn, "{} more warnings like these were not logged", WARNINGS, WARNINGS_INTERVAL);
    }

    /// @param arguments one for each `{}` in the format
    public void log(String format, Object... arguments) {
        if (allows(System.nanoTime())) {
            sink.accept(format, arguments);
        }
    }

    /// Whether one more line may be logged now.
    public synchronized boolean allows(long nowNanos) {
        if (!started || nowNanos - intervalBeganNanos >= intervalNanos) {
            started = true;
            intervalBeganNanos = nowNanos;
            logged = 0;
            if (suppressed > 0) {
                sink.accept(summary, new Object[] {suppressed});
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
