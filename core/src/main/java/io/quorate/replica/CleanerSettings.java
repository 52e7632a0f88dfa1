package io.quorate.replica;

/// How the leader checks for containers and TTL znodes that are due for deletion.
///
/// @param checkIntervalMillis the time between two checks
/// @param maxPerMinute the maximum number of deletions per minute; above 60,000 there is no limit
/// @param maxNeverUsedMillis how long a container that never had a child is kept; 0 keeps it forever
public record CleanerSettings(int checkIntervalMillis, int maxPerMinute, long maxNeverUsedMillis) {
    /// The defaults of ZooKeeper 3.9.
    public static final CleanerSettings DEFAULT = new CleanerSettings(60_000, 10_000, 0);

    /// The pause between two deletions, rounded down as in ZooKeeper.
    public int pauseMillis() {
        return 60_000 / maxPerMinute;
    }
}
