package io.quorate.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.harness.TcpProxy.Direction;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class TcpProxyTest {
    private static final InetAddress HOST = InetAddress.getLoopbackAddress();

    @AutoClose
    private final ServerSocket server = new ServerSocket(Ports.reserve(), 10, HOST);

    @AutoClose
    private final ProxyLoop loop = ProxyLoop.start();

    private final TcpProxy proxy = TcpProxy.mirroring(
            loop, new InetSocketAddress(HOST, Ports.reserve()), new InetSocketAddress(HOST, server.getLocalPort()));

    TcpProxyTest() throws IOException {
        proxy.delay(Duration.ofMillis(1));
    }

    private Socket connect() {
        return Eventually.yields("the proxy listens", () -> Optional.of(new Socket(HOST, proxy.port())));
    }

    @Test
    void allBytesArriveInOrderBothWaysAndAreCounted() throws Exception {
        byte[] sent = new byte[3 << 20];
        new Random(1).nextBytes(sent);
        proxy.throttle(250_000_000);
        try (var threads = Executors.newVirtualThreadPerTaskExecutor();
                Socket client = connect();
                Socket accepted = server.accept()) {
            var echo = threads.submit(() -> accepted.getInputStream().transferTo(accepted.getOutputStream()));
            var written = threads.submit(() -> {
                client.getOutputStream().write(sent);
                client.shutdownOutput();
                return true;
            });
            assertThat(client.getInputStream().readNBytes(sent.length)).isEqualTo(sent);
            assertThat(written.get()).isTrue();
            assertThat(echo.get()).isEqualTo(sent.length);
            accepted.shutdownOutput();
            assertThat(client.getInputStream().read()).as("the end").isEqualTo(-1);
            assertThat(proxy.bytes(Direction.TO_TARGET)).isEqualTo(sent.length);
            assertThat(proxy.bytes(Direction.TO_CLIENT)).isEqualTo(sent.length);
        }
    }

    @Test
    void aResetByTheTargetClosesTheClientsConnection() throws Exception {
        try (Socket client = connect()) {
            Socket accepted = server.accept();
            accepted.setSoLinger(true, 0);
            accepted.close();
            assertThat(client.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void aMirroringProxyRefusesConnectionsWhenItsTargetDoes() throws Exception {
        connect().close();
        server.close();
        Eventually.passes(
                "the proxy refuses",
                () -> assertThatThrownBy(() -> new Socket(HOST, proxy.port()).close())
                        .isInstanceOf(IOException.class));
    }

    @Test
    void aStalledDirectionDeliversOnlyAfterHealing() throws Exception {
        try (Socket client = connect();
                Socket accepted = server.accept()) {
            proxy.stall(Direction.TO_TARGET);
            client.getOutputStream().write(1);
            accepted.getOutputStream().write(2);
            assertThat(client.getInputStream().read()).isEqualTo(2);
            assertThat(accepted.getInputStream().available()).isZero();
            proxy.heal();
            assertThat(accepted.getInputStream().read()).isEqualTo(1);
        }
    }

    @Test
    void aResetComesInTheMiddleOfTheNextMessage() throws Exception {
        try (Socket client = connect();
                Socket accepted = server.accept()) {
            proxy.resetMidMessage();
            client.getOutputStream().write(new byte[] {1, 2, 3, 4});
            assertThat(accepted.getInputStream().readNBytes(2)).containsExactly(1, 2);
            assertThatThrownBy(() -> accepted.getInputStream().read()).isInstanceOf(SocketException.class);
        }
    }
}
