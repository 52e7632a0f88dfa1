package io.quorate.runtime.backpressure;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class ResponseMemoryLimitTest {
    private long nowNanos;
    private long unreadBytes;
    private final ResponseMemoryLimit answers = new ResponseMemoryLimit(() -> nowNanos);

    ResponseMemoryLimitTest() {
        answers.watch(() -> unreadBytes, () -> 100);
    }

    private void pass(long millis) {
        nowNanos += TimeUnit.MILLISECONDS.toNanos(millis);
    }

    @Test
    void repliesInTransitCount() {
        answers.taken(100);
        assertThat(answers.isThere()).isFalse();
        pass(101);
        assertThat(answers.isThere()).isTrue();
    }

    @Test
    void aSteadyFlowOfRepliesDoesNotAddUp() {
        for (int i = 0; i < 20; i++) {
            assertThat(answers.isThere()).isTrue();
            answers.taken(10);
            pass(50);
        }
    }

    @Test
    void largeReadsWaitWhileClientsMakeProgress() {
        for (unreadBytes = 200; unreadBytes >= 100; unreadBytes--) {
            assertThat(answers.isThere()).isFalse();
            pass(1000);
        }
        assertThat(answers.isThere()).isTrue();
    }

    @Test
    void stalledClientDelaysOthersOnlyBriefly() {
        unreadBytes = 100;
        assertThat(answers.isThere()).isFalse();
        pass(2001);
        assertThat(answers.isThere()).isTrue();
        answers.taken(1);
        assertThat(answers.isThere()).as("one at a time").isFalse();
    }
}
