package io.quorate.transport.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.transport.clients.ConnectionThrottle.Blue;
import io.quorate.transport.clients.ConnectionThrottle.Settings;
import io.quorate.transport.clients.ConnectionThrottle.Weights;
import org.junit.jupiter.api.Test;

/// The test controls the clock and the random numbers.
final class ConnectionThrottleTest {
    private static final Blue NO_DROPS = new Blue(-1, 0.02, 0.002, 0);
    private static final Weights EQUAL = new Weights(1, 1);

    private long nowNanos;
    private double random;

    @Test
    void withoutABucketAllHandshakesAreAdmitted() {
        ConnectionThrottle throttle = throttle(new Settings(0, 1, 1, NO_DROPS, EQUAL));
        for (int i = 0; i < 1000; i++) {
            assertThat(throttle.admits(false)).isTrue();
        }
        assertThat(throttle.deficit()).isZero();
    }

    @Test
    void theBucketRefillsAtItsRateUpToItsSize() {
        ConnectionThrottle throttle = throttle(new Settings(3, 100, 2, NO_DROPS, EQUAL));
        assertThat(admitted(throttle)).isEqualTo(3);
        advanceClock(100);
        assertThat(admitted(throttle)).isEqualTo(2);
        advanceClock(99);
        assertThat(admitted(throttle)).isEqualTo(1);
        advanceClock(10_000);
        assertThat(admitted(throttle)).isEqualTo(3);
    }

    @Test
    void resumedSessionsMayCostFewerTokens() {
        ConnectionThrottle throttle = throttle(new Settings(5, 100, 1, NO_DROPS, new Weights(3, 2)));
        assertThat(throttle.admits(false)).isTrue();
        assertThat(throttle.admits(false)).isFalse();
        assertThat(throttle.admits(true)).isTrue();
        assertThat(throttle.deficit()).isEqualTo(5);
    }

    @Test
    void dropProbabilityGrowsWhenEmptyAndShrinksWhenFull() {
        Blue blue = new Blue(10, 0.5, 0.25, 0.5);
        ConnectionThrottle throttle = throttle(new Settings(1, 1000, 1, blue, EQUAL));
        random = 0.4;
        assertThat(throttle.admits(false)).isTrue();
        advanceClock(10);
        assertThat(throttle.admits(false)).isFalse();
        assertThat(throttle.dropProbability()).isEqualTo(0.5);
        advanceClock(2000);
        // The bucket is full again and the drop probability is one step lower, but still above the random
        // number.
        random = 0.2;
        assertThat(throttle.admits(false)).isFalse();
        assertThat(throttle.dropProbability()).isEqualTo(0.25);
        advanceClock(10);
        assertThat(throttle.admits(false)).isTrue();
        assertThat(throttle.dropProbability()).isZero();
    }

    private ConnectionThrottle throttle(Settings settings) {
        return new ConnectionThrottle(settings, () -> nowNanos, () -> random);
    }

    private void advanceClock(long millis) {
        nowNanos += millis * 1_000_000;
    }

    private static int admitted(ConnectionThrottle throttle) {
        int count = 0;
        while (throttle.admits(false)) {
            count++;
        }
        return count;
    }
}
