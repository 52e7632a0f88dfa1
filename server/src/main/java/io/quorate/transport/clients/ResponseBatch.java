package io.quorate.transport.clients;

import io.quorate.protocol.client.ClientOutput;
import io.quorate.protocol.client.ServerMessage;
import io.quorate.replica.DisconnectReason;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/// Messages that are sent together on one connection. The replica thread fills the batch, and then passes its
/// ownership to the connection's event loop.
final class ResponseBatch {
    static final long NO_PAUSE = Long.MIN_VALUE;

    private final ClientConnection connection;
    private final long openedNanos;
    private final long turnover;
    private final ArrayDeque<ClientOutput> messages;
    private @Nullable DisconnectReason closeReason;
    private String detail = "";
    private boolean onlyReplies = true;
    private @Nullable String client;
    private long pauseUntilNanos = NO_PAUSE;

    ResponseBatch(ClientConnection connection, long openedNanos, long turnover, int expectedMessages) {
        this.turnover = turnover;
        this.messages = new ArrayDeque<>(Math.max(1, expectedMessages));
        this.connection = connection;
        this.openedNanos = openedNanos;
    }

    /// Ignores messages after {@link #closeAfter}, as the connection is closing.
    void add(ClientOutput message) {
        if (closeReason == null) {
            messages.add(message);
            onlyReplies &= message instanceof ServerMessage.Reply;
        }
    }

    /// Closes the connection after the messages of this batch.
    void closeAfter(DisconnectReason reason, String explanation) {
        if (closeReason == null) {
            closeReason = reason;
            onlyReplies = false;
            detail = explanation;
        }
    }

    void rename(String name) {
        client = name;
    }

    /// The connection's new client; null if that stays the same.
    @Nullable
    String client() {
        return client;
    }

    void pauseUntil(long nanos) {
        pauseUntilNanos = nanos;
        onlyReplies = false;
    }

    long pauseUntilNanos() {
        return pauseUntilNanos;
    }

    /// That of the {@link OutputMemory} before the first message.
    long turnover() {
        return turnover;
    }

    long openedNanos() {
        return openedNanos;
    }

    /// Whether the batch has no watch notification, pause or close. Those must not be delayed.
    boolean hasOnlyReplies() {
        return onlyReplies;
    }

    ClientConnection connection() {
        return connection;
    }

    ArrayDeque<ClientOutput> messages() {
        return messages;
    }

    /// Why the connection closes after this batch; null if it stays open.
    @Nullable
    DisconnectReason closeReason() {
        return closeReason;
    }

    String detail() {
        return detail;
    }
}
