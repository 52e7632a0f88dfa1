package io.quorate.watch;

import io.quorate.model.EventType;
import io.quorate.model.Invariant;
import io.quorate.model.ZnodePath;
import java.util.HashMap;
import java.util.Map;

/// All watches of one server.
///
/// An event is looked up in one or both of two logical tables, data watches and child watches. A lookup
/// notifies each watcher at most once: first the watchers of the path itself, then the recursive watchers of
/// its ancestors up to the root. Watchers of one path are notified by ascending number, which is the order in
/// which they connected.
///
/// A watched path takes about 30 bytes plus its text, and 12 more per watcher. Removing a watcher visits only
/// its own paths.
public final class Watches {
    public enum Kind {
        DATA(Watcher.DATA),
        CHILD(Watcher.CHILD),
        PERSISTENT(Watcher.PERSISTENT),
        PERSISTENT_RECURSIVE(Watcher.RECURSIVE);

        private final int bit;

        Kind(int bit) {
            this.bit = bit;
        }
    }

    /// Receives each notification during a lookup. Must not modify the watches.
    public interface Delivery {
        void deliver(long watcher, EventType type, String path);
    }

    private final WatchedPaths watchedPaths;
    private final Map<Long, Watcher> watchers = new HashMap<>();
    /// The number of (watcher, path) pairs, counted once per table.
    private int count;

    private int watchersWithWatches;

    /// The sum of {@link Watcher#ownBytes}.
    private long watcherBytes;
    /// The number of recursive watches. While it is 0, lookups skip the ancestors.
    private int recursiveCount;
    /// The sequence number of the current lookup. A watcher marked with it has already been notified.
    private long lookup;

    /// @param seed the hash seed. It must be unknown to clients, or they could choose paths that collide
    public Watches(long seed) {
        watchedPaths = new WatchedPaths(seed);
    }

    /// Returns a new, empty instance with the same seed.
    public Watches emptyCopy() {
        return new Watches(watchedPaths.seed());
    }

    // ---- adding and removing watches

    /// Adds a watch. Adding the same watch twice has no effect.
    ///
    /// @param watcher less than 2^59
    public void add(long watcher, String path, Kind kind) {
        byte[] existing = watchedPaths.get(path);
        byte[] watchedPath = existing == null ? WatchedPath.of(path) : existing;
        int before = WatchedPath.modesOf(watchedPath, watcher);
        int after = before | kind.bit;
        if (after != before) {
            watchedPaths.put(WatchedPath.withModes(watchedPath, watcher, after));
            updateCounts(before, after);
            if (before == 0) {
                Watcher state = watchers.get(watcher);
                if (state == null) {
                    state = addWatcher(watcher);
                }
                watchersWithWatches += state.isEmpty() ? 1 : 0;
                watcherBytes -= state.ownBytes();
                state.onPathAdded(watchedPath, watchedPaths);
                watcherBytes += state.ownBytes();
            }
        }
    }

    private Watcher addWatcher(long watcher) {
        Watcher state = new Watcher(watcher);
        watchers.put(watcher, state);
        watcherBytes += state.ownBytes();
        return state;
    }

    /// Whether `selector` is a valid watcher type: 1 children, 2 data, 3 any, 4 persistent, 5 persistent
    /// recursive.
    public static boolean isValidSelector(int selector) {
        return selector >= 1 && selector <= 5;
    }

    private static int modesOf(int selector) {
        return switch (selector) {
            case 1 -> Watcher.CHILD;
            case 2 -> Watcher.DATA;
            case 3 -> Watcher.ALL;
            case 4 -> Watcher.PERSISTENT;
            case 5 -> Watcher.RECURSIVE;
            default -> throw Invariant.violation("unknown watcher type %s", selector);
        };
    }

    /// Whether `watcher` has a watch of the type `selector` on exactly this path.
    public boolean has(long watcher, String path, int selector) {
        byte[] watchedPath = watchedPaths.get(path);
        return watchedPath != null && (WatchedPath.modesOf(watchedPath, watcher) & modesOf(selector)) != 0;
    }

    /// Removes the watches of the type `selector` that `watcher` has on exactly this path.
    ///
    /// @return whether any watch was removed
    public boolean remove(long watcher, String path, int selector) {
        byte[] watchedPath = watchedPaths.get(path);
        int modes = modesOf(selector);
        if (watchedPath == null || (WatchedPath.modesOf(watchedPath, watcher) & modes) == 0) {
            return false;
        }
        clear(watchedPath, watcher, modes);
        return true;
    }

    /// Whether `watcher` has any watch.
    public boolean hasWatcher(long watcher) {
        Watcher state = watchers.get(watcher);
        return state != null && !state.isEmpty();
    }

    /// Removes a watcher and all its watches.
    public void removeWatcher(long watcher) {
        Watcher state = watchers.get(watcher);
        if (state != null) {
            for (int hash : state.hashes()) {
                for (byte[] watchedPath = watchedPaths.findWatchedBy(watcher, hash);
                        watchedPath != null;
                        watchedPath = watchedPaths.findWatchedBy(watcher, hash)) {
                    clear(watchedPath, watcher, Watcher.ALL);
                }
            }
            watcherBytes -= state.ownBytes();
            watchers.remove(watcher);
        }
    }

    private void clear(byte[] watchedPath, long watcher, int modes) {
        int before = WatchedPath.modesOf(watchedPath, watcher);
        int after = before & ~modes;
        watchedPaths.put(WatchedPath.withModes(watchedPath, watcher, after));
        updateCounts(before, after);
        if (after == 0) {
            onPathRemoved(watcher, watchedPath);
        }
    }

    private void onPathRemoved(long watcher, byte[] watchedPath) {
        Watcher state = requireWatcher(watcher);
        watcherBytes -= state.ownBytes();
        state.onPathRemoved(watchedPath);
        watcherBytes += state.ownBytes();
        watchersWithWatches -= state.isEmpty() ? 1 : 0;
    }

    private Watcher requireWatcher(long watcher) {
        return Invariant.requireNonNull(watchers.get(watcher), "watcher %s has a watch but is not registered", watcher);
    }

    private void updateCounts(int before, int after) {
        count += tableCount(after) - tableCount(before);
        recursiveCount += Integer.signum(after & Watcher.RECURSIVE) - Integer.signum(before & Watcher.RECURSIVE);
    }

    private static int tableCount(int modes) {
        return Integer.signum(modes & Watcher.IN_DATA_TABLE) + Integer.signum(modes & Watcher.IN_CHILD_TABLE);
    }

    /// The number of (watcher, path) pairs in both tables. A persistent watch counts twice.
    public int count() {
        return count;
    }

    public int pathCount() {
        return watchedPaths.size();
    }

    /// The number of paths that `watcher` watches.
    public int pathCountOf(long watcher) {
        Watcher state = watchers.get(watcher);
        return state == null ? 0 : state.pathCount();
    }

    /// An upper estimate of the memory of all watches. A path counts once.
    public long bytes() {
        return watchedPaths.bytes() + watcherBytes;
    }

    /// What {@link #bytes} would be if `watcher` were the only watcher.
    public long bytesOf(long watcher) {
        Watcher state = watchers.get(watcher);
        return state == null ? 0 : state.ownBytes() + state.pathBytes();
    }

    /// The number of watchers that have at least one watch.
    public int watcherCount() {
        return watchersWithWatches;
    }

    /// Receives each (watcher, path) pair once, in no particular order. Used for admin commands.
    public interface Visitor {
        void visit(long watcher, String path);
    }

    public void forEach(Visitor visitor) {
        watchedPaths.forEach(watchedPath -> {
            String path = WatchedPath.path(watchedPath);
            for (int i = 0; i < WatchedPath.size(watchedPath); i++) {
                if (WatchedPath.modes(watchedPath, i) != 0) {
                    visitor.visit(WatchedPath.watcher(watchedPath, i), path);
                }
            }
        });
    }

    // ---- events

    /// Fires the watches for a change of `path`, and removes the one-shot watches that fired.
    ///
    /// @param type CREATED, DELETED or DATA_CHANGED. The first two also fire CHILDREN_CHANGED on the parent
    public void fire(EventType type, String path, Delivery delivery) {
        lookup++;
        notifyDataWatchers(type, path, delivery);
        if (type == EventType.DELETED) {
            // Use the same lookup, so that a watcher with a data watch and a child watch is notified only once.
            notifyPath(type, path, Watcher.IN_CHILD_TABLE, delivery);
        }
        if (type != EventType.DATA_CHANGED) {
            lookup++;
            notifyPath(EventType.CHILDREN_CHANGED, ZnodePath.parent(path), Watcher.IN_CHILD_TABLE, delivery);
        }
    }

    private void notifyDataWatchers(EventType type, String path, Delivery delivery) {
        notifyPath(type, path, Watcher.IN_DATA_TABLE, delivery);
        if (recursiveCount > 0) {
            String ancestor = path;
            while (ancestor.length() > 1) {
                ancestor = ZnodePath.parent(ancestor);
                byte[] watchedPath = watchedPaths.get(ancestor);
                if (watchedPath != null) {
                    notifyEach(watchedPath, Watcher.RECURSIVE, type, path, delivery);
                }
            }
        }
    }

    /// Notifies the watchers of `path` itself that have any of `modes`, and removes the one-shot watches that
    /// fired.
    private void notifyPath(EventType type, String path, int modes, Delivery delivery) {
        byte[] watchedPath = watchedPaths.get(path);
        if (watchedPath != null) {
            notifyEach(watchedPath, modes, type, path, delivery);
            removeOneShots(watchedPath, modes);
        }
    }

    private void notifyEach(byte[] watchedPath, int modes, EventType type, String path, Delivery delivery) {
        for (int i = 0; i < WatchedPath.size(watchedPath); i++) {
            if ((WatchedPath.modes(watchedPath, i) & modes) != 0) {
                long watcher = WatchedPath.watcher(watchedPath, i);
                if (requireWatcher(watcher).markNotified(lookup)) {
                    delivery.deliver(watcher, type, path);
                }
            }
        }
    }

    private void removeOneShots(byte[] watchedPath, int modes) {
        int fired = modes & Watcher.ONE_SHOT;
        boolean any = false;
        for (int i = 0; i < WatchedPath.size(watchedPath); i++) {
            int before = WatchedPath.modes(watchedPath, i);
            int after = before & ~fired;
            any |= after != before;
            updateCounts(before, after);
            if (before != 0 && after == 0) {
                onPathRemoved(WatchedPath.watcher(watchedPath, i), watchedPath);
            }
        }
        if (any) {
            watchedPaths.put(WatchedPath.withoutModes(watchedPath, fired));
        }
    }
}
