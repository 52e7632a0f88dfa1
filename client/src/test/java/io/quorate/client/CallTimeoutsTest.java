package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

final class CallTimeoutsTest {
    /// In the second round, the timer has ended and must be set again.
    @Test
    void aCallTimesOutAlthoughTheTimerWasSetForAnEarlierOne() throws InterruptedException {
        CallTimeouts timeouts = new CallTimeouts(30);
        for (int round = 0; round < 2; round++) {
            timeouts.add(CompletableFuture.completedFuture("answered"));
            timeouts.forgetDone();
            Thread.sleep(5);
            var unanswered = new CompletableFuture<String>();
            timeouts.add(unanswered);
            timeouts.forgetDone();

            assertThat(unanswered)
                    .failsWithin(Duration.ofSeconds(30))
                    .withThrowableThat()
                    .withCauseInstanceOf(TimeoutException.class);
        }
    }
}
