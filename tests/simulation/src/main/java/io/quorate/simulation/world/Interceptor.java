package io.quorate.simulation.world;

import io.quorate.replica.Effect;
import io.quorate.replica.Event;

/// Intercepts a server's effects and events, to force schedules that random faults would rarely produce.
public interface Interceptor {
    /// What to do with an effect or an event.
    enum Decision {
        PASS,
        /// Drop the message or command. Use this only where a real fault could do the same.
        DROP,
        /// Kill the process right before it.
        KILL_BEFORE,
        /// Kill the process right after it.
        KILL_AFTER
    }

    /// Called before an effect is executed.
    default Decision effect(ServerView server, Effect effect) {
        return Decision.PASS;
    }

    /// Called when an event reaches the server's inbox.
    default Decision event(ServerView server, Event event) {
        return Decision.PASS;
    }
}
