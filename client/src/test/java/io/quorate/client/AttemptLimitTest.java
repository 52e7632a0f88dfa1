package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class AttemptLimitTest {
    private static final long TIMEOUT = 30_000_000_000L;

    private final AttemptLimit limit = new AttemptLimit();

    private long timeOut(int addresses) {
        long nanos = limit.forReconnect(TIMEOUT, addresses);
        limit.onTimeout(nanos);
        return nanos;
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 5, 9})
    void everyAddressIsTriedBeforeALeaseEnds(int addresses) {
        long waited = 0;
        for (int i = 1; i < Math.max(4, addresses); i++) {
            waited += timeOut(addresses);
        }
        assertThat(waited).isLessThan(TIMEOUT / 3);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 5, 9})
    void slowServersAreReachedBeforeTheSessionExpires(int addresses) {
        long handshake = TIMEOUT / 4;
        long waited = 0;
        while (limit.forReconnect(TIMEOUT, addresses) < handshake) {
            waited += timeOut(addresses);
        }
        assertThat(waited + handshake).isLessThan(TIMEOUT);
    }

    @Test
    void aSlowNetworkGetsItsTimeAtOnce() {
        limit.onSuccess(TIMEOUT / 10);
        assertThat(limit.forReconnect(TIMEOUT, 3)).isGreaterThan(TIMEOUT / 10);
    }
}
