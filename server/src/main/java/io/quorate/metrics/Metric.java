package io.quorate.metrics;

import java.util.Locale;

/// The metrics that a server records while it runs, with ZooKeeper's names. Gauges that are read from the
/// server's state or its connections are not listed here.
public enum Metric {
    // ---- election and synchronization
    ELECTION_TIME(Kind.TIMES),
    LOOKING_COUNT(Kind.COUNTER),
    UNAVAILABLE_TIME(Kind.TIMES),
    LEADER_UNAVAILABLE_TIME(Kind.TIMES),
    FOLLOWER_SYNC_TIME(Kind.TIMES),
    OBSERVER_SYNC_TIME(Kind.TIMES),
    DIFF_COUNT(Kind.COUNTER),
    SNAP_COUNT(Kind.COUNTER),
    DIGEST_MISMATCHES_COUNT(Kind.COUNTER),

    // ---- changes of leader; not in ZooKeeper
    HANDOVER_COUNT(Kind.COUNTER),
    CLIENT_HOLD_TIME(Kind.TIMES),
    HELD_CONNECTIONS_KEPT(Kind.COUNTER),
    HELD_CONNECTIONS_CLOSED(Kind.COUNTER),
    HELD_WRITES_RESENT(Kind.COUNTER),

    // ---- proposals and commits
    PROPOSAL_COUNT(Kind.COUNTER),
    COMMIT_COUNT(Kind.COUNTER),
    LEARNER_PROPOSAL_RECEIVED_COUNT(Kind.COUNTER),
    LEARNER_COMMIT_RECEIVED_COUNT(Kind.COUNTER),
    PROPOSAL_LATENCY(Kind.TIMES_WITH_QUANTILES),
    QUORUM_ACK_LATENCY(Kind.TIMES_WITH_QUANTILES),

    // ---- TTL znodes
    TTL_NODE_CREATED_COUNT(Kind.COUNTER),
    TTL_NODE_DELETED_COUNT(Kind.COUNTER),

    // ---- the disk
    FSYNCTIME(Kind.TIMES),
    /// Flushes that took longer than `fsync.warningthresholdms`.
    FSYNC_THRESHOLD_EXCEED_COUNT(Kind.COUNTER),
    SNAPSHOTTIME(Kind.TIMES),
    SNAPSHOT_ERROR_COUNT(Kind.COUNTER),
    SNAPSHOT_RATE_LIMITED_COUNT(Kind.COUNTER),
    RESTORE_TIME(Kind.TIMES),
    RESTORE_ERROR_COUNT(Kind.COUNTER),
    RESTORE_RATE_LIMITED_COUNT(Kind.COUNTER),
    DBINITTIME(Kind.TIMES),
    STARTUP_SNAP_LOAD_TIME(Kind.TIMES),
    STARTUP_TXNS_LOAD_TIME(Kind.TIMES),
    STARTUP_TXNS_LOADED(Kind.SIZES),
    SYNC_PROCESSOR_BATCH_SIZE(Kind.SIZES),
    SYNC_PROCESSOR_QUEUE_AND_FLUSH_TIME_MS(Kind.TIMES_WITH_QUANTILES),

    // ---- the process
    /// How late the pause monitor's thread woke up.
    JVM_PAUSE_TIME_MS(Kind.TIMES_WITH_QUANTILES),

    // ---- event batches of the replica
    PREP_PROCESSOR_QUEUE_SIZE(Kind.SIZES),
    PREP_PROCESS_TIME(Kind.TIMES),

    // ---- clients
    STALE_SESSIONS_EXPIRED(Kind.COUNTER),
    /// Writes that were rejected because their txn exceeds the size limit of some server. Not in ZooKeeper.
    TXNS_TOO_LARGE(Kind.COUNTER),
    NODE_CREATED_WATCH_COUNT(Kind.SIZES),
    NODE_DELETED_WATCH_COUNT(Kind.SIZES),
    NODE_CHANGED_WATCH_COUNT(Kind.SIZES),
    NODE_CHILDREN_WATCH_COUNT(Kind.SIZES);

    /// The type of a metric, which determines the exported values.
    public enum Kind {
        /// A number of events.
        COUNTER,
        /// Count, sum, minimum, maximum and average of sizes.
        SIZES,
        /// Like {@link #SIZES}, for durations, which are recorded in microseconds.
        TIMES,
        /// Like {@link #TIMES}, plus quantiles.
        TIMES_WITH_QUANTILES
    }

    private final Kind kind;

    Metric(Kind kind) {
        this.kind = kind;
    }

    public Kind kind() {
        return kind;
    }

    /// Returns the exported name.
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
