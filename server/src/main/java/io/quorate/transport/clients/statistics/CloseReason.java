package io.quorate.transport.clients.statistics;

import io.quorate.replica.DisconnectReason;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Why the server closed a client connection on its own initiative. Most reasons have a counter with their name.
public enum CloseReason {
    FRAME_LENGTH("an invalid frame length"),
    /// Counts as {@link #FRAME_LENGTH}. It is a reason of its own, so that port scans cannot suppress its warning.
    REQUEST_TOO_LARGE(
            "a request that is too large",
            "The client sees only a lost connection. Send less data in one request, or raise jute.maxbuffer on all"
                    + " servers and clients"),
    BAD_HANDSHAKE("an invalid handshake"),
    BAD_REQUEST("a malformed request"),
    SILENCE("a handshake timeout"),
    ABANDONED("a client that was silent beyond its session timeout"),
    TOO_MANY_FROM_ADDRESS(
            "too many connections from one address",
            "Check whether the client leaks connections, or raise maxClientCnxns"),
    TOO_MANY("too many connections", "Raise maxCnxns, or spread the clients over more servers"),
    TOO_FEW_DESCRIPTORS("too few file descriptors", "Raise the limit of open files"),
    TOO_MANY_HANDSHAKES(
            "too many handshakes at a time",
            "To admit more, raise connection_throttle_tokens or connection_throttle_fill_count"),
    TOO_LARGE_REQUESTS("too many bytes of large requests", "Raise largeRequestMaxBytes or largeRequestThreshold"),
    SLOW_READER(
            "too much unread output",
            "Check the client for pauses, and its network. The limits grow with the server's heap"),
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
    MEMORY("the memory limit", "Check the client for leaks, or raise the heap and memoryLimitBytes"),
    OPERATOR("an operator's request");

    private final String description;
    private final String advice;

    CloseReason(String description) {
        this(description, "");
    }

    CloseReason(String description, String advice) {
        this.description = description;
        this.advice = advice;
    }

    /// What an operator can do if the reason is a limit of this server; otherwise empty.
    String advice() {
        return advice;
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
        return (this == REQUEST_TOO_LARGE ? FRAME_LENGTH : this).name().toLowerCase(Locale.ROOT);
    }

    @Override
    public String toString() {
        return description;
    }
}
