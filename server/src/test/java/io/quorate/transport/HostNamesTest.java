package io.quorate.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.harness.Eventually;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class HostNamesTest {
    private final AtomicInteger lookups = new AtomicInteger();

    /// The last byte of the address; 0 if the name is unknown.
    private volatile CompletableFuture<Integer> reply = CompletableFuture.completedFuture(1);

    private final HostNames names = new HostNames(host -> {
        lookups.incrementAndGet();
        int last = reply.join();
        if (last == 0) {
            throw new UnknownHostException(host);
        }
        return InetAddress.getByAddress(host, new byte[] {127, 0, 0, (byte) last});
    });

    private String addressOf(String host) {
        return names.lookUp(host).join().getHostAddress();
    }

    @Test
    void theLastAddressOutlastsDns() {
        assertThat(addressOf("zk1")).isEqualTo("127.0.0.1");
        reply = CompletableFuture.completedFuture(0);

        assertThat(addressOf("zk1")).isEqualTo("127.0.0.1");
        assertThatThrownBy(() -> names.lookUpCurrent("zk1").join()).hasCauseInstanceOf(UnknownHostException.class);
        assertThatThrownBy(() -> addressOf("zk2")).hasCauseInstanceOf(UnknownHostException.class);
    }

    @Test
    void aSlowLookupRunsOnceAndItsResultIsUsedLater() {
        assertThat(addressOf("zk1")).isEqualTo("127.0.0.1");
        CompletableFuture<Integer> slow = new CompletableFuture<>();
        reply = slow;

        assertThat(addressOf("zk1")).isEqualTo("127.0.0.1");
        assertThat(addressOf("zk1")).isEqualTo("127.0.0.1");
        assertThat(lookups).hasValueLessThanOrEqualTo(2);

        slow.complete(2);
        Eventually.holds("the name has moved", () -> addressOf("zk1").equals("127.0.0.2"));
    }

    @Test
    void anAddressNeedsNoLookup() {
        assertThat(addressOf("127.0.0.9")).isEqualTo("127.0.0.9");
        assertThat(lookups).hasValue(0);
    }
}
