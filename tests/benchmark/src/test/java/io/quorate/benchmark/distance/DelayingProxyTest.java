package io.quorate.benchmark.distance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class DelayingProxyTest {
    private static final InetAddress TARGET = InetAddress.ofLiteral("127.0.0.1");
    private static final InetAddress PROXY = InetAddress.ofLiteral("127.0.0.2");

    private static ServerSocket listen() throws IOException {
        return new ServerSocket(0, 1, TARGET);
    }

    /// Of the same port at another address, which is as free as this one.
    private static DelayingProxy.Door doorOf(ServerSocket server) {
        return new DelayingProxy.Door(
                new InetSocketAddress(PROXY, server.getLocalPort()),
                new InetSocketAddress(TARGET, server.getLocalPort()));
    }

    /// A port opens at the proxy soon after it has opened at the target.
    private static Socket connect(InetSocketAddress address) throws InterruptedException {
        while (true) {
            try {
                return new Socket(address.getAddress(), address.getPort());
            } catch (IOException e) {
                Thread.sleep(1);
            }
        }
    }

    @Test
    void allBytesArriveInOrderBothWaysAndAreCounted() throws Exception {
        byte[] said = new byte[3 << 20];
        new Random(1).nextBytes(said);
        ServerSocket server = listen();
        DelayingProxy.Door door = doorOf(server);
        try (server;
                var threads = Executors.newVirtualThreadPerTaskExecutor();
                var _ = DelayingProxy.start(new Distance(2, 2_000), List.of(door));
                Socket client = connect(door.address());
                Socket accepted = server.accept()) {
            var echo = threads.submit(() -> accepted.getInputStream().transferTo(accepted.getOutputStream()));
            var written = threads.submit(() -> {
                client.getOutputStream().write(said);
                client.shutdownOutput();
                return true;
            });
            assertThat(client.getInputStream().readNBytes(said.length)).isEqualTo(said);
            assertThat(written.get()).isTrue();
            assertThat(echo.get()).isEqualTo(said.length);
            accepted.shutdownOutput();
            assertThat(client.getInputStream().read()).as("the end").isEqualTo(-1);
            assertThat(door.traffic().toTarget()).isEqualTo(said.length);
            assertThat(door.traffic().toDialler()).isEqualTo(said.length);
        }
    }

    /// As a server that dies without a word: what it had not read makes the system reset the connection.
    @Test
    void theEndOfOneSideReachesTheOther() throws Exception {
        try (ServerSocket server = listen();
                var _ = DelayingProxy.start(new Distance(2, 0), List.of(doorOf(server)));
                Socket client = connect(doorOf(server).address())) {
            Socket accepted = server.accept();
            accepted.setSoLinger(true, 0);
            accepted.close();
            assertThat(client.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void aPortWhereNobodyListensRefuses() throws Exception {
        ServerSocket server = listen();
        InetSocketAddress address = doorOf(server).address();
        try (var _ = DelayingProxy.start(new Distance(2, 0), List.of(doorOf(server)))) {
            connect(address).close();
            server.close();
            boolean refused = false;
            while (!refused) {
                try (var _ = new Socket(address.getAddress(), address.getPort())) {
                    Thread.sleep(1);
                } catch (IOException e) {
                    refused = true;
                }
            }
            assertThat(refused).isTrue();
        }
    }
}
