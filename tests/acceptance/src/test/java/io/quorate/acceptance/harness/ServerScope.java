package io.quorate.acceptance.harness;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.PatternLayout;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;
import java.io.FileNotFoundException;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Enumeration;
import java.util.HashSet;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;

/// Gives an embedded server its own log file and its own system properties, as a process would have. Every thread
/// that the server starts inherits the scope.
final class ServerScope implements AutoCloseable {
    private static final InheritableThreadLocal<@Nullable ServerScope> CURRENT = new InheritableThreadLocal<>();

    static {
        System.setProperties(new ScopedProperties(System.getProperties()));
        routeLogs((LoggerContext) LoggerFactory.getILoggerFactory());
    }

    private final PrintStream log;
    private final Map<String, String> properties;

    private ServerScope(PrintStream log, Map<String, String> properties) {
        this.log = log;
        this.properties = new ConcurrentHashMap<>(properties);
    }

    /// Puts the calling thread into a new scope for the rest of its life.
    static ServerScope enter(Path log, Map<String, String> properties) {
        try {
            var out = new PrintStream(new FileOutputStream(log.toFile(), true), false, StandardCharsets.UTF_8);
            var scope = new ServerScope(out, properties);
            CURRENT.set(scope);
            return scope;
        } catch (FileNotFoundException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        log.close();
    }

    /// Events of server threads go to the server's file from level INFO on, and not to the console.
    private static void routeLogs(LoggerContext context) {
        var levels = new TurboFilter() {
            @Override
            public FilterReply decide(
                    Marker marker, Logger logger, Level level, String format, Object[] arguments, Throwable cause) {
                return level.isGreaterOrEqual(Level.INFO) && CURRENT.get() != null
                        ? FilterReply.ACCEPT
                        : FilterReply.NEUTRAL;
            }
        };
        levels.start();
        context.addTurboFilter(levels);

        Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
        root.iteratorForAppenders()
                .forEachRemaining(console -> console.addFilter(new Filter<>() {
                    @Override
                    public FilterReply decide(ILoggingEvent event) {
                        return CURRENT.get() == null ? FilterReply.NEUTRAL : FilterReply.DENY;
                    }
                }));

        var layout = new PatternLayout();
        layout.setContext(context);
        layout.setPattern("%d{ISO8601} - %-5p [%t:%c{1}] - %m%n");
        layout.start();
        var files = new UnsynchronizedAppenderBase<ILoggingEvent>() {
            @Override
            protected void append(ILoggingEvent event) {
                ServerScope scope = CURRENT.get();
                if (scope != null) {
                    scope.log.print(layout.doLayout(event));
                }
            }
        };
        files.setContext(context);
        files.start();
        root.addAppender(files);
    }

    /// ZooKeeper copies most keys of `zoo.cfg` into system properties. They must reach neither the other servers nor
    /// the test's clients, and the clients' properties must not reach a server.
    private static final class ScopedProperties extends Properties {
        ScopedProperties(Properties initial) {
            putAll(initial);
        }

        @Override
        public @Nullable String getProperty(String key) {
            ServerScope scope = CURRENT.get();
            if (scope == null) {
                return super.getProperty(key);
            }
            String own = scope.properties.get(key);
            return own != null || isZooKeeperKey(key) ? own : super.getProperty(key);
        }

        @Override
        public synchronized @Nullable Object setProperty(String key, String value) {
            ServerScope scope = CURRENT.get();
            return scope != null && isZooKeeperKey(key)
                    ? scope.properties.put(key, value)
                    : super.setProperty(key, value);
        }

        @Override
        public Set<String> stringPropertyNames() {
            var names = new HashSet<>(super.stringPropertyNames());
            ServerScope scope = CURRENT.get();
            if (scope != null) {
                names.removeIf(ScopedProperties::isZooKeeperKey);
                names.addAll(scope.properties.keySet());
            }
            return names;
        }

        /// ZooKeeper finds its authentication providers with this.
        @Override
        public synchronized Enumeration<Object> keys() {
            return Collections.enumeration(new HashSet<Object>(stringPropertyNames()));
        }

        private static boolean isZooKeeperKey(String key) {
            return key.startsWith("zookeeper.") || key.startsWith("jute.");
        }
    }
}
