package io.quorate.runtime.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Loopback;
import io.quorate.harness.Eventually;
import io.quorate.model.ServerId;
import io.quorate.runtime.configuration.SelfManagement;
import io.quorate.runtime.loop.EventInbox;
import io.quorate.transport.SocketLoops;
import io.quorate.transport.TestLimits;
import io.quorate.transport.clients.ClientListener;
import io.quorate.transport.clients.ListeningPort;
import io.quorate.transport.tls.Encryption;
import io.quorate.zab.quorum.ConfigLines;
import io.quorate.zab.quorum.EnsembleConfig;
import org.junit.jupiter.api.Test;

/// Reconfigures the client ports of two servers.
final class ClientPortBindingTest {
    /// Each server must release its port before the other can bind it.
    @Test
    void twoServersExchangeTheirPorts() throws Exception {
        try (SocketLoops loops = new SocketLoops(1);
                ClientListener one = listener(loops, "one");
                ClientListener two = listener(loops, "two")) {
            int first = one.defaultPort().open(Loopback.vacant());
            int second = two.defaultPort().open(Loopback.vacant());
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
            int usual = clients.defaultPort().open(Loopback.vacant());
            ListeningPort other = clients.port(Encryption.NONE);
            int secure = other.open(Loopback.vacant());
            var binding = new ClientPortBinding(
                    new ServerId(1),
                    SelfManagement.NONE,
                    new RebindablePort("clients", clients.defaultPort(), "127.0.0.1:" + usual, false, _ -> {}),
                    new RebindablePort("TLS clients", other, "127.0.0.1:" + secure, true, _ -> {}));

            binding.onReconfigured(ConfigLines.parse("server.1=h:1:2"), () -> false);
            binding.onReconfigured(ConfigLines.parse("server.1=h:1:2;127.0.0.1:" + usual), () -> false);
            awaitClosed(secure);
            assertThat(Loopback.exchange(usual, "ruok")).isEqualTo("both");

            binding.onReconfigured(ConfigLines.parse("server.1=h:1:2;;127.0.0.1:" + secure), () -> false);
            awaitAnswer(secure, "both");
            awaitClosed(usual);
        }
    }

    private static ClientPortBinding binding(int id, int port, ClientListener clients) {
        return new ClientPortBinding(
                new ServerId(id),
                SelfManagement.NONE,
                new RebindablePort("clients", clients.defaultPort(), "127.0.0.1:" + port, false, _ -> {}),
                null);
    }

    private static ClientListener listener(SocketLoops loops, String name) {
        return new ClientListener(loops, TestLimits.of(), Encryption.NONE, new EventInbox(() -> false), (_, _) -> name);
    }

    private static void awaitAnswer(int port, String expected) {
        Eventually.passes(
                "the reply at " + port,
                () -> assertThat(Loopback.exchange(port, "ruok")).isEqualTo(expected));
    }

    private static void awaitClosed(int port) {
        Eventually.holds("port " + port + " is closed", () -> !Loopback.accepts(port));
    }
}
