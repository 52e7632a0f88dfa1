package io.quorate.replica;

/// How much a leader does at a time to bring learners to its history.
///
/// @param snapshotsOnly whether every learner is sent the whole state, whatever it has
/// @param snapshots how many learners are sent the whole state at a time
/// @param differences how many are sent what they miss
/// @param recentBytes how much of the history is kept in memory for them, if that is more than `commitLogCount` txns
/// @param logFactor how many times as long as a snapshot txns from the log files may be; negative if none are
/// to be sent
public record SyncLimits(boolean snapshotsOnly, int snapshots, int differences, long recentBytes, double logFactor) {
    /// ZooKeeper's, apart from the last: whatever is shorter than a snapshot is worth it.
    public static final SyncLimits DEFAULT = new SyncLimits(false, 10, 100, 8L << 20, 1);

    /// With the default limits for txns from memory and from log files.
    public SyncLimits(boolean snapshotsOnly, int snapshots, int differences) {
        this(snapshotsOnly, snapshots, differences, DEFAULT.recentBytes(), DEFAULT.logFactor());
    }
}
