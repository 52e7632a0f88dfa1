package io.quorate.runtime.logging;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.filter.ThresholdFilter;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

final class LogLevelsTest {
    @Test
    void debugPassesTheShippedThresholdUntilTheKeyIsRemoved() {
        Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
        Logger logger = (Logger) LoggerFactory.getLogger(LogLevelsTest.class);
        var threshold = new ThresholdFilter();
        threshold.setLevel("INFO");
        threshold.start();
        var lines = new ListAppender<ILoggingEvent>();
        lines.addFilter(threshold);
        lines.start();
        root.addAppender(lines);
        try {
            LogLevels levels = new LogLevels();
            levels.set(Map.of(logger.getName(), "debug"));
            logger.debug("set");
            // As after a change of logback.xml.
            logger.setLevel(Level.ERROR);
            levels.refresh();
            logger.debug("refreshed");
            levels.set(Map.of());
            logger.warn("removed");
        } finally {
            root.detachAppender(lines);
        }
        assertThat(lines.list)
                .extracting(ILoggingEvent::getMessage)
                .contains("set", "refreshed")
                .doesNotContain("removed");
    }
}
