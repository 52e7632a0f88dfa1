package io.quorate.recipe;

import io.quorate.model.Stat;
import io.quorate.model.ZnodePath;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The znodes that a {@link Mirror} has found, by their paths without the chroot.
final class MirroredZnodes<T> {
    // A wrong path must not fill the application's heap.
    private static final int MAX_ZNODES = 100_000;
    private static final long MAX_MIB = 64;

    static final String LIMITS = "a view holds at most " + MAX_ZNODES + " znodes and " + MAX_MIB + " MiB";

    /// Those that the client may not read.
    final Set<String> denied = new LinkedHashSet<>();

    /// For each znode with children, how many were found.
    final NavigableMap<String, Integer> childCounts = new TreeMap<>();

    /// The bytes of each znode that was found since {@link #restart}; 0 until it is read.
    private final Map<String, Integer> sizes = new HashMap<>();

    private final String top;
    private SortedZnodes<T> values = new SortedZnodes<>();
    private SortedZnodes<T> beforeRestart = values;
    private long totalBytes;

    MirroredZnodes(String top) {
        this.top = top;
    }

    /// The next {@link #values} lacks the znodes that were not found again.
    void restart() {
        sizes.clear();
        childCounts.clear();
        totalBytes = 0;
        beforeRestart = values;
    }

    /// @return whether the znode is new
    boolean add(String znode) {
        boolean isNew = sizes.putIfAbsent(znode, 0) == null;
        if (isNew && !znode.equals(top)) {
            childCounts.merge(ZnodePath.parent(znode), 1, Integer::sum);
        }
        return isNew;
    }

    /// @param sizeBytes positive
    /// @return whether this is the first value since the znode was found
    boolean put(String znode, @Nullable T value, Stat stat, int sizeBytes) {
        add(znode);
        int before = Objects.requireNonNullElse(sizes.put(znode, sizeBytes), 0);
        totalBytes += sizeBytes - before;
        denied.remove(znode);
        set(
                znode,
                value == null
                        ? null
                        : new SortedZnodes.Entry<>(znode, value, stat.version(), stat.mzxid(), stat.aversion()));
        return before == 0;
    }

    private void set(String znode, SortedZnodes.@Nullable Entry<T> entry) {
        if (entry != null) {
            values = values.with(entry);
        } else if (values.find(znode) != null) {
            values = values.without(znode);
        }
    }

    void remove(String znode) {
        set(znode, null);
        denied.remove(znode);
        Integer bytes = sizes.remove(znode);
        totalBytes -= Objects.requireNonNullElse(bytes, 0);
        if (bytes != null && !znode.equals(top)) {
            childCounts.computeIfPresent(ZnodePath.parent(znode), (parent, count) -> count == 1 ? null : count - 1);
        }
    }

    /// @return whether it was not denied before
    boolean deny(String znode) {
        boolean isNews = !denied.contains(znode);
        remove(znode);
        add(znode);
        denied.add(znode);
        return isNews;
    }

    boolean matches(String znode, Stat stat) {
        SortedZnodes.Entry<T> entry = values.find(znode);
        return entry != null && entry.mzxid() == stat.mzxid() && entry.aversion() == stat.aversion();
    }

    /// @param children the number that one znode has, whether they are listed or not
    boolean exceedsLimits(int children) {
        return Math.max(sizes.size(), children) > MAX_ZNODES || totalBytes > MAX_MIB << 20;
    }

    void clear() {
        values = new SortedZnodes<>();
        restart();
        denied.clear();
    }

    /// The same object as long as no znode has changed.
    SortedZnodes<T> values() {
        if (beforeRestart.size() > 0) {
            beforeRestart.forEach(entry -> {
                if (!sizes.containsKey(entry.path())) {
                    set(entry.path(), null);
                }
            });
            beforeRestart = new SortedZnodes<>();
        }
        return values;
    }
}
