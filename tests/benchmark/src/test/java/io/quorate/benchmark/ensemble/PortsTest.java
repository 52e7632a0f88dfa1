package io.quorate.benchmark.ensemble;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;

final class PortsTest {
    @Test
    void givesNoPortThatSomebodyListensOn() throws Exception {
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            int port = socket.getLocalPort();
            assertThatThrownBy(() -> new Ports(port, port).free(1))
                    .isInstanceOf(IOException.class)
                    .hasMessage("found 0 free ports from " + port + " to " + port + "; expected 1");
        }
    }

    @Test
    void givesNoPortTwice() throws Exception {
        var ports = new Ports(20_000, 29_999);
        assertThat(ports.free(100)).doesNotContainAnyElementsOf(ports.free(100));
    }
}
