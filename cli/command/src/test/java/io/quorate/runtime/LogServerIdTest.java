package io.quorate.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.PatternLayout;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class LogServerIdTest {
    /// Operators change levels in the file while the server runs; Logback then forgets everything and reads it again.
    @Test
    void aServerKeepsItsNameWhenTheLogIsConfiguredAnew() {
        LoggerContext context = new LoggerContext();
        new LogServerId("").enter(context);
        new LogServerId("3").enter(context);

        context.reset();

        assertThat(context.getProperty("myid")).isEqualTo("3");
        assertThat(context.getCopyOfListenerList()).hasSize(1);
    }

    @Test
    void thePatternOfZooKeeperShowsTheIdOnEveryThread() {
        LoggerContext context = new LoggerContext();
        LogbackMDCAdapter mdc = new LogbackMDCAdapter();
        context.setMDCAdapter(mdc);
        new LogServerId("").enter(context);
        new LogServerId("3").enter(context);
        context.reset();
        PatternLayout layout = new PatternLayout();
        layout.setContext(context);
        layout.setPattern("[myid:%X{myid}] %X{other} %m");
        layout.start();

        CompletableFuture<String> line = CompletableFuture.supplyAsync(
                () -> {
                    mdc.put("other", "kept");
                    return layout.doLayout(new LoggingEvent("", context.getLogger("a"), Level.INFO, "hi", null, null));
                },
                Thread::startVirtualThread);

        assertThat(line.join()).isEqualTo("[myid:3] kept hi");
    }
}
