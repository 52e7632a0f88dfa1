package io.quorate.transport.clients.statistics;

import io.quorate.replica.DisconnectReason;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Why the server closed a client connection on its own initiative. Each reason has a counter with its name.
public enum CloseReason {
    FRAME_LENGTH("an invalid frame length"),
    BAD_HANDSHAKE("an invalid handshake"),
    BAD_REQUEST("a malformed request"),
    SILENCE("a handshake timeout"),
    TOO_MANY_FROM_ADDRESS("too many connections from one address"),
    TOO_MANY("too many connections"),
    TOO_FEW_DESCRIPTORS("too few file descriptors"),
    TOO_MANY_HANDSHAKES("too many handshakes at a time"),
    TOO_LARGE_REQUESTS("too many bytes of large requests"),
    SLOW_READER("too much unread output"),
    BAD_TLS("a failed TLS handshake"),
    FAILURE("a connection error"),
    SESSION_OVER("the end of its session"),
    SESSION_REFUSED("a session that cannot be resumed"),
    SESSION_RESUMED("a newer connection of its session"),
    SESSION_MOVED("a session that moved to another server"),
    NOT_SERVING("a server that is not serving requests"),
    READ_ONLY("read-only mode without a leader"),
    CLIENT_AHEAD("a client that has seen a newer zxid than this server"),
    UNKNOWN_OPERATION("an unsupported operation"),
    AUTH_FAILED("failed authentication"),
    AUTH_MISSING("missing authentication"),
    WRONG_ENSEMBLE("a client that expects another ensemble"),
    MEMORY("the memory limit"),
    OPERATOR("an operator's request");

    private final String description;

    CloseReason(String description) {
        this.description = description;
    }

    /// Maps the replica's reason; null if the client asked for the close.
    public static @Nullable CloseReason of(DisconnectReason reason) {
        return switch (reason) {
            case CLOSED_BY_CLIENT -> null;
            case SESSION_ENDED -> SESSION_OVER;
            case SESSION_REFUSED -> SESSION_REFUSED;
            case SESSION_RESUMED -> SESSION_RESUMED;
            case SESSION_MOVED -> SESSION_MOVED;
            case NOT_SERVING -> NOT_SERVING;
            case READ_ONLY -> READ_ONLY;
            case CLIENT_AHEAD -> CLIENT_AHEAD;
            case UNKNOWN_OPERATION -> UNKNOWN_OPERATION;
            case AUTH_FAILED -> AUTH_FAILED;
            case AUTH_MISSING -> AUTH_MISSING;
            case OPERATOR -> OPERATOR;
            case WRONG_ENSEMBLE -> WRONG_ENSEMBLE;
            case MEMORY -> MEMORY;
        };
    }

    /// The name in metrics, such as `frame_length`.
    public String metric() {
        return name().toLowerCase(Locale.ROOT);
    }

    @Override
    public String toString() {
        return description;
    }
}
