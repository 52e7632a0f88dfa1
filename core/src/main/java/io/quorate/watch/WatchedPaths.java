package io.quorate.watch;

import io.quorate.model.Invariant;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A hash table of watched paths. It uses open addressing with linear probing, to avoid an object per entry.
final class WatchedPaths {
    private static final int SMALLEST = 16;

    private final long seed;
    private byte[] @Nullable [] table = new byte[SMALLEST][];
    private int size;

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

    int hash(byte[] watchedPath) {
        return WatchedPath.hash(watchedPath, seed);
    }

    byte @Nullable [] at(String path) {
        return table[placeOf(WatchedPath.of(path))];
    }

    /// Returns the slot that holds the same path, or the free slot where it belongs.
    private int placeOf(byte[] watchedPath) {
        int place = hash(watchedPath) & (table.length - 1);
        for (byte[] there = table[place]; there != null; there = table[place]) {
            if (WatchedPath.haveSamePath(there, watchedPath)) {
                return place;
            }
            place = next(place);
        }
        return place;
    }

    private int next(int place) {
        return (place + 1) & (table.length - 1);
    }

    /// Adds or replaces the entry for a path. Removes the entry if `watchedPath` has no watchers.
    void put(byte[] watchedPath) {
        int place = placeOf(watchedPath);
        if (WatchedPath.size(watchedPath) == 0) {
            if (table[place] != null) {
                size--;
                empty(place);
            }
            return;
        }
        if (table[place] == null) {
            size++;
        }
        table[place] = watchedPath;
        if (size > table.length / 4 * 3) {
            grow();
        }
    }

    /// Frees a slot, and shifts later entries back if that moves them closer to their home slot.
    private void empty(int emptied) {
        int hole = emptied;
        int place = next(hole);
        for (byte[] watchedPath = table[place]; watchedPath != null; watchedPath = table[place]) {
            int distance = (place - hash(watchedPath)) & (table.length - 1);
            if (distance >= ((place - hole) & (table.length - 1))) {
                table[hole] = watchedPath;
                hole = place;
            }
            place = next(place);
        }
        table[hole] = null;
    }

    private void grow() {
        byte[] @Nullable [] before = table;
        Invariant.check(before.length < 1 << 30, "the watch table is full with %s paths", size);
        table = new byte[2 * before.length][];
        for (byte[] watchedPath : before) {
            if (watchedPath != null) {
                table[placeOf(watchedPath)] = watchedPath;
            }
        }
    }

    /// Returns any watched path with this hash that `watcher` watches, or null if there is none.
    byte @Nullable [] watchedBy(long watcher, int hash) {
        int place = hash & (table.length - 1);
        for (byte[] watchedPath = table[place]; watchedPath != null; watchedPath = table[place]) {
            if (hash(watchedPath) == hash && WatchedPath.modesOf(watchedPath, watcher) != 0) {
                return watchedPath;
            }
            place = next(place);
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
