package io.quorate;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.LoggerFactory;

/// Collects the log lines of one class or package, from all threads, until it is closed.
public final class CapturedLog implements AutoCloseable {
    private final Logger logger;
    private final ListAppender<ILoggingEvent> appender = new ListAppender<>();

    public CapturedLog(String name) {
        logger = (Logger) LoggerFactory.getLogger(name);
        appender.list = new CopyOnWriteArrayList<>();
        appender.start();
        logger.addAppender(appender);
        logger.setLevel(Level.INFO);
    }

    /// Returns the lines that `source` logs while `work` runs.
    public static List<String> of(Class<?> source, Runnable work) {
        try (CapturedLog log = new CapturedLog(source.getName())) {
            work.run();
            return log.lines();
        }
    }

    /// Each as `[LEVEL] message`.
    public List<String> lines() {
        return appender.list.stream().map(Object::toString).toList();
    }

    @Override
    public void close() {
        logger.setLevel(null);
        logger.detachAppender(appender);
    }
}
