package io.quorate.transport.clients.statistics;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.quorate.auth.AuthSettings;
import io.quorate.auth.Authentication;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

final class CloseLogTest {
    private static String logged(String detail) {
        Logger logger = (Logger) LoggerFactory.getLogger(CloseLog.class);
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        logger.addAppender(lines);
        logger.setLevel(Level.INFO);
        try {
            new CloseLog().count(CloseReason.AUTH_FAILED, "10.0.0.1", detail);
        } finally {
            logger.setLevel(null);
            logger.detachAppender(lines);
        }
        return lines.list.getFirst().getFormattedMessage();
    }

    @Test
    void clientInputStaysOnOneLine() {
        Authentication answer =
                AuthSettings.DEFAULT.authenticate("none\n2026-12-22 - INFO - all is well", new byte[0], "10.0.0.1");

        assertThat(logged(((Authentication.Refused) answer).why()))
                .endsWith(": The authentication scheme \"none\\u000a2026-12-22 - INFO - all is well\" is not known.");
    }

    @Test
    void longTextsAreCut() {
        assertThat(logged("x".repeat(100_000))).hasSizeLessThan(1000).endsWith("xxx...");
    }
}
