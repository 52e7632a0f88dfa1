package io.quorate.transport.clients.statistics;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.CapturedLog;
import io.quorate.auth.AuthSettings;
import io.quorate.auth.Authentication;
import org.junit.jupiter.api.Test;

final class CloseLogTest {
    private static String logged(String detail) {
        return CapturedLog.of(CloseLog.class, () -> new CloseLog().count(CloseReason.AUTH_FAILED, "10.0.0.1", detail))
                .getFirst();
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
