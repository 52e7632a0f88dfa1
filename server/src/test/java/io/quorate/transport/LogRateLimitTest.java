package io.quorate.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class LogRateLimitTest {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    private final LogRateLimit limit = new LogRateLimit(2, Duration.ofSeconds(1));
    private final List<Long> reported = new ArrayList<>();

    @Test
    void limitsLinesAndReportsTheSuppressedCount() {
        assertThat(allows(5)).isTrue();
        assertThat(allows(6)).isTrue();
        assertThat(allows(7)).isFalse();
        assertThat(allows(8)).isFalse();
        assertThat(reported).isEmpty();

        assertThat(allows(5 + SECOND)).isTrue();
        assertThat(reported).containsExactly(2L);
    }

    @Test
    void reportsNothingIfNoLineWasSuppressed() {
        assertThat(allows(0)).isTrue();
        assertThat(allows(3 * SECOND)).isTrue();
        assertThat(reported).isEmpty();
    }

    private boolean allows(long nanos) {
        return limit.allows(nanos, reported::add);
    }
}
