package io.quorate.transport;

import io.quorate.replica.Event;
import io.quorate.transport.accounts.RequestScheduler.Sender;
import java.util.ArrayDeque;
import java.util.List;

/// Receives the events from the network. Several event loops call it concurrently, so it may block only
/// briefly, for back-pressure.
public interface Inbox {
    void post(Event event);

    /// Posts several events in order. The caller may reuse the list.
    default void post(List<Event> events) {
        events.forEach(this::post);
    }

    /// Posts events of one connection in order. The inbox may keep the queue, so the caller must not use it again.
    ///
    /// @param events at least one
    /// @param nowNanos when they were read
    default void postTurn(ArrayDeque<Event.FromClient> events, Sender sender, long nowNanos) {
        events.forEach(this::post);
    }

    /// Posts the last event of a connection.
    ///
    /// @param onDrained runs, on any thread, once none of the connection's requests is queued here any more
    default void postLast(Event.ClientDisconnected disconnected, Runnable onDrained) {
        onDrained.run();
        post(disconnected);
    }
}
