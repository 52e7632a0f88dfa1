package io.quorate.recipe;

import io.quorate.protocol.client.Request;
import java.util.function.Consumer;

/// The clock and the session of the recipes. The environment reconnects, and opens a new session when one has
/// ended. It reports replies, events and changes of the connection in the order in which they arrive, and never
/// from within one of these methods.
public interface Environment {
    /// A monotonic clock that keeps running while the process is paused.
    long nanoTime();

    /// Runs a task once, after at least this delay.
    void schedule(long delayNanos, Runnable task);

    /// Sends requests in order; each gets one reply. If the connection is lost, a request fails with
    /// {@link Reply#CONNECTION_LOSS}, or, if it was not sent yet, may go out on the session's next connection. All
    /// requests of a session have their reply before {@link Recipes#onExpired}.
    void send(Request request, Consumer<Reply> onReply);

    /// The highest zxid in the replies of the current session. A write that is sent later gets a higher one.
    long lastZxid();

    /// Whether a part of a reply has arrived.
    default boolean isReceiving() {
        return false;
    }

    /// Closes the connection, so that the session moves to another server.
    void reconnect();

    /// Makes a failure known for which no caller waits. The recipe goes on.
    default void report(RecipeFailure failure) {}

    default void onLeaseEnded(String path, Contender.End reason) {}
}
