package io.quorate.client;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// An immutable snapshot of a {@link Coordinator}'s connection, for health checks and metrics. The
/// counters begin at the start of the coordinator.
public final class ConnectionStatus {
    private final ConnectionState state;
    private final boolean silent;
    private final @Nullable ServerAddress server;
    private final @Nullable RequestException lastFailure;
    private final long disconnects;
    private final long expiredSessions;
    private final long failures;

    ConnectionStatus(
            ConnectionState state,
            boolean silent,
            @Nullable ServerAddress server,
            @Nullable RequestException lastFailure,
            long disconnects,
            long expiredSessions,
            long failures) {
        this.state = state;
        this.silent = silent;
        this.server = server;
        this.lastFailure = lastFailure;
        this.disconnects = disconnects;
        this.expiredSessions = expiredSessions;
        this.failures = failures;
    }

    /// `CONNECTING`, `CONNECTED`, `AUTH_FAILED` or `CLOSED`. Only `CLOSED` is final: a coordinator
    /// replaces an expired session, and after `AUTH_FAILED` it retries until a server accepts it.
    public ConnectionState state() {
        return state;
    }

    /// Whether the state is `CONNECTED`, and the server has not been silent for a sixth of the
    /// session timeout.
    public boolean isConnected() {
        return state.isConnected() && !silent;
    }

    /// Empty unless the state is `CONNECTED`.
    public Optional<ServerAddress> server() {
        return Optional.ofNullable(server);
    }

    /// The last of the {@link #failures}, also after recovery. An error of the network, TLS or SASL
    /// is its cause.
    public Optional<RequestException> lastFailure() {
        return Optional.ofNullable(lastFailure);
    }

    /// The number of established connections that were lost.
    public long disconnects() {
        return disconnects;
    }

    /// The number of sessions that have expired, or were given up as no server answered.
    public long expiredSessions() {
        return expiredSessions;
    }

    /// The number of failed connections, logins and sessions, and of errors in the background, such
    /// as a registration that cannot be restored.
    public long failures() {
        return failures;
    }

    @Override
    public String toString() {
        return state
                + (server == null ? "" : " to " + server)
                + (silent ? ", which is silent" : "")
                + (lastFailure == null ? "" : "; last failure: " + lastFailure.getMessage());
    }
}
