package io.quorate.console;

import io.quorate.auth.AuthSettings;
import io.quorate.client.Client;
import io.quorate.client.ClientSettings;
import io.quorate.client.ConnectString;
import io.quorate.transport.web.WebRequest;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/// Sessions of the console's visitors with this server: one for each user and password, and one for all anonymous
/// visitors. Idle sessions are closed.
final class VisitorSessions implements AutoCloseable {
    private static final Duration SESSION = Duration.ofSeconds(20);
    private static final Duration PATIENCE = Duration.ofSeconds(10);
    private static final long IDLE_MILLIS = TimeUnit.MINUTES.toMillis(1);
    private static final long STRANDED_MILLIS = 2_000;
    private static final int MOST = 32;

    private final Supplier<String> server;
    private final Map<String, VisitorSession> byCredentials = new HashMap<>();

    private static final class VisitorSession {
        private final Client client;
        private final long openedNanos = System.nanoTime();
        private long usedNanos = openedNanos;

        private VisitorSession(Client client) {
            this.client = client;
        }

        /// A server that has lost its quorum opens new sessions for reading, but does not continue old ones.
        private boolean isStranded() {
            return !client.state().isConnected()
                    && System.nanoTime() - openedNanos > TimeUnit.MILLISECONDS.toNanos(STRANDED_MILLIS);
        }
    }

    /// @param server the client address of this server: `host:port`
    VisitorSessions(Supplier<String> server) {
        this.server = server;
    }

    /// The visitor who has sent this request.
    Visitor visitor(WebRequest request, AuthSettings auth) throws HttpErrorException, InterruptedException {
        String credentials = Visitor.credentials(request);
        String host = ConnectString.parse(server.get()).servers().getFirst().host();
        return Visitor.of(session(credentials), auth, credentials, host);
    }

    /// The session for these credentials.
    ///
    /// @param credentials `user:password`; empty for an anonymous visitor
    synchronized Client session(String credentials) throws HttpErrorException {
        VisitorSession known = byCredentials.get(credentials);
        if (known != null && known.isStranded()) {
            // Without a connection this does not wait.
            known.client.close();
        }
        if (known == null || known.client.state().isFinal()) {
            if (known == null && byCredentials.size() >= MOST) {
                throw new HttpErrorException(503, "Too many visitors are using this console.");
            }
            known = new VisitorSession(open(credentials));
            byCredentials.put(credentials, known);
            closeWhenIdle(credentials, known);
        }
        known.usedNanos = System.nanoTime();
        return known.client;
    }

    private Client open(String credentials) {
        Client client = Client.open(
                ClientSettings.of(ConnectString.parse(server.get()))
                        .withSessionTimeout(SESSION)
                        .withRequestTimeout(PATIENCE)
                        // To see the data is what a visitor wants who finds the ensemble without a quorum.
                        .withReadOnlyAllowed(true),
                ignored -> {});
        if (!credentials.isEmpty()) {
            var unused = client.addAuth("digest", credentials.getBytes(StandardCharsets.UTF_8));
        }
        return client;
    }

    private void closeWhenIdle(String credentials, VisitorSession session) {
        Thread.ofVirtual().name("console-visit").start(() -> {
            try {
                while (!isClosed(credentials, session)) {
                    Thread.sleep(IDLE_MILLIS);
                }
            } catch (InterruptedException ignored) {
                // The server is stopping, and closes all sessions.
            }
        });
    }

    private boolean isClosed(String credentials, VisitorSession session) {
        synchronized (this) {
            boolean idle = System.nanoTime() - session.usedNanos > TimeUnit.MILLISECONDS.toNanos(IDLE_MILLIS);
            if (!idle && !session.client.state().isFinal()) {
                return false;
            }
            byCredentials.remove(credentials, session);
        }
        session.client.close();
        return true;
    }

    @Override
    public synchronized void close() {
        byCredentials.values().forEach(session -> session.client.close());
        byCredentials.clear();
    }
}
