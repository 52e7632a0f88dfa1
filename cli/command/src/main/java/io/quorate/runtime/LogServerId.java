package io.quorate.runtime;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.LoggerContextListener;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.MDCAdapter;

/// Sets the server's id for every line of the log, from all threads, also after Logback has reloaded its
/// configuration. A pattern finds it as `%property{myid}`, and as ZooKeeper's `%X{myid}`.
final class LogServerId implements LoggerContextListener {
    private static final String KEY = "myid";

    private final String self;

    /// Adds the id to the diagnostic context of every thread. `MDC.put` would reach the calling thread only.
    @SuppressWarnings("unchecked") // the superclass returns a raw Map
    private static final class SharedMdc extends LogbackMDCAdapter {
        private final LoggerContext context;
        private final MDCAdapter perThread;

        SharedMdc(LoggerContext context) {
            this.context = context;
            this.perThread = context.getMDCAdapter();
        }

        /// Logback calls this for each line that it writes.
        @Override
        public Map<String, String> getPropertyMap() {
            Map<String, String> all = new HashMap<>();
            all.put(KEY, Objects.requireNonNullElse(context.getProperty(KEY), ""));
            all.putAll(Objects.requireNonNullElse(perThread.getCopyOfContextMap(), Map.of()));
            return all;
        }
    }

    LogServerId(String self) {
        this.self = self;
    }

    static void set(String self) {
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context) {
            new LogServerId(self).enter(context);
        }
    }

    void enter(LoggerContext context) {
        for (LoggerContextListener listener : context.getCopyOfListenerList()) {
            if (listener instanceof LogServerId) {
                context.removeListener(listener);
            }
        }
        context.addListener(this);
        onReset(context);
        if (!(context.getMDCAdapter() instanceof SharedMdc)) {
            context.setMDCAdapter(new SharedMdc(context));
        }
    }

    @Override
    public void onReset(LoggerContext context) {
        context.putProperty(KEY, self);
    }

    @Override
    public boolean isResetResistant() {
        return true;
    }

    @Override
    public void onStart(LoggerContext context) {
        // The property is set already.
    }

    @Override
    public void onStop(LoggerContext context) {
        // Nothing is logged any more.
    }

    @Override
    public void onLevelChange(Logger logger, Level level) {
        // The id stays the same.
    }
}
