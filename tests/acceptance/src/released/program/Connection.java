package program;

import io.quorate.client.Client;
import io.quorate.client.ClientSettings;
import io.quorate.client.ConnectString;
import io.quorate.client.WatchEvent;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.function.Consumer;

/// Clients that are known as `user`.
final class Connection {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private Connection() {}

    static Client open(String servers, Duration sessionTimeout, Consumer<WatchEvent> listener)
            throws InterruptedException {
        Client client = Client.open(
                ClientSettings.of(ConnectString.parse(servers))
                        .withSessionTimeout(sessionTimeout)
                        .withRequestTimeout(PATIENCE),
                listener);
        if (!client.awaitConnected(PATIENCE.toMillis()).isConnected()) {
            throw new IllegalStateException("no server answers: " + client.unanswered());
        }
        Client.await(client.addAuth("digest", "user:password".getBytes(StandardCharsets.UTF_8)));
        return client;
    }
}
