package io.quorate.tree;

import java.util.Iterator;
import java.util.Map;
import java.util.NoSuchElementException;

/// Iterates over the keys of a B-tree in ascending order.
final class BTreeCursor implements Iterator<Object> {
    private final CopyOnWriteBTree<?> tree;
    private final int stride;

    /// For each level, the current page. `indexes` has the current entry of each page.
    private final Object[][] pages;

    private final int[] indexes;

    /// Prevents the JIT compiler from eliminating the prefetching reads.
    @SuppressWarnings("UnusedVariable")
    private int touched;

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

    /// Moves to the first entry that is not less than `probe`, and returns whether it is equal.
    boolean seek(Object probe) {
        for (int level = tree.height; level > 0; level--) {
            indexes[level] = tree.childIndex(pages[level], probe);
            pages[level - 1] = CopyOnWriteBTree.childPage(pages[level], indexes[level]);
        }
        int i = tree.search(pages[0], stride, probe);
        indexes[0] = i >= 0 ? i : -i - 1;
        skipExhaustedLeaf();
        return i >= 0;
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

    @Override
    public boolean hasNext() {
        return !isExhausted(0);
    }

    @Override
    public Object next() {
        if (!hasNext()) {
            throw new NoSuchElementException();
        }
        Object key = CopyOnWriteBTree.key(pages[0], stride, indexes[0]++);
        skipExhaustedLeaf();
        return key;
    }

    /// At the start of a leaf, reads from all its keys that are arrays, so that the CPU handles their cache misses in
    /// parallel.
    void prefetchLeaf() {
        if (indexes[0] == 0) {
            int sum = 0;
            for (Object key : pages[0]) {
                sum += key instanceof byte[] bytes ? bytes[bytes.length - 1] + bytes[bytes.length >> 1] : 0;
            }
            touched = sum;
        }
    }

    /// Like {@link #next}, but returns the key with its value.
    Map.Entry<Object, Object> nextEntry() {
        Object[] leaf = pages[0];
        int i = indexes[0];
        return Map.entry(next(), CopyOnWriteBTree.value(leaf, stride, i));
    }
}
