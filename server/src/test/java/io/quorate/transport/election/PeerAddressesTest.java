package io.quorate.transport.election;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A peer behind NAT: its hello has a private address, and the configuration a public one.
final class PeerAddressesTest {
    private static final List<InetSocketAddress> PRIVATE = List.of(InetSocketAddress.createUnresolved("private", 3888));
    private static final List<InetSocketAddress> PUBLIC = List.of(InetSocketAddress.createUnresolved("public", 3888));

    private final PeerAddresses addresses = new PeerAddresses();

    @BeforeEach
    void dialTheAddressOfTheHello() {
        boolean _ = addresses.configure(PUBLIC, Set.copyOf(PUBLIC));
        addresses.onHello(PRIVATE);
        assertThat(addresses.next()).isEqualTo(PRIVATE);
    }

    @Test
    void aRepeatedHelloLeavesTheConfiguredAddressItsTurn() {
        addresses.onHello(PRIVATE);

        assertThat(addresses.next()).isEqualTo(PUBLIC);
    }

    @Test
    void theAddressThatHasWorkedComesFirstUntilTheHelloChanges() {
        assertThat(addresses.next()).isEqualTo(PUBLIC);
        addresses.onAnswer();
        addresses.onHello(PRIVATE);
        assertThat(addresses.next()).isEqualTo(PUBLIC);
        addresses.onAnswer();

        List<InetSocketAddress> moved = List.of(InetSocketAddress.createUnresolved("moved", 3888));
        addresses.onHello(moved);
        assertThat(addresses.next()).isEqualTo(moved);
    }
}
