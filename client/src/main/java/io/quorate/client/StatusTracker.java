package io.quorate.client;

import io.quorate.client.CoordinatorLog.Topic;
import org.jspecify.annotations.Nullable;

/// Turns what happens to a coordinator's sessions into its status and its log. Guarded by the
/// runner's lock.
final class StatusTracker {
    /// Can be read without the lock.
    final Published<ConnectionStatus> published;

    private final CoordinatorLog log;

    private ConnectionState state = ConnectionState.CONNECTING;
    private boolean silent;
    private @Nullable ServerAddress server;
    private @Nullable RequestException lastFailure;
    private long disconnects;
    private long expiredSessions;
    private long failures;

    StatusTracker(CoordinatorLog log) {
        this.log = log;
        this.published = new Published<>(snapshot());
    }

    /// A server has answered a request, so it accepts the session and its credentials.
    void onAccepted(Session session) {
        state = ConnectionState.CONNECTED;
        server = session.server();
        log.info(
                Topic.CONNECTION,
                "Connected to " + server + " with session " + session.id() + ", timeout " + session.timeoutMillis()
                        + " ms");
        published.set(snapshot());
    }

    void setSilent(boolean now) {
        if (now == silent || !state.isConnected()) {
            return;
        }
        silent = now;
        if (silent) {
            log.warn(Topic.CONNECTION, server + " has not answered for a sixth of the session timeout");
        } else {
            log.info(Topic.CONNECTION, server + " answers again");
        }
        published.set(snapshot());
    }

    /// There is no connection after this.
    void onSessionFailure(RequestException failure) {
        boolean wasConnected = state.isConnected();
        if (wasConnected) {
            disconnects++;
            leaveServer(ConnectionState.CONNECTING);
        }
        if (isRejection(failure)) {
            state = ConnectionState.AUTH_FAILED;
            log.warn(Topic.FAILURE, "Authentication failed, retrying: " + failure.detail());
        } else if (failure.is(Failure.SESSION_EXPIRED)) {
            expiredSessions++;
            log.warn(Topic.CONNECTION, "The session has expired, opening a new one: " + failure.detail());
        } else if (wasConnected) {
            log.warn(Topic.CONNECTION, "Lost the connection, reconnecting: " + failure.detail());
        } else {
            log.warn(Topic.FAILURE, "Cannot connect, retrying: " + failure.detail());
        }
        count(failure);
    }

    static boolean isRejection(RequestException failure) {
        return failure.is(Failure.AUTH_FAILED) || failure.is(Failure.SESSION_CLOSED_REQUIRE_AUTH);
    }

    void onRecipeFailure(RequestException failure) {
        String advice = failure.is(Failure.NO_AUTH) ? ". Check the ACL, the user and the password." : "";
        log.warn(Topic.FAILURE, failure.getMessage() + advice);
        count(failure);
    }

    void onClosed() {
        if (state != ConnectionState.CLOSED) {
            leaveServer(ConnectionState.CLOSED);
            published.set(snapshot());
        }
    }

    private void leaveServer(ConnectionState next) {
        state = next;
        server = null;
        silent = false;
    }

    private void count(RequestException failure) {
        lastFailure = failure;
        failures++;
        published.set(snapshot());
    }

    private ConnectionStatus snapshot() {
        return new ConnectionStatus(state, silent, server, lastFailure, disconnects, expiredSessions, failures);
    }
}
