package io.quorate.tree;

import java.util.List;
import java.util.concurrent.TimeUnit;

/// The names of the large parent that was listed last. The tree caches only short lists, but a long one is often
/// asked for many times at once: by all its watchers, or by a client in a loop.
public final class LastList {
    public static final int MIN_CHILDREN = 1000;

    /// The cache keeps the children in memory, even deleted ones.
    private static final long LIFETIME_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private Children children = Children.EMPTY;
    private List<String> names = List.of();
    private long expiryNanos = Long.MIN_VALUE;

    @SuppressWarnings("ReferenceEquality") // a change of the names makes a new instance
    public List<String> namesOf(Znode parent) {
        if (parent.childCount() < MIN_CHILDREN) {
            return parent.childNameList();
        }
        if (children != parent.children()) {
            children = parent.children();
            names = parent.childNameList();
        }
        return names;
    }

    public void onTick(long nowNanos) {
        if (nowNanos >= expiryNanos) {
            children = Children.EMPTY;
            names = List.of();
            expiryNanos = nowNanos + LIFETIME_NANOS;
        }
    }
}
