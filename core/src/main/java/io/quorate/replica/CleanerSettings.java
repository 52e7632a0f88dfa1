package io.quorate.replica;

import org.jspecify.annotations.Nullable;

/// How the leader checks for containers and TTL znodes that are due for deletion.
///
/// @param checkIntervalMillis the time between two checks
/// @param maxPerMinute the maximum number of deletions per minute in a check; above 60,000 there is no limit
/// @param maxNeverUsedMillis how long a container that never had a child is kept; 0 keeps it forever
/// @param backlog null if only the checks delete, however far they fall behind
public record CleanerSettings(
        int checkIntervalMillis,
        int maxPerMinute,
        long maxNeverUsedMillis,
        @Nullable Backlog backlog) {
    private static final int DEFAULT_INTERVAL_MILLIS = 60_000;
    private static final int DEFAULT_PER_MINUTE = 10_000;

    /// The defaults of ZooKeeper 3.9, and the deletion of a backlog.
    public static final CleanerSettings DEFAULT = new CleanerSettings(DEFAULT_INTERVAL_MILLIS, DEFAULT_PER_MINUTE, 0);

    /// When znodes are deleted beyond `maxPerMinute`.
    ///
    /// @param threshold more due znodes than this are a backlog
    /// @param intervalMillis the minimum time between two scans for it
    /// @param idleMillis how long a znode must have been unchanged
    public record Backlog(int threshold, int intervalMillis, int idleMillis) {
        /// Begins where ZooKeeper's defaults fall behind.
        public static final Backlog DEFAULT = new Backlog(DEFAULT_PER_MINUTE, 1000, 5000);

        public Backlog withIntervalMillis(int millis) {
            return new Backlog(threshold, millis, idleMillis);
        }
    }

    /// A backlog is deleted only if the interval and the rate are the defaults.
    public CleanerSettings(int checkIntervalMillis, int maxPerMinute, long maxNeverUsedMillis) {
        this(
                checkIntervalMillis,
                maxPerMinute,
                maxNeverUsedMillis,
                checkIntervalMillis == DEFAULT_INTERVAL_MILLIS && maxPerMinute == DEFAULT_PER_MINUTE
                        ? Backlog.DEFAULT
                        : null);
    }

    /// The pause between two deletions, rounded down as in ZooKeeper.
    public int pauseMillis() {
        return 60_000 / maxPerMinute;
    }
}
