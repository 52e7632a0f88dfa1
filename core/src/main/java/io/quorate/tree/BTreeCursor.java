package io.quorate.tree;

import java.util.NoSuchElementException;

/// A position in a B-tree: at an entry, or at the end.
final class BTreeCursor {
    private final CopyOnWriteBTree<?> tree;
    private final int stride;

    /// For each level, the current page. `indexes` has the current entry of each page.
    private final Object[][] pages;

    private final int[] indexes;

    BTreeCursor(CopyOnWriteBTree<?> tree) {
        this.tree = tree;
        stride = tree.leafStride();
        pages = new Object[tree.height + 1][];
        indexes = new int[tree.height + 1];
        pages[tree.height] = tree.root;
        descend(tree.height);
    }

    private void descend(int from) {
        for (int level = from; level > 0; level--) {
            pages[level - 1] = CopyOnWriteBTree.childPage(pages[level], indexes[level]);
            indexes[level - 1] = 0;
        }
    }

    /// Moves to the first entry that is not less than `probe`.
    void seek(Object probe) {
        for (int level = tree.height; level > 0; level--) {
            indexes[level] = tree.childIndex(pages[level], probe);
            pages[level - 1] = CopyOnWriteBTree.childPage(pages[level], indexes[level]);
        }
        int i = tree.search(pages[0], stride, probe);
        indexes[0] = i >= 0 ? i : -i - 1;
        skipExhaustedLeaf();
    }

    /// Moves to the next leaf, if the current leaf is exhausted and is not the last.
    private void skipExhaustedLeaf() {
        int level = 0;
        while (isExhausted(level) && level < tree.height) {
            level++;
            indexes[level]++;
        }
        if (!isExhausted(level)) {
            descend(level);
        }
    }

    private boolean isExhausted(int level) {
        return indexes[level] >= CopyOnWriteBTree.entryCount(pages[level], tree.stride(level));
    }

    boolean atEnd() {
        return isExhausted(0);
    }

    Object key() {
        return CopyOnWriteBTree.key(pages[0], stride, indexes[0]);
    }

    Object value() {
        return CopyOnWriteBTree.value(pages[0], stride, indexes[0]);
    }

    void advance() {
        if (atEnd()) {
            throw new NoSuchElementException();
        }
        indexes[0]++;
        skipExhaustedLeaf();
    }
}
