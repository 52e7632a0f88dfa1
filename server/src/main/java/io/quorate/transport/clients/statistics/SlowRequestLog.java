package io.quorate.transport.clients.statistics;

import io.quorate.metrics.LongPaths;
import io.quorate.transport.LimitedLog;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;

/// Logs slow requests with their session and client address.
public final class SlowRequestLog {
    private final LimitedLog warnings = LimitedLog.ofWarnings(LoggerFactory.getLogger("io.quorate.SlowRequest"));
    private volatile long limitNanos;

    private volatile Consumer<SlowRequest> listener = ignored -> {};

    /// @param limitMillis requests that take longer are slow; 0: none are
    public SlowRequestLog(int limitMillis) {
        setLimit(limitMillis);
    }

    /// Changes the limit at runtime.
    public void setLimit(int limitMillis) {
        limitNanos = limitMillis == 0 ? Long.MAX_VALUE : TimeUnit.MILLISECONDS.toNanos(limitMillis);
    }

    public void setListener(Consumer<SlowRequest> other) {
        listener = other;
    }

    public boolean isSlow(long nanos) {
        return nanos > limitNanos;
    }

    public void add(SlowRequest slow) {
        String path = slow.request().path();
        warnings.log(
                "{}{} took {} ms, for session {} at {}",
                slow.request().op(),
                path == null ? "" : " of " + LongPaths.shortened(path),
                TimeUnit.NANOSECONDS.toMillis(slow.answeredNanos() - slow.arrivedNanos()),
                slow.session(),
                slow.client());
        listener.accept(slow);
    }
}
