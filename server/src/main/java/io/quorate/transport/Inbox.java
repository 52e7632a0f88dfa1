package io.quorate.transport;

import io.quorate.replica.Event;
import java.util.List;

/// Where what was heard goes. Called from event loops, from several threads at once; it must not block.
public interface Inbox {
    void post(Event event);

    /// The same for what was heard together, in order. The list stays the caller's.
    default void post(List<Event> events) {
        events.forEach(this::post);
    }

    /// The last event of a connection.
    ///
    /// @param taken runs, on any thread, when none of the connection's requests waits here any more
    default void postLast(Event.ClientGone gone, Runnable taken) {
        taken.run();
        post(gone);
    }
}
