package io.quorate.transport.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.OpCode;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/// The limit on requests in flight depends on the memory that they and their replies use.
class RequestThrottleTest {
    private static final long OUTPUT_BYTES = 64 << 20;

    private final TransportSettings settings =
            TransportSettings.defaults().with(new TransportSettings.Memory(OUTPUT_BYTES, OUTPUT_BYTES, OUTPUT_BYTES));
    private final AtomicInteger inFlight = new AtomicInteger();

    @Test
    void smallRequestsAreLimitedOnlyByCount() {
        RequestThrottle requestThrottle = requestThrottle(settings, 200);
        addInFlight(TransportSettings.DEFAULT_OUTSTANDING);
        assertThat(requestThrottle.isBusy()).isFalse();
        addInFlight(1);
        assertThat(requestThrottle.isBusy()).isTrue();
    }

    @Test
    void largeRepliesLowerTheLimit() {
        RequestThrottle requestThrottle = requestThrottle(settings, 16 << 10);
        addInFlight(2000);
        assertThat(requestThrottle.isBusy()).isFalse();
        addInFlight(200);
        assertThat(requestThrottle.isBusy()).isTrue();
    }

    @Test
    void aThousandMayAlwaysBeInFlight() {
        RequestThrottle requestThrottle = requestThrottle(settings, 1 << 20);
        addInFlight(1000);
        assertThat(requestThrottle.isBusy()).isFalse();
        addInFlight(1);
        assertThat(requestThrottle.isBusy()).isTrue();
    }

    /// No reply has shown yet how large these requests are.
    @Test
    void aBurstOfRequestsBelowTheLargeSizeIsBoundedInBytes() {
        RequestThrottle requestThrottle = requestThrottle(settings, 200);
        ConnectionLimits connection = new ConnectionLimits(requestThrottle);
        int requests = 0;
        while (!requestThrottle.isBusy()) {
            connection.begin(60_000, OpCode.SET_DATA);
            addInFlight(1);
            requests++;
        }
        assertThat(requests * 60_000L).isLessThan(OUTPUT_BYTES);

        connection.release(60_000);
        assertThat(requestThrottle.isBusy()).isFalse();
    }

    @Test
    void aLowerConfiguredLimitApplies() {
        RequestThrottle requestThrottle = requestThrottle(settings.withOutstandingLimits(1000, 10), 200);
        addInFlight(10);
        assertThat(requestThrottle.isBusy()).isFalse();
        addInFlight(1);
        assertThat(requestThrottle.isBusy()).isTrue();
    }

    private RequestThrottle requestThrottle(TransportSettings limits, long averageBytes) {
        RequestThrottle requestThrottle = new RequestThrottle(limits, inFlight);
        for (int i = 0; i < 2000; i++) {
            requestThrottle.recordExchange(averageBytes);
        }
        return requestThrottle;
    }

    private void addInFlight(int requests) {
        inFlight.addAndGet(requests);
    }
}
