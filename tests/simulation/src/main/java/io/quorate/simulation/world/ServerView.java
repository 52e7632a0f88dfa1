package io.quorate.simulation.world;

import io.quorate.model.ServerId;
import io.quorate.replica.Status;
import io.quorate.tree.Tree;
import io.quorate.zab.quorum.Configurations;

/// A server, as witnesses may look at it. Nothing here may be changed.
public interface ServerView {
    ServerId id();

    /// Whether its process runs, which it also does while it is paused.
    boolean isUp();

    /// @throws IllegalStateException while the process does not run
    Status status();

    /// @throws IllegalStateException while the process does not run
    Tree tree();

    /// Whether it is of another make: then it may apply what its own disk does not hold.
    default boolean isForeign() {
        return false;
    }

    /// What it goes by: the configuration in force, and the one proposed last.
    ///
    /// @throws IllegalStateException while the process does not run
    Configurations configurations();

    /// The server's own monotonic clock, which drifts; what its replica last heard was at most this.
    long localNanos();
}
