package io.quorate.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class PeerFailuresTest {
    private long nowNanos;
    private final PeerFailures failures = new PeerFailures(true, () -> nowNanos);

    @Test
    void aRejectionIsShownForAsLongAsItRepeats() {
        for (int minute = 0; minute < 3; minute++) {
            failures.add("192.0.2.1", new PeerFailure(PeerFailure.Cause.LOGIN, "wrong password"));
            failures.add("192.0.2.2", PeerFailure.NO_ANSWER);
            nowNanos += TimeUnit.MINUTES.toNanos(1);
            assertThat(failures.lastRejection().orElseThrow())
                    .hasToString("The SASL login with 192.0.2.1 fails (wrong password).");
        }

        nowNanos += TimeUnit.MINUTES.toNanos(1);

        assertThat(failures.lastRejection()).isEmpty();
        assertThat(failures.current()).isEmpty();
    }
}
