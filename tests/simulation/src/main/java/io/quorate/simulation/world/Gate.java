package io.quorate.simulation.world;

import io.quorate.replica.Effect;
import io.quorate.replica.Event;

/// Intercepts a server's effects and events, to force schedules that random faults would rarely produce.
public interface Gate {
    /// What to do with an effect or an event.
    enum Verdict {
        PASS,
        /// Drop the message or command. Use this only where a real fault could do the same.
        LOSE,
        /// Kill the process right before it.
        KILL_BEFORE,
        /// Kill the process right after it.
        KILL_AFTER
    }

    /// Called before an effect is executed.
    default Verdict effect(ServerView server, Effect effect) {
        return Verdict.PASS;
    }

    /// Called when an event reaches the server's inbox.
    default Verdict event(ServerView server, Event event) {
        return Verdict.PASS;
    }
}
