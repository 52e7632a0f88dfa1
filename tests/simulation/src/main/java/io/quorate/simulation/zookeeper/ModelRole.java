package io.quorate.simulation.zookeeper;

import io.quorate.replica.Event;

/// The role of a model after an election.
sealed interface ModelRole permits ModelLeader, ModelFollower {
    void enter();

    /// @return false if the role has ended
    boolean step(Event event);

    void leave();

    long wakeAtNanos();

    String phase();
}
