package io.quorate.runtime.disk;

/// The amounts of free space below which a server acts, for one file system.
///
/// @param neededBytes what the next snapshots and the next preallocation take on it
record SpaceLevels(long totalBytes, long neededBytes) {
    /// On a large disk, a tenth would be far more than a server writes before an operator reacts.
    private static final long MAX_SHARE_BYTES = 2560L << 20;

    /// @param snapshotBytes the size of the next snapshot; 0 if snapshots are on another file system
    /// @param preallocationBytes 0 if the log is on another file system
    static SpaceLevels of(long totalBytes, long snapshotBytes, long preallocationBytes) {
        // Two snapshots: the tree grows, and a leader may send one while another is being written. Preallocation
        // takes no space on most file systems, so it alone must not make a small disk look full.
        return new SpaceLevels(totalBytes, 2 * snapshotBytes + Math.min(preallocationBytes, totalBytes / 20));
    }

    /// The disk is announced as low.
    long announceBytes() {
        return 2 * purgeBytes();
    }

    /// The server purges as `autopurge` would.
    long purgeBytes() {
        return Math.max(neededBytes, Math.min(totalBytes / 10, MAX_SHARE_BYTES));
    }

    /// The server keeps only what a start needs.
    long urgentBytes() {
        return Math.max(neededBytes, purgeBytes() / 2);
    }
}
