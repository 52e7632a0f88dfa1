package io.quorate.runtime.logging;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Puts `logLevel` into effect. Without that key, it leaves the logging alone and does not need Logback.
public final class LogLevels {
    private static final Logger LOG = LoggerFactory.getLogger(LogLevels.class);

    private Map<String, String> levels = Map.of();
    private @Nullable LogbackOverrides overrides;

    /// @param next the levels by logger; all others return to those of the logging configuration
    public synchronized void set(Map<String, String> next) {
        if (next.equals(levels)) {
            return;
        }
        levels = next;
        if (overrides != null) {
            overrides.undo();
        }
        if (LoggerFactory.getILoggerFactory().getClass().getName().startsWith("ch.qos.logback.")) {
            overrides = new LogbackOverrides(next);
            refresh();
        } else {
            LOG.warn("logLevel has no effect, as this process does not log with Logback");
        }
    }

    /// Call regularly: Logback forgets the levels when it rereads its own file.
    public synchronized void refresh() {
        if (overrides != null) {
            overrides.apply();
        }
    }
}
