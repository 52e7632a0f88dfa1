package io.quorate.transport.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.OpCode;
import io.quorate.transport.TestLimits;
import io.quorate.transport.accounts.ClientAccount;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// The limit on requests in flight depends on the memory that they and their replies use.
class RequestThrottleTest {
    private static final long OUTPUT_BYTES = 64 << 20;

    private final TransportSettings settings = TestLimits.of(new TransportSettings.Memory(OUTPUT_BYTES, OUTPUT_BYTES));
    private final AtomicInteger inFlight = new AtomicInteger();

    @Test
    void smallRequestsAreLimitedOnlyByCount() {
        assertLimit(requestThrottle(settings, 200), TransportSettings.DEFAULT_OUTSTANDING, 1);
    }

    @Test
    void largeRepliesLowerTheLimit() {
        assertLimit(requestThrottle(settings, 16 << 10), 2000, 200);
    }

    @Test
    void aThousandMayAlwaysBeInFlight() {
        assertLimit(requestThrottle(settings, 1 << 20), 1000, 1);
    }

    /// No reply has shown yet how large these requests are.
    @Test
    void aBurstOfRequestsBelowTheLargeSizeIsBoundedInBytes() {
        RequestThrottle requestThrottle = requestThrottle(settings, 200);
        ConnectionLimits connection = new ConnectionLimits(requestThrottle);
        int requests = 0;
        while (!requestThrottle.isBusy()) {
            connection.begin(60_000, OpCode.SET_DATA);
            inFlight.incrementAndGet();
            requests++;
        }
        assertThat(requests * 60_000L).isLessThan(OUTPUT_BYTES);

        connection.release(60_000);
        assertThat(requestThrottle.isBusy()).isFalse();
    }

    @Test
    void largeCredentialsCountForEachRequestInFlight() {
        RequestThrottle requestThrottle = requestThrottle(settings, 200);
        ConnectionLimits connection = new ConnectionLimits(requestThrottle);
        connection.begin(60_000, OpCode.AUTH);
        connection.onReply(60_000, 20);
        for (int i = 0; i < 1000; i++) {
            connection.begin(50, OpCode.SET_DATA);
        }

        assertThat(requestThrottle.isBusy()).isTrue();
        connection.release();
        assertThat(requestThrottle.isBusy()).isFalse();
    }

    @Test
    void aClientThatFillsTheLimitDoesNotStopThePipelineOfAnother() {
        RequestThrottle requestThrottle = requestThrottle(TestLimits.of("globalOutstandingLimit=100"), 200);
        ClientAccount noisy = new ClientAccount("noisy");
        noisy.addInFlight(100);
        inFlight.set(110);

        assertThat(requestThrottle.isBusyFor(noisy, 2)).isTrue();
        assertThat(requestThrottle.isBusyFor(new ClientAccount("quiet"), 10)).isFalse();
        inFlight.set(126);
        assertThat(requestThrottle.isBusyFor(new ClientAccount("quiet"), 10)).isTrue();
    }

    @Test
    void aLowerConfiguredLimitApplies() {
        assertLimit(requestThrottle(TestLimits.of("globalOutstandingLimit=10"), 200), 10, 1);
    }

    @Test
    void aTurnThatCouldReachALimitIsNearIt() {
        RequestThrottle requestThrottle = requestThrottle(TestLimits.of("globalOutstandingLimit=100"), 200);
        inFlight.set(90);

        assertThat(requestThrottle.isNearLimit(10)).isFalse();
        assertThat(requestThrottle.isNearLimit(11)).isTrue();
        assertThat(requestThrottle(TestLimits.of("request_throttle_max_requests=10000"), 200)
                        .isNearLimit(1))
                .isTrue();
    }

    /// Before the first reply, 32 requests fill the window for replies.
    @Test
    void aConnectionPausesAtItsLimitAndResumesAtHalfOfIt() {
        for (int limit : List.of(1, 5, 32)) {
            var configured = TestLimits.perConnection(limit == 32 ? 1000 : limit);
            ConnectionLimits connection = new ConnectionLimits(requestThrottle(configured, 200));

            assertThat(IntStream.of(limit - 1, limit, limit / 2 + 1, limit / 2)
                            .mapToObj(count -> connection.allowsMore(count, new ClientAccount("a"))))
                    .containsExactly(true, false, false, true);
        }
    }

    private RequestThrottle requestThrottle(TransportSettings limits, long averageBytes) {
        RequestThrottle requestThrottle = new RequestThrottle(limits, inFlight);
        for (int i = 0; i < 2000; i++) {
            requestThrottle.recordExchanges(1, averageBytes);
        }
        return requestThrottle;
    }

    /// Asserts that `allowed` requests may be in flight, and that `excess` more make the server busy.
    private void assertLimit(RequestThrottle requestThrottle, int allowed, int excess) {
        inFlight.set(allowed);
        assertThat(requestThrottle.isBusy()).isFalse();
        inFlight.addAndGet(excess);
        assertThat(requestThrottle.isBusy()).isTrue();
    }
}
