package io.quorate.watch;

import io.quorate.model.Invariant;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A hash table of watched paths. It uses open addressing with linear probing, to avoid an object per entry.
final class WatchedPaths {
    private static final int INITIAL_CAPACITY = 16;
    private static final int PATH_BYTES = 48;
    private static final int LONG_PATH_BYTES = 64 << 10;

    private final long seed;
    private byte[] @Nullable [] table = new byte[INITIAL_CAPACITY][];
    private int size;
    private long bytes;

    /// @param seed the hash seed, which must be unknown to clients
    WatchedPaths(long seed) {
        this.seed = seed;
    }

    long seed() {
        return seed;
    }

    int size() {
        return size;
    }

    /// The memory of the paths, without their watchers.
    long bytes() {
        return bytes;
    }

    /// The memory of one path. The collector may waste as much as a long array takes.
    static long bytesOf(byte[] watchedPath) {
        int length = WatchedPath.pathLength(watchedPath);
        return PATH_BYTES + (length > LONG_PATH_BYTES ? 2L * length : length);
    }

    int hash(byte[] watchedPath) {
        return WatchedPath.hash(watchedPath, seed);
    }

    byte @Nullable [] get(String path) {
        return table[slotOf(WatchedPath.of(path))];
    }

    /// Returns the slot that holds the same path, or the free slot where it belongs.
    private int slotOf(byte[] watchedPath) {
        int slot = hash(watchedPath) & (table.length - 1);
        for (byte[] entry = table[slot]; entry != null; entry = table[slot]) {
            if (WatchedPath.haveSamePath(entry, watchedPath)) {
                return slot;
            }
            slot = next(slot);
        }
        return slot;
    }

    private int next(int slot) {
        return (slot + 1) & (table.length - 1);
    }

    /// Adds or replaces the entry for a path. Removes the entry if `watchedPath` has no watchers.
    void put(byte[] watchedPath) {
        int slot = slotOf(watchedPath);
        if (WatchedPath.size(watchedPath) == 0) {
            if (table[slot] != null) {
                size--;
                bytes -= bytesOf(watchedPath);
                removeAt(slot);
            }
            return;
        }
        if (table[slot] == null) {
            size++;
            bytes += bytesOf(watchedPath);
        }
        table[slot] = watchedPath;
        if (size > table.length / 4 * 3) {
            grow();
        }
    }

    /// Frees a slot, and shifts later entries back if that moves them closer to their home slot.
    private void removeAt(int freedSlot) {
        int hole = freedSlot;
        int slot = next(hole);
        for (byte[] watchedPath = table[slot]; watchedPath != null; watchedPath = table[slot]) {
            int distance = (slot - hash(watchedPath)) & (table.length - 1);
            if (distance >= ((slot - hole) & (table.length - 1))) {
                table[hole] = watchedPath;
                hole = slot;
            }
            slot = next(slot);
        }
        table[hole] = null;
    }

    private void grow() {
        byte[] @Nullable [] before = table;
        Invariant.check(before.length < 1 << 30, "the watch table is full with %s paths", size);
        table = new byte[2 * before.length][];
        for (byte[] watchedPath : before) {
            if (watchedPath != null) {
                table[slotOf(watchedPath)] = watchedPath;
            }
        }
    }

    /// Returns any watched path with this hash that `watcher` watches, or null if there is none.
    byte @Nullable [] findWatchedBy(long watcher, int hash) {
        int slot = hash & (table.length - 1);
        for (byte[] watchedPath = table[slot]; watchedPath != null; watchedPath = table[slot]) {
            if (hash(watchedPath) == hash && WatchedPath.modesOf(watchedPath, watcher) != 0) {
                return watchedPath;
            }
            slot = next(slot);
        }
        return null;
    }

    void forEach(Consumer<byte[]> visitor) {
        for (byte[] watchedPath : table) {
            if (watchedPath != null) {
                visitor.accept(watchedPath);
            }
        }
    }
}
