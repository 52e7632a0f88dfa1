package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class HostAddressesTest {
    private static final InetAddress A = InetAddress.ofLiteral("127.0.0.1");
    private static final InetAddress B = InetAddress.ofLiteral("127.0.0.2");
    private static final InetAddress V6 = InetAddress.ofLiteral("::1");

    private volatile HostAddresses.Resolver dns = _ -> new InetAddress[] {A, B, V6};
    private final HostAddresses host = new HostAddresses("zk", name -> dns.resolve(name));

    @Test
    void clientsSpreadOverTheAddressesOfThePreferredVersion() throws Exception {
        Set<InetAddress> first = new HashSet<>();
        for (int i = 0; i < 100; i++) {
            first.add(new HostAddresses("zk", dns).resolve().getFirst());
        }
        assertThat(first).containsExactlyInAnyOrder(A, B);
    }

    @Test
    void aNewAddressComesBeforeTheOneThatWasLeft() throws Exception {
        dns = _ -> new InetAddress[] {A, V6};
        host.onTried(host.resolve().getFirst());
        dns = _ -> new InetAddress[] {A, B};
        assertThat(host.resolveWithin(Long.MAX_VALUE)).containsExactly(B, A);
        host.onTried(B);
        assertThat(host.resolve()).containsExactly(A, B);
    }

    @Test
    void aSessionKeepsItsAddressesWhileDnsFailsOrHangs() throws Exception {
        var known = host.resolve();
        dns = name -> {
            throw new UnknownHostException(name);
        };
        assertThat(host.resolveWithin(Long.MAX_VALUE)).isEqualTo(known);
        assertThatIOException().isThrownBy(host::resolve);

        var answer = new CompletableFuture<InetAddress[]>();
        dns = _ -> answer.join();
        assertThat(host.resolveWithin(1)).isEqualTo(known);
        answer.complete(new InetAddress[] {A});
    }
}
