package io.quorate.transport;

import java.time.Duration;
import org.slf4j.Logger;

/// Logs warnings that a remote peer can trigger at will, with a rate limit.
public final class LimitedWarnings {
    private static final int LINES = 10;
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    private final Logger log;
    private final LogRateLimit limit = new LogRateLimit(LINES, INTERVAL);

    public LimitedWarnings(Logger log) {
        this.log = log;
    }

    /// @param arguments one for each `{}` in the format
    public void warn(String format, Object... arguments) {
        if (limit.allows(
                System.nanoTime(), suppressed -> log.warn("{} more warnings like these were not logged", suppressed))) {
            log.warn(format, arguments);
        }
    }
}
