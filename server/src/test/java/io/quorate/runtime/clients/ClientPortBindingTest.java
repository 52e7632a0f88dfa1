package io.quorate.runtime.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.ServerId;
import io.quorate.runtime.loop.EventInbox;
import io.quorate.transport.SocketLoops;
import io.quorate.transport.clients.ClientListener;
import io.quorate.transport.clients.ListeningPort;
import io.quorate.transport.clients.TransportSettings;
import io.quorate.transport.tls.Encryption;
import io.quorate.zab.quorum.ConfigLines;
import io.quorate.zab.quorum.EnsembleConfig;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

/// Reconfigures the client ports of two servers.
final class ClientPortBindingTest {
    private static final int MAX_POLLS = 2_000;
    private static final long BETWEEN_LOOKS_NANOS = 10_000_000;

    /// Each server must release its port before the other can bind it.
    @Test
    void twoServersExchangeTheirPorts() throws Exception {
        try (SocketLoops loops = new SocketLoops(1);
                ClientListener one = listener(loops, "one");
                ClientListener two = listener(loops, "two")) {
            int first = one.start(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            int second = two.start(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            EnsembleConfig exchanged =
                    ConfigLines.parse("server.1=127.0.0.1:1:2;127.0.0.1:%d\nserver.2=127.0.0.1:3:4;127.0.0.1:%d"
                            .formatted(second, first));
            binding(1, first, one).onReconfigured(exchanged, () -> false);
            binding(2, second, two).onReconfigured(exchanged, () -> false);
            awaitAnswer(second, "one");
            awaitAnswer(first, "two");
        }
    }

    /// The second port represents the TLS port. A port that only zoo.cfg configures stays open.
    @Test
    void portRemovedFromTheServerLineIsClosed() throws Exception {
        try (SocketLoops loops = new SocketLoops(1);
                ClientListener clients = listener(loops, "both")) {
            int usual = clients.start(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            ListeningPort other = clients.port(Encryption.NONE);
            int secure = other.open(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            var binding = new ClientPortBinding(
                    new ServerId(1),
                    new RebindablePort("clients", clients.defaultPort(), "127.0.0.1:" + usual, false, _ -> {}),
                    new RebindablePort("TLS clients", other, "127.0.0.1:" + secure, true, _ -> {}));

            binding.onReconfigured(ConfigLines.parse("server.1=h:1:2"), () -> false);
            binding.onReconfigured(ConfigLines.parse("server.1=h:1:2;127.0.0.1:" + usual), () -> false);
            awaitAnswer(secure, "");
            assertThat(ask(usual)).isEqualTo("both");

            binding.onReconfigured(ConfigLines.parse("server.1=h:1:2;;127.0.0.1:" + secure), () -> false);
            awaitAnswer(secure, "both");
            awaitAnswer(usual, "");
        }
    }

    private static ClientPortBinding binding(int id, int port, ClientListener clients) {
        return new ClientPortBinding(
                new ServerId(id),
                new RebindablePort("clients", clients.defaultPort(), "127.0.0.1:" + port, false, _ -> {}),
                null);
    }

    private static ClientListener listener(SocketLoops loops, String name) {
        return new ClientListener(loops, TransportSettings.defaults(), new EventInbox(), (_, _) -> name);
    }

    private static void awaitAnswer(int port, String expected) {
        String answer = "not asked";
        for (int look = 0; look < MAX_POLLS && !answer.equals(expected); look++) {
            answer = ask(port);
            LockSupport.parkNanos(BETWEEN_LOOKS_NANOS);
        }
        assertThat(answer).as("who answers at %d", port).isEqualTo(expected);
    }

    private static String ask(int port) {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.getOutputStream().write("ruok".getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
        } catch (IOException e) {
            return "";
        }
    }
}
