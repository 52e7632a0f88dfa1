package io.quorate.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class LimitedLogTest {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    private final List<Object> reported = new ArrayList<>();
    private final LimitedLog log =
            new LimitedLog((_, arguments) -> reported.add(arguments[0]), "{} more", 2, Duration.ofSeconds(1));

    @Test
    void limitsLinesAndReportsTheSuppressedCount() {
        assertThat(log.allows(5)).isTrue();
        assertThat(log.allows(6)).isTrue();
        assertThat(log.allows(7)).isFalse();
        assertThat(log.allows(8)).isFalse();
        assertThat(reported).isEmpty();

        assertThat(log.allows(5 + SECOND)).isTrue();
        assertThat(reported).containsExactly(2L);
    }

    @Test
    void reportsNothingIfNoLineWasSuppressed() {
        assertThat(log.allows(0)).isTrue();
        assertThat(log.allows(3 * SECOND)).isTrue();
        assertThat(reported).isEmpty();
    }
}
