package io.quorate.simulation.world;

/// A bug that the ZooKeeper model can be configured to have.
public enum ZooKeeperBug {
    /// After a disk failure, the server continues and treats the txns in memory as logged.
    IGNORES_DISK_FAILURE(1),
    /// After a TRUNC, the server keeps received txns only in memory until it is in sync. If the synchronization
    /// is interrupted, it treats them as logged.
    LOGS_LATE_AFTER_TRUNC(2),
    /// The server snapshots uncommitted txns, and keeps that snapshot after a truncation.
    KEEPS_TRUNCATED_SNAPSHOTS(4),
    /// The server keeps its old log when it installs a snapshot, and sends that log to learners.
    KEEPS_LOG_AFTER_SNAP(8),
    /// A new leader removes orphaned ephemeral znodes from its tree without a txn.
    REMOVES_WITHOUT_TXN(16),
    /// A malformed request becomes a txn with the zxid of the previous txn.
    REPEATS_ZXIDS(32),
    /// The leader replies to a sync without confirming its leadership.
    SYNCS_WITHOUT_QUORUM(64);

    private final long bit;

    ZooKeeperBug(long bit) {
        this.bit = bit;
    }

    /// The bit of this bug in the bit mask of a plan.
    long bit() {
        return bit;
    }
}
