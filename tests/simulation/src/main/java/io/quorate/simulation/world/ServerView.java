package io.quorate.simulation.world;

import io.quorate.model.ServerId;
import io.quorate.replica.Status;
import io.quorate.tree.Tree;
import io.quorate.zab.quorum.Configurations;

/// A read-only view of a server, for checkers.
public interface ServerView {
    ServerId id();

    /// Whether the process is running. A paused process counts as running.
    boolean isUp();

    /// @throws IllegalStateException if the process is not running
    Status status();

    /// @throws IllegalStateException if the process is not running
    Tree tree();

    /// Whether this is a ZooKeeper model, which may apply txns before they are on its own disk.
    default boolean isForeign() {
        return false;
    }

    /// The server's active configuration and its last proposed one.
    ///
    /// @throws IllegalStateException if the process is not running
    Configurations configurations();

    /// Whether the disk was wiped, and only the other servers can tell this one so.
    default boolean looksNew() {
        return false;
    }

    /// Whether the disk is an older copy, which only the other servers can know, and has not caught up since.
    default boolean isRolledBack() {
        return false;
    }

    /// The memory limit with which the server has started; 0 for none.
    default long memoryLimitBytes() {
        return 0;
    }

    /// The server's own monotonic clock, which drifts. The replica's last tick is not later than this.
    long localNanos();
}
