package io.quorate.simulation.zookeeper;

import io.quorate.replica.Event;

/// What a model is while it has a leader, or is one.
sealed interface ModelPart permits ModelLeader, ModelFollower {
    void enter();

    /// @return whether it goes on
    boolean step(Event event);

    void leave();

    long wakeAtNanos();

    String phase();
}
