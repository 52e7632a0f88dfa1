package io.quorate.recipe;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The znodes of a {@link Mirror} by their names, with their size.
final class ZnodeCopy<T> {
    // A wrong path must not fill the application's heap.
    private static final int MAX_ZNODES = 100_000;
    private static final long MAX_MIB = 64;

    static final String LIMITS = "a view holds at most " + MAX_ZNODES + " znodes and " + MAX_MIB + " MiB";

    /// Those that the client may not read.
    final Set<String> denied = new LinkedHashSet<>();

    private final SortedChildren<T> values = new SortedChildren<>();

    /// The bytes of each znode that was found since {@link #restart}; 0 until it is read.
    private final Map<String, Integer> sizes = new HashMap<>();

    private long totalBytes;
    private boolean restarted;

    /// The next {@link #values} lacks the znodes that were not found again.
    void restart() {
        sizes.clear();
        totalBytes = 0;
        restarted = true;
    }

    /// @return whether the name is new
    boolean add(String name) {
        return sizes.putIfAbsent(name, 0) == null;
    }

    /// @param sizeBytes positive
    /// @return whether this is the first value since the znode was found
    boolean put(String name, @Nullable T value, int sizeBytes) {
        int before = Objects.requireNonNullElse(sizes.put(name, sizeBytes), 0);
        totalBytes += sizeBytes - before;
        denied.remove(name);
        values.put(name, value);
        return before == 0;
    }

    void remove(String name) {
        values.remove(name);
        denied.remove(name);
        totalBytes -= Objects.requireNonNullElse(sizes.remove(name), 0);
    }

    /// @return whether it was not denied before
    boolean deny(String name) {
        boolean isNews = !denied.contains(name);
        remove(name);
        denied.add(name);
        return isNews;
    }

    /// @param children the number that one znode has, whether they are listed or not
    boolean exceedsLimits(int children) {
        return Math.max(sizes.size() + denied.size(), children) > MAX_ZNODES || totalBytes > MAX_MIB << 20;
    }

    void clear() {
        restart();
        values.clear();
        denied.clear();
    }

    /// The same object as long as no value has changed.
    List<T> values() {
        if (restarted) {
            restarted = false;
            values.retainAll(sizes.keySet());
        }
        return values.values();
    }
}
