package io.quorate.tree;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A persistent B-tree made of plain arrays. An update returns a new tree that shares all pages except those on
/// the path to the changed entry.
///
/// A page is an array: slot 0 holds an optional search index, and the entries follow. A leaf entry is one or
/// two objects, the first of which is the key. A branch entry is a separator and a child page. A separator is
/// less than or equal to all keys in its child page, and greater than all keys in earlier pages. The exception
/// is the first separator of a page, which is only guaranteed to be less than the second. All leaves have the
/// same depth, so a tree of up to 32 entries, the common case, is a single array. Pages are never empty. A page
/// that becomes small is merged with a neighbor that has room.
///
/// Lookups take a probe, which may have a different type than the keys.
///
/// @param <S> the concrete subclass
abstract sealed class CopyOnWriteBTree<S extends CopyOnWriteBTree<S>> permits OrderedMap, Children {
    /// The maximum number of entries per page.
    static final int MAX_ENTRIES = 32;

    /// The array index of the first entry in a page.
    static final int FIRST_ENTRY = 1;

    /// A page with fewer entries is merged with a neighbor if possible.
    static final int MERGE_THRESHOLD = MAX_ENTRIES / 4;

    /// The maximum number of entries in a merged or bulk-loaded page. A full page would split on the next
    /// insertion.
    private static final int MAX_FILL = MAX_ENTRIES * 7 / 8;

    /// The number of bits per level in a position.
    static final int POSITION_BITS = 6;

    /// The number of array slots per branch entry.
    static final int BRANCH_STRIDE = 2;

    final Object[] root;
    final int height;
    private final int size;

    CopyOnWriteBTree(Object[] root, int height, int size) {
        this.root = root;
        this.height = height;
        this.size = size;
    }

    /// The number of array slots per leaf entry: one or two.
    abstract int leafStride();

    /// Returns the index of the entry in `page` that matches `probe`, or `-1 - insertionPoint`.
    abstract int search(Object[] page, int stride, Object probe);

    /// Returns the separator for `key`, which may outlive the entry. The separator for a separator is itself.
    abstract Object separator(Object key);

    abstract S of(Object[] root, int height, int size);

    /// Builds the search index for slot 0 of `page`; null for none.
    @Nullable
    Object buildIndex(Object[] page, int stride) {
        return null;
    }

    /// Updates the search index `before` after entry `i` was inserted into `page`.
    @Nullable
    Object indexAfterInsert(@Nullable Object before, Object[] page, int stride, int i) {
        return null;
    }

    /// Updates the search index `before` after entry `i` was removed.
    @Nullable
    Object indexAfterRemove(@Nullable Object before, int i) {
        return null;
    }

    public final int size() {
        return size;
    }

    public final boolean isEmpty() {
        return size == 0;
    }

    final int stride(int level) {
        return level == 0 ? leafStride() : BRANCH_STRIDE;
    }

    static int entryCount(Object[] page, int stride) {
        return (page.length - FIRST_ENTRY) / stride;
    }

    static Object key(Object[] page, int stride, int i) {
        return page[FIRST_ENTRY + stride * i];
    }

    /// Returns the last slot of entry `i`: its value or its child page.
    static Object value(Object[] page, int stride, int i) {
        return page[FIRST_ENTRY + stride * i + stride - 1];
    }

    static Object[] childPage(Object[] page, int i) {
        return (Object[]) value(page, BRANCH_STRIDE, i);
    }

    /// Returns the value of the entry that matches `probe`, or null.
    final @Nullable Object lookup(Object probe) {
        Object[] page = root;
        for (int level = height; level > 0; level--) {
            page = childPage(page, childIndex(page, probe));
        }
        int stride = leafStride();
        int i = search(page, stride, probe);
        return i < 0 ? null : value(page, stride, i);
    }

    /// Returns the position of the entry that matches `probe`, or `~position` of the insertion point if there
    /// is none. A position encodes the entry index at each level, with the leaf in the lowest bits. It saves a
    /// second search, and is valid only for this instance of the tree.
    final long positionOf(Object probe) {
        Object[] page = root;
        long position = 0;
        for (int level = height; level > 0; level--) {
            int i = childIndex(page, probe);
            position = (position << POSITION_BITS) | i;
            page = childPage(page, i);
        }
        int i = search(page, leafStride(), probe);
        return i >= 0 ? (position << POSITION_BITS) | i : ~((position << POSITION_BITS) | ~i);
    }

    static int indexAt(long position, int level) {
        return (int) (position >>> (POSITION_BITS * level)) & ((1 << POSITION_BITS) - 1);
    }

    /// Returns the leaf that `position` is in.
    final Object[] leafAt(long position) {
        Object[] page = root;
        for (int level = height; level > 0; level--) {
            page = childPage(page, indexAt(position, level));
        }
        return page;
    }

    /// The index of the child page in whose range `probe` falls.
    final int childIndex(Object[] page, Object probe) {
        int i = search(page, BRANCH_STRIDE, probe);
        return i >= 0 ? i : Math.max(0, -i - 2);
    }

    /// Returns a copy with `entry` inserted or replaced at a position from {@link #positionOf}.
    final S withEntryAt(long position, Object... entry) {
        return position < 0 ? insertAt(~position, entry) : of(replace(root, height, position, entry), height, size);
    }

    private Object[] replace(Object[] page, int level, long position, Object[] entry) {
        int i = indexAt(position, level);
        if (level > 0) {
            return withChildPage(page, i, replace(childPage(page, i), level - 1, position, entry));
        }
        Object[] copy = page.clone();
        System.arraycopy(entry, 0, copy, FIRST_ENTRY + entry.length * i, entry.length);
        return copy;
    }

    private static Object[] withChildPage(Object[] page, int i, Object[] child) {
        Object[] copy = page.clone();
        copy[FIRST_ENTRY + BRANCH_STRIDE * i + 1] = child;
        return copy;
    }

    private S insertAt(long position, Object[] entry) {
        Object[] page = insert(root, height, position, entry);
        if (!isOverfull(page, height)) {
            return of(page, height, size + 1);
        }
        Object[] parent =
                split(new Object[] {null, separator(key(page, stride(height), 0)), page}, 0, height, position);
        return of(parent, height + 1, size + 1);
    }

    private boolean isOverfull(Object[] page, int level) {
        return entryCount(page, stride(level)) > MAX_ENTRIES;
    }

    /// May return a page with one entry too many, which the caller must split.
    private Object[] insert(Object[] page, int level, long position, Object[] entry) {
        int i = indexAt(position, level);
        if (level == 0) {
            return with(page, i, entry);
        }
        Object[] child = insert(childPage(page, i), level - 1, position, entry);
        Object[] copy = withChildPage(page, i, child);
        return isOverfull(child, level - 1) ? split(copy, i, level - 1, position) : copy;
    }

    /// Returns a copy of `page` with its child `i` split in two. The child is at `level`, and overflowed
    /// because of an insertion at `position`.
    private Object[] split(Object[] page, int i, int level, long position) {
        Object[] full = childPage(page, i);
        int stride = stride(level);
        int entries = entryCount(full, stride);
        int inserted = indexAt(position, level) + (level == 0 ? 0 : 1);
        // Split in the middle, unless the new entry is the last. Keys often arrive in ascending order
        // (sequential znodes, session ids), which would leave all pages half empty.
        int cut = inserted == entries - 1 ? inserted : entries / 2;
        Object[] left = slice(full, stride, 0, cut);
        Object[] right = slice(full, stride, cut, entries);
        Object[] copy = with(withChildPage(page, i, left), i + 1, separator(key(right, stride, 0)), right);
        if (i == 0) {
            // Keys less than the first separator also go into the first child, so that separator may be greater
            // than the new one. Recompute it.
            copy[FIRST_ENTRY] = separator(key(left, stride, 0));
            withIndex(copy, BRANCH_STRIDE);
        }
        return copy;
    }

    /// Returns a copy without the entry at `position`, or this tree if `position` is negative.
    @SuppressWarnings("unchecked")
    final S withoutEntryAt(long position) {
        if (position < 0) {
            return (S) this;
        }
        Object[] page = remove(root, height, position);
        int level = entryCount(page, stride(height)) == 0 ? 0 : height;
        while (level > 0 && entryCount(page, BRANCH_STRIDE) == 1) {
            page = childPage(page, 0);
            level--;
        }
        return of(page, level, size - 1);
    }

    private Object[] remove(Object[] page, int level, long position) {
        int i = indexAt(position, level);
        if (level == 0) {
            return without(page, leafStride(), i);
        }
        Object[] child = remove(childPage(page, i), level - 1, position);
        int stride = stride(level - 1);
        int entries = entryCount(child, stride);
        if (entries == 0) {
            return without(page, BRANCH_STRIDE, i);
        }
        Object[] copy = withChildPage(page, i, child);
        if (entries < MERGE_THRESHOLD) {
            if (i > 0 && canMerge(childPage(page, i - 1), child, stride)) {
                return merge(copy, i - 1, level - 1);
            }
            if (i + 1 < entryCount(page, BRANCH_STRIDE) && canMerge(child, childPage(page, i + 1), stride)) {
                return merge(copy, i, level - 1);
            }
        }
        return copy;
    }

    /// Whether both are the same array, which implies that the page is unchanged.
    @SuppressWarnings("ReferenceEquality")
    static boolean isSamePage(Object[] page, Object[] other) {
        return page == other;
    }

    private static boolean canMerge(Object[] left, Object[] right, int stride) {
        return entryCount(left, stride) + entryCount(right, stride) <= MAX_FILL;
    }

    /// Returns a copy of `page` with its children `i` and `i + 1`, which are at `level`, merged into one.
    private Object[] merge(Object[] page, int i, int level) {
        Object[] left = childPage(page, i);
        Object[] right = childPage(page, i + 1);
        Object[] both = Arrays.copyOf(left, left.length + right.length - FIRST_ENTRY);
        System.arraycopy(right, FIRST_ENTRY, both, left.length, right.length - FIRST_ENTRY);
        if (level > 0) {
            // The first separator of the right page may be greater than keys below it. Use the parent's
            // separator.
            both[left.length] = key(page, BRANCH_STRIDE, i + 1);
        }
        return withChildPage(without(page, BRANCH_STRIDE, i + 1), i, withIndex(both, stride(level)));
    }

    private Object[] withIndex(Object[] page, int stride) {
        page[0] = buildIndex(page, stride);
        return page;
    }

    /// Returns a new page with the entries from `from` to `to` (exclusive).
    private Object[] slice(Object[] page, int stride, int from, int to) {
        Object[] slice = new Object[FIRST_ENTRY + stride * (to - from)];
        System.arraycopy(page, FIRST_ENTRY + stride * from, slice, FIRST_ENTRY, slice.length - FIRST_ENTRY);
        return withIndex(slice, stride);
    }

    /// Returns a copy of `page` with `entry` inserted at index `i`.
    final Object[] with(Object[] page, int i, Object... entry) {
        int at = FIRST_ENTRY + entry.length * i;
        Object[] copy = new Object[page.length + entry.length];
        System.arraycopy(page, FIRST_ENTRY, copy, FIRST_ENTRY, at - FIRST_ENTRY);
        System.arraycopy(entry, 0, copy, at, entry.length);
        System.arraycopy(page, at, copy, at + entry.length, page.length - at);
        copy[0] = indexAfterInsert(page[0], copy, entry.length, i);
        return copy;
    }

    final Object[] without(Object[] page, int stride, int i) {
        int at = FIRST_ENTRY + stride * i;
        Object[] copy = new Object[page.length - stride];
        System.arraycopy(page, FIRST_ENTRY, copy, FIRST_ENTRY, at - FIRST_ENTRY);
        System.arraycopy(page, at + stride, copy, at, copy.length - at);
        copy[0] = indexAfterRemove(page[0], i);
        return copy;
    }

    /// Builds a tree from `entries`, which must be in strictly ascending order. Cheaper than inserting one by
    /// one.
    final S bulkLoad(List<Object> entries) {
        int stride = leafStride();
        Object[] page = new Object[FIRST_ENTRY + entries.size()];
        System.arraycopy(entries.toArray(), 0, page, FIRST_ENTRY, entries.size());
        int level = 0;
        while (isOverfull(page, level)) {
            page = buildParentLevel(page, stride(level));
            level++;
        }
        return of(withIndex(page, stride(level)), level, entries.size() / stride);
    }

    /// Splits `page` into pages of nearly equal size, and returns their parent page.
    private Object[] buildParentLevel(Object[] page, int stride) {
        int entries = entryCount(page, stride);
        int pages = (entries + MAX_FILL - 1) / MAX_FILL;
        Object[] parent = new Object[FIRST_ENTRY + BRANCH_STRIDE * pages];
        for (int p = 0; p < pages; p++) {
            int from = (int) ((long) entries * p / pages);
            int to = (int) ((long) entries * (p + 1) / pages);
            Object key = key(page, stride, from);
            parent[FIRST_ENTRY + BRANCH_STRIDE * p] = separator(key);
            parent[FIRST_ENTRY + BRANCH_STRIDE * p + 1] = slice(page, stride, from, to);
        }
        return parent;
    }

    final BTreeCursor cursor() {
        return new BTreeCursor(this);
    }
}
