package io.quorate.runtime.backpressure;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class UnreadAnswersTest {
    private long nowNanos;
    private long unreadBytes;
    private final UnreadAnswers answers = new UnreadAnswers(100, () -> nowNanos);

    UnreadAnswersTest() {
        answers.are(() -> unreadBytes);
    }

    private void pass(long millis) {
        nowNanos += TimeUnit.MILLISECONDS.toNanos(millis);
    }

    @Test
    void whatIsOnItsWayToAConnectionTakesRoom() {
        answers.taken(100);
        assertThat(answers.isThere()).isFalse();
        pass(101);
        assertThat(answers.isThere()).isTrue();
    }

    @Test
    void whoeverWantsMoreWaitsAsLongAsOthersRead() {
        for (unreadBytes = 200; unreadBytes >= 100; unreadBytes--) {
            assertThat(answers.isThere()).isFalse();
            pass(1000);
        }
        assertThat(answers.isThere()).isTrue();
    }

    @Test
    void aClientThatNeverReadsHoldsUpNobodyForLong() {
        unreadBytes = 100;
        assertThat(answers.isThere()).isFalse();
        pass(2001);
        assertThat(answers.isThere()).isTrue();
        answers.taken(1);
        assertThat(answers.isThere()).as("one at a time").isFalse();
    }
}
