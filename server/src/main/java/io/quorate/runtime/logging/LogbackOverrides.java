package io.quorate.runtime.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.filter.ThresholdFilter;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.spi.FilterReply;
import java.util.HashMap;
import java.util.Map;
import org.slf4j.LoggerFactory;

/// Levels that replace those of Logback's configuration until they are undone. Not thread-safe.
final class LogbackOverrides {
    private final Map<String, String> levels;
    private final Map<String, Runnable> undoByLogger = new HashMap<>();
    private final Map<String, ThresholdFilter> openedByAppender = new HashMap<>();

    LogbackOverrides(Map<String, String> levels) {
        this.levels = levels;
    }

    void apply() {
        levels.forEach((name, text) -> {
            Logger logger = logger(name);
            Level level = Level.toLevel(text);
            Level configured = logger.getLevel();
            if (!level.equals(configured)) {
                undoByLogger.put(name, () -> logger.setLevel(configured));
                logger.setLevel(level);
            }
            if (!level.isGreaterOrEqual(Level.INFO)) {
                logger(Logger.ROOT_LOGGER_NAME).iteratorForAppenders().forEachRemaining(this::open);
            }
        });
    }

    /// The shipped configurations, and ZooKeeper's, also filter at INFO. An appender for warnings stays as it is.
    private void open(Appender<ILoggingEvent> appender) {
        for (var filter : appender.getCopyOfAttachedFiltersList()) {
            if (filter instanceof ThresholdFilter threshold
                    && passes(threshold, Level.INFO)
                    && !passes(threshold, Level.DEBUG)) {
                openedByAppender.put(appender.getName(), threshold);
                threshold.setLevel("TRACE");
            }
        }
    }

    private static boolean passes(ThresholdFilter threshold, Level level) {
        LoggingEvent event = new LoggingEvent();
        event.setLevel(level);
        return threshold.decide(event) != FilterReply.DENY;
    }

    private static Logger logger(String name) {
        return (Logger) LoggerFactory.getLogger(name);
    }

    void undo() {
        undoByLogger.values().forEach(Runnable::run);
        openedByAppender.values().forEach(threshold -> threshold.setLevel("INFO"));
    }
}
