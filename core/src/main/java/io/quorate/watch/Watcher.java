package io.quorate.watch;

import java.util.Arrays;

/// A connection that has watches. It keeps the hashes of its watched paths, so that its watches can be removed
/// without a full scan. The list may contain stale and duplicate hashes until it is compacted.
final class Watcher {
    static final int DATA = 1;
    static final int CHILD = 1 << 1;
    static final int PERSISTENT = 1 << 2;
    static final int RECURSIVE = 1 << 3;
    static final int ALL = DATA | CHILD | PERSISTENT | RECURSIVE;

    static final int ONE_SHOT = DATA | CHILD;
    static final int IN_DATA_TABLE = DATA | PERSISTENT | RECURSIVE;
    static final int IN_CHILD_TABLE = CHILD | PERSISTENT;

    /// Shorter lists are not worth compacting.
    private static final int MIN_SIZE_TO_COMPACT = 16;

    /// An entry of a {@link WatchedPath}, with its share of the gaps and the spare capacity.
    private static final int ENTRY_BYTES = 16;

    private final long number;
    private int[] hashes = new int[1];
    private int size;
    private int pathCount;
    private long pathBytes;
    private long lastLookup;

    Watcher(long number) {
        this.number = number;
    }

    /// Whether this watcher has no watches.
    boolean isEmpty() {
        return pathCount == 0;
    }

    /// Marks this watcher as notified by `lookup`. Returns false if it already was.
    boolean markNotified(long lookup) {
        boolean first = lastLookup != lookup;
        lastLookup = lookup;
        return first;
    }

    /// Records the first watch of this watcher on a path. `watchedPaths` must already contain the watch.
    void onPathAdded(byte[] watchedPath, WatchedPaths watchedPaths) {
        if (size > MIN_SIZE_TO_COMPACT && size > 2 * pathCount) {
            compact(watchedPaths);
        }
        if (size == hashes.length) {
            hashes = Arrays.copyOf(hashes, size + size / 2 + 1);
        }
        hashes[size++] = watchedPaths.hash(watchedPath);
        pathCount++;
        pathBytes += WatchedPaths.bytesOf(watchedPath);
    }

    /// Records that the last watch of this watcher on a path was removed.
    void onPathRemoved(byte[] watchedPath) {
        pathCount--;
        pathBytes -= WatchedPaths.bytesOf(watchedPath);
    }

    int pathCount() {
        return pathCount;
    }

    /// The memory that only this watcher needs.
    long ownBytes() {
        return (long) ENTRY_BYTES * pathCount + (long) Integer.BYTES * hashes.length;
    }

    /// The memory of the watched paths, which other watchers may share.
    long pathBytes() {
        return pathBytes;
    }

    private void compact(WatchedPaths watchedPaths) {
        hashes = Arrays.stream(hashes, 0, size)
                .sorted()
                .distinct()
                .filter(hash -> watchedPaths.findWatchedBy(number, hash) != null)
                .toArray();
        size = hashes.length;
    }

    /// The hashes of all watched paths, possibly with stale ones.
    int[] hashes() {
        return Arrays.copyOf(hashes, size);
    }
}
