package io.quorate.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.ConsoleAppender;
import java.io.IOException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ShippedLoggingTest {
    private static final Path IN_JAR = Path.of("src/main/resources/logback.xml");
    private static final Path IN_CONF = Path.of("../../dist/src/main/conf/logback.xml");

    private final List<LoggerContext> contexts = new ArrayList<>();
    private final LoggerContext context = newContext();
    private final ShippedLogging logging = new ShippedLogging();

    ShippedLoggingTest() {
        logging.setContext(context);
    }

    @AfterEach
    void stopScans() {
        contexts.forEach(LoggerContext::stop);
    }

    private LoggerContext newContext() {
        var created = new LoggerContext();
        created.setMDCAdapter(new LogbackMDCAdapter());
        contexts.add(created);
        return created;
    }

    private static URL url(Path file) throws IOException {
        return file.toUri().toURL();
    }

    private static Logger root(LoggerContext context) {
        return context.getLogger(Logger.ROOT_LOGGER_NAME);
    }

    private static ConsoleAppender<ILoggingEvent> console(LoggerContext context) {
        return (ConsoleAppender<ILoggingEvent>) root(context).getAppender("CONSOLE");
    }

    /// What the context does with events of all levels, with and without a server id.
    private static List<String> output(LoggerContext context, Throwable failure) {
        var lines = new ArrayList<String>();
        lines.add(root(context).getLevel() + " " + console(context).getTarget());
        for (Level level : List.of(Level.TRACE, Level.DEBUG, Level.INFO, Level.WARN, Level.ERROR)) {
            for (String time : List.of("2031-01-02T03:04:05.006Z", "2031-12-28T23:59:58.999999Z")) {
                Logger logger = context.getLogger(level == Level.WARN ? "audit" : "io.quorate.runtime.Server");
                var event = new LoggingEvent(
                        "", logger, level, "a {} ü", level == Level.ERROR ? failure : null, new Object[] {7});
                event.setInstant(Instant.parse(time));
                lines.add(console(context).getFilterChainDecision(event) + " "
                        + new String(console(context).getEncoder().encode(event), StandardCharsets.UTF_8));
            }
            context.putProperty("myid", "3");
        }
        return lines;
    }

    @Test
    void shippedFilesLogExactlyAsIfLogbackHadReadThem() throws Exception {
        var failure = new IllegalStateException("outer", new IOException("inner"));
        failure.addSuppressed(new IOException("beside"));
        for (Path file : List.of(IN_JAR, IN_CONF)) {
            LoggerContext parsed = newContext();
            var joran = new JoranConfigurator();
            joran.setContext(parsed);
            joran.doConfigure(url(file));
            LoggerContext built = newContext();

            assertThat(logging.configureIfShipped(built, url(file))).isTrue();

            assertThat(output(built, failure)).isEqualTo(output(parsed, failure));
            assertThat(built.getCopyOfScheduledFutures()).hasSameSizeAs(parsed.getCopyOfScheduledFutures());
        }
    }

    @Test
    void otherFilesAreLeftToLogback(@TempDir Path directory) throws IOException {
        Path edited = Files.writeString(
                directory.resolve("logback.xml"), Files.readString(IN_CONF).replace("\"INFO\"", "\"WARN\""));

        assertThat(logging.configureIfShipped(context, url(edited))).isFalse();
        assertThat(logging.configureIfShipped(context, url(directory.resolve("missing.xml"))))
                .isFalse();
        assertThat(root(context).iteratorForAppenders().hasNext()).isFalse();
    }

    @Test
    void anEditTakesEffectAndABrokenOneDoesNot(@TempDir Path directory) throws IOException {
        Path file = Files.copy(IN_CONF, directory.resolve("logback.xml"));
        assertThat(logging.configureIfShipped(context, url(file))).isTrue();
        Runnable scan = logging.new Scan(context, url(file), file.toFile());
        var first = console(context);

        scan.run();
        assertThat(console(context)).isSameAs(first);

        Files.setLastModifiedTime(Files.writeString(file, "<configuration><root"), FileTime.fromMillis(1000));
        scan.run();
        assertThat(root(context).getLevel()).isEqualTo(Level.INFO);
        assertThat(console(context).isStarted()).isTrue();
        assertThat(context.getCopyOfScheduledFutures()).hasSize(1);

        Files.writeString(file, Files.readString(IN_CONF).replace("\"INFO\"", "\"WARN\""));
        scan.run();
        assertThat(root(context).getLevel()).isEqualTo(Level.WARN);
        assertThat(console(context).getEncoder()).isInstanceOf(PatternLayoutEncoder.class);
        assertThat(context.getCopyOfScheduledFutures()).as("Logback's own scan").hasSize(1);
    }
}
