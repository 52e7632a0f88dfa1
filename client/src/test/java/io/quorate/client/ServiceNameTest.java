package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.harness.Eventually;
import java.net.InetAddress;
import java.util.List;
import javax.naming.Context;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The servers of an ensemble are found in DNS: in one on this machine.
class ServiceNameTest {
    private static final String NAME = "_zk._tcp.example.test";
    private static final ServerAddress ONE = new ServerAddress("one.example.test", 2181);
    private static final ServerAddress TWO = new ServerAddress("two.example.test", 2182);

    private DnsServer dns;

    @BeforeEach
    void start() throws Exception {
        dns = new DnsServer();
        System.setProperty(Context.PROVIDER_URL, dns.url());
    }

    @AfterEach
    void stop() {
        System.clearProperty(Context.PROVIDER_URL);
        dns.close();
    }

    @Test
    void aConnectStringMayNameAServiceAndAChroot() {
        dns.put(NAME, ONE, TWO, new ServerAddress(".", 2183));
        ConnectString found = ConnectString.parse("dns-srv://" + NAME + "/app/one");
        assertThat(found.servers()).containsExactlyInAnyOrder(ONE, TWO);
        assertThat(found.chroot()).isEqualTo(Chroot.of("/app/one"));
        assertThat(found.service()).isEqualTo(NAME);
    }

    @Test
    void aServiceWithoutServersIsNamed() {
        dns.put(NAME);
        assertThatThrownBy(() -> ConnectString.parse("dns-srv://" + NAME))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("DNS names no servers for dns-srv://" + NAME + ": there are no SRV records");
        assertThatThrownBy(() -> ConnectString.parse("dns-srv://unknown.example.test/app"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("DNS names no servers for dns-srv://unknown.example.test: DNS name not found");
    }

    @ParameterizedTest
    @ValueSource(strings = {"dns-srv://", "dns-srv:///app", "dns-srv://a b", "dns-srv://a:1", "dns-srv://a,b"})
    void whatIsNoDnsNameIsRefused(String text) {
        assertThatThrownBy(() -> ConnectString.parse(text)).hasMessageContaining("has no valid DNS name");
    }

    @Test
    void aClientThatConnectsAgainLooksUpTheServersAgain() {
        dns.put(NAME, ONE);
        ServiceName service = new ServiceName(NAME);
        ServerSelector servers =
                new ServerSelector(service.servers(), new ServiceRefresh(service, 0), InetAddress::getAllByName);
        assertThat(servers.next()).isEqualTo(ONE);

        dns.put(NAME, TWO);
        Eventually.holds("the new server is next", () -> servers.next().equals(TWO));
        assertThat(servers.all()).isEqualTo(List.of(TWO));

        dns.remove(NAME);
        assertThat(servers.next()).as("what was known last").isEqualTo(TWO);
    }

    @Test
    void itDoesNotAskDnsEachTime() {
        dns.put(NAME, ONE);
        ServiceName service = new ServiceName(NAME);
        ServerSelector servers = new ServerSelector(
                service.servers(), new ServiceRefresh(service, Long.MAX_VALUE), InetAddress::getAllByName);
        dns.put(NAME, TWO);
        assertThat(servers.next()).isEqualTo(ONE);
    }
}
