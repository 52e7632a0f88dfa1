package io.quorate.runtime.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class CommandRateLimitTest {
    @Test
    void onePassesInEachInterval() {
        CommandRateLimit turns = new CommandRateLimit(Duration.ofNanos(10));
        assertThat(turns.tryAcquire(-5)).isTrue();
        assertThat(turns.tryAcquire(4)).isFalse();
        assertThat(turns.tryAcquire(5)).isTrue();
        assertThat(turns.tryAcquire(6)).isFalse();
    }

    @Test
    void withoutAnIntervalAllPass() {
        CommandRateLimit turns = new CommandRateLimit(Duration.ZERO);
        assertThat(turns.tryAcquire(1)).isTrue();
        assertThat(turns.tryAcquire(1)).isTrue();
    }
}
