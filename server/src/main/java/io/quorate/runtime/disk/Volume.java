package io.quorate.runtime.disk;

import java.io.File;
import java.nio.file.Path;
import java.util.function.ToLongFunction;

/// The free space of one file system, and the amounts below which a server acts.
///
/// @param neededBytes what the next snapshots and the next preallocation take on it
record Volume(long freeBytes, long totalBytes, long neededBytes) {
    /// On a large disk, a tenth would be far more than a server writes before an operator reacts.
    private static final long MAX_SHARE_BYTES = 2560L << 20;

    /// `Files.getFileStore` is not used: it searches the mount table, and fails in some containers.
    ///
    /// @param snapshotBytes the size of the next snapshot; 0 if snapshots are on another file system
    /// @param preallocationBytes 0 if the log is on another file system
    static Volume measure(Path directory, long snapshotBytes, long preallocationBytes) {
        File file = directory.toFile();
        // A failure yields 0. The size is asked last, so that a directory that has just vanished does not look full.
        long freeBytes = file.getUsableSpace();
        long totalBytes = file.getTotalSpace();
        // Two snapshots: the tree grows, and a leader may send one while another is being written. Preallocation
        // takes no space on most file systems, so it alone must not make a small disk look full.
        return new Volume(freeBytes, totalBytes, 2 * snapshotBytes + Math.min(preallocationBytes, totalBytes / 20));
    }

    /// A file system that reports no size, as some network file systems do, is never short of space.
    boolean isBelow(ToLongFunction<Volume> level) {
        return totalBytes > 0 && freeBytes < level.applyAsLong(this);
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
