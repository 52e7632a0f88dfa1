package io.quorate.tree;

import java.util.NoSuchElementException;

/// A position in a B-tree: at an entry, or at the end.
final class BTreeCursor {
    private final CopyOnWriteBTree<?> all;
    private final int stride;

    /// For each level, the current page; the next field holds the entry index within it.
    private final Object[][] pages;

    private final int[] at;

    BTreeCursor(CopyOnWriteBTree<?> all) {
        this.all = all;
        stride = all.leafStride();
        pages = new Object[all.height + 1][];
        at = new int[all.height + 1];
        pages[all.height] = all.root;
        descend(all.height);
    }

    private void descend(int from) {
        for (int level = from; level > 0; level--) {
            pages[level - 1] = CopyOnWriteBTree.below(pages[level], at[level]);
            at[level - 1] = 0;
        }
    }

    /// Moves to the first entry that is not less than `probe`.
    void seek(Object probe) {
        for (int level = all.height; level > 0; level--) {
            at[level] = all.covering(pages[level], probe);
            pages[level - 1] = CopyOnWriteBTree.below(pages[level], at[level]);
        }
        int i = all.search(pages[0], stride, probe);
        at[0] = i >= 0 ? i : -i - 1;
        climb();
    }

    /// Moves to the next leaf, if the current leaf is exhausted and is not the last.
    private void climb() {
        int level = 0;
        while (isUsedUp(level) && level < all.height) {
            level++;
            at[level]++;
        }
        if (!isUsedUp(level)) {
            descend(level);
        }
    }

    private boolean isUsedUp(int level) {
        return at[level] >= CopyOnWriteBTree.entries(pages[level], all.stride(level));
    }

    boolean atEnd() {
        return isUsedUp(0);
    }

    Object key() {
        return CopyOnWriteBTree.key(pages[0], stride, at[0]);
    }

    Object value() {
        return CopyOnWriteBTree.value(pages[0], stride, at[0]);
    }

    void advance() {
        if (atEnd()) {
            throw new NoSuchElementException();
        }
        at[0]++;
        climb();
    }
}
