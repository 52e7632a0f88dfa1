package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import org.junit.jupiter.api.Test;

final class SaslTest {
    @Test
    void aHostWithoutAPtrRecordKeepsItsGivenName() {
        InetAddress address = InetAddress.ofLiteral("127.0.0.2");

        assertThat(Sasl.canonicalOrGiven("127.0.0.2", address, "zk")).isEqualTo("zk");
        assertThat(Sasl.canonicalOrGiven("host.example", address, "zk")).isEqualTo("host.example");
    }
}
