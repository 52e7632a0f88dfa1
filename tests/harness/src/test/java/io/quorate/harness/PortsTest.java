package io.quorate.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;

final class PortsTest {
    @Test
    void skipsAPortThatIsInUse() throws Exception {
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            int port = socket.getLocalPort();
            assertThatThrownBy(() -> Ports.reserve(port, port))
                    .isInstanceOf(IOException.class)
                    .hasMessage("found no free port from " + port + " to " + port);
        }
    }

    @Test
    void reservesAPortOnlyOnceUntilItIsReleased() throws Exception {
        int port = Ports.reserve();
        assertThatThrownBy(() -> Ports.reserve(port, port)).isInstanceOf(IOException.class);
        Ports.release(port);
        assertThat(Ports.reserve(port, port)).isEqualTo(port);
    }
}
