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
    static final int PAGE_ENTRIES = 32;

    /// The array index of the first entry in a page.
    static final int ENTRIES_AT = 1;

    /// A page with fewer entries is merged with a neighbor if possible.
    private static final int FEW_ENTRIES = PAGE_ENTRIES / 4;

    /// The maximum number of entries in a merged or bulk-loaded page. A full page would split on the next
    /// insertion.
    private static final int ROOMY_ENTRIES = PAGE_ENTRIES * 7 / 8;

    /// The number of bits per level in a position.
    private static final int PLACE_BITS = 6;

    /// The number of array slots per branch entry.
    private static final int BRANCH = 2;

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

    /// @param key the key of a leaf entry, or a separator
    abstract int compare(Object probe, Object key);

    /// Returns the separator for `key`, which may outlive the entry. The separator for a separator is itself.
    abstract Object separator(Object key);

    abstract S of(Object[] root, int height, int size);

    /// Builds the search index for slot 0 of `page`; null for none.
    @Nullable
    Object guide(Object[] page, int stride) {
        return null;
    }

    /// Updates the search index `before` after entry `i` was inserted into `page`.
    @Nullable
    Object guideWith(@Nullable Object before, Object[] page, int stride, int i) {
        return null;
    }

    /// Updates the search index `before` after entry `i` was removed.
    @Nullable
    Object guideWithout(@Nullable Object before, int i) {
        return null;
    }

    public final int size() {
        return size;
    }

    public final boolean isEmpty() {
        return size == 0;
    }

    final int stride(int level) {
        return level == 0 ? leafStride() : BRANCH;
    }

    static int entries(Object[] page, int stride) {
        return (page.length - ENTRIES_AT) / stride;
    }

    static Object key(Object[] page, int stride, int i) {
        return page[ENTRIES_AT + stride * i];
    }

    /// Returns the last slot of entry `i`: its value or its child page.
    static Object value(Object[] page, int stride, int i) {
        return page[ENTRIES_AT + stride * i + stride - 1];
    }

    static Object[] below(Object[] page, int i) {
        return (Object[]) value(page, BRANCH, i);
    }

    /// Returns the value of the entry that matches `probe`, or null.
    final @Nullable Object lookUp(Object probe) {
        Object[] page = root;
        for (int level = height; level > 0; level--) {
            page = below(page, covering(page, probe));
        }
        int stride = leafStride();
        int i = search(page, stride, probe);
        return i < 0 ? null : value(page, stride, i);
    }

    /// Returns the position of the entry that matches `probe`, or `~position` of the insertion point if there
    /// is none. A position encodes the entry index at each level, with the leaf in the lowest bits. It saves a
    /// second search, and is valid only for this instance of the tree.
    final long placeOf(Object probe) {
        Object[] page = root;
        long place = 0;
        for (int level = height; level > 0; level--) {
            int i = covering(page, probe);
            place = (place << PLACE_BITS) | i;
            page = below(page, i);
        }
        int i = search(page, leafStride(), probe);
        return i >= 0 ? (place << PLACE_BITS) | i : ~((place << PLACE_BITS) | ~i);
    }

    /// Like {@link #placeOf}, but needs only one comparison if `probe` is greater than all keys, as is usual
    /// for sequential znodes.
    final long placeOfNext(Object probe) {
        Object[] page = root;
        long place = 0;
        for (int level = height; level > 0; level--) {
            int last = entries(page, BRANCH) - 1;
            place = (place << PLACE_BITS) | last;
            page = below(page, last);
        }
        int stride = leafStride();
        int entries = entries(page, stride);
        boolean isLast = entries == 0 || compare(probe, key(page, stride, entries - 1)) > 0;
        return isLast ? ~((place << PLACE_BITS) | entries) : placeOf(probe);
    }

    private static int indexAt(long place, int level) {
        return (int) (place >>> (PLACE_BITS * level)) & ((1 << PLACE_BITS) - 1);
    }

    final Object keyAt(long place) {
        Object[] page = root;
        for (int level = height; level > 0; level--) {
            page = below(page, indexAt(place, level));
        }
        return key(page, leafStride(), indexAt(place, 0));
    }

    /// Returns the index of the entry in `page` that matches `probe`, or `-1 - insertionPoint`.
    int search(Object[] page, int stride, Object probe) {
        return search(page, stride, probe, 0, entries(page, stride));
    }

    /// Binary search among the entries from `from` to `to` (exclusive).
    final int search(Object[] page, int stride, Object probe, int from, int to) {
        int low = from;
        int high = to - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            int order = compare(probe, key(page, stride, middle));
            if (order == 0) {
                return middle;
            }
            if (order > 0) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return -low - 1;
    }

    /// The index of the child page in whose range `probe` falls.
    final int covering(Object[] page, Object probe) {
        int i = search(page, BRANCH, probe);
        return i >= 0 ? i : Math.max(0, -i - 2);
    }

    /// Returns a copy with `entry` inserted or replaced at a position from {@link #placeOf}.
    final S withEntryAt(long place, Object... entry) {
        return place < 0 ? inserted(~place, entry) : of(replace(root, height, place, entry), height, size);
    }

    private Object[] replace(Object[] page, int level, long place, Object[] entry) {
        int i = indexAt(place, level);
        if (level > 0) {
            return withBelow(page, i, replace(below(page, i), level - 1, place, entry));
        }
        Object[] copy = page.clone();
        System.arraycopy(entry, 0, copy, ENTRIES_AT + entry.length * i, entry.length);
        return copy;
    }

    private static Object[] withBelow(Object[] page, int i, Object[] child) {
        Object[] copy = page.clone();
        copy[ENTRIES_AT + BRANCH * i + 1] = child;
        return copy;
    }

    private S inserted(long place, Object[] entry) {
        Object[] page = insert(root, height, place, entry);
        if (!isOverfull(page, height)) {
            return of(page, height, size + 1);
        }
        Object[] above = split(new Object[] {null, separator(key(page, stride(height), 0)), page}, 0, height, place);
        return of(above, height + 1, size + 1);
    }

    private boolean isOverfull(Object[] page, int level) {
        return entries(page, stride(level)) > PAGE_ENTRIES;
    }

    /// May return a page with one entry too many, which the caller must split.
    private Object[] insert(Object[] page, int level, long place, Object[] entry) {
        int i = indexAt(place, level);
        if (level == 0) {
            return with(page, i, entry);
        }
        Object[] child = insert(below(page, i), level - 1, place, entry);
        Object[] copy = withBelow(page, i, child);
        return isOverfull(child, level - 1) ? split(copy, i, level - 1, place) : copy;
    }

    /// Returns a copy of `page` with its child `i` split in two. The child is at `level`, and overflowed
    /// because of an insertion at `position`.
    private Object[] split(Object[] page, int i, int level, long place) {
        Object[] full = below(page, i);
        int stride = stride(level);
        int entries = entries(full, stride);
        int inserted = indexAt(place, level) + (level == 0 ? 0 : 1);
        // Split in the middle, unless the new entry is the last. Keys often arrive in ascending order
        // (sequential znodes, session ids), which would leave all pages half empty.
        int cut = inserted == entries - 1 ? inserted : entries / 2;
        Object[] left = slice(full, stride, 0, cut);
        Object[] right = slice(full, stride, cut, entries);
        Object[] copy = with(withBelow(page, i, left), i + 1, separator(key(right, stride, 0)), right);
        if (i == 0) {
            // Keys less than the first separator also go into the first child, so that separator may be greater
            // than the new one. Recompute it.
            copy[ENTRIES_AT] = separator(key(left, stride, 0));
            guided(copy, BRANCH);
        }
        return copy;
    }

    /// Returns a copy without the entry at `position`, or this tree if `position` is negative.
    @SuppressWarnings("unchecked")
    final S withoutEntryAt(long place) {
        if (place < 0) {
            return (S) this;
        }
        Object[] page = remove(root, height, place);
        int level = entries(page, stride(height)) == 0 ? 0 : height;
        while (level > 0 && entries(page, BRANCH) == 1) {
            page = below(page, 0);
            level--;
        }
        return of(page, level, size - 1);
    }

    private Object[] remove(Object[] page, int level, long place) {
        int i = indexAt(place, level);
        if (level == 0) {
            return without(page, leafStride(), i);
        }
        Object[] child = remove(below(page, i), level - 1, place);
        int stride = stride(level - 1);
        int entries = entries(child, stride);
        if (entries == 0) {
            return without(page, BRANCH, i);
        }
        Object[] copy = withBelow(page, i, child);
        if (entries < FEW_ENTRIES) {
            if (i > 0 && fit(below(page, i - 1), child, stride)) {
                return joined(copy, i - 1, level - 1);
            }
            if (i + 1 < entries(page, BRANCH) && fit(child, below(page, i + 1), stride)) {
                return joined(copy, i, level - 1);
            }
        }
        return copy;
    }

    /// Whether both are the same array, which implies that the page is unchanged.
    @SuppressWarnings("ReferenceEquality")
    static boolean shared(Object[] page, Object[] other) {
        return page == other;
    }

    private static boolean fit(Object[] left, Object[] right, int stride) {
        return entries(left, stride) + entries(right, stride) <= ROOMY_ENTRIES;
    }

    /// Returns a copy of `page` with its children `i` and `i + 1`, which are at `level`, merged into one.
    private Object[] joined(Object[] page, int i, int level) {
        Object[] left = below(page, i);
        Object[] right = below(page, i + 1);
        Object[] both = Arrays.copyOf(left, left.length + right.length - ENTRIES_AT);
        System.arraycopy(right, ENTRIES_AT, both, left.length, right.length - ENTRIES_AT);
        if (level > 0) {
            // The first separator of the right page may be greater than keys below it. Use the parent's
            // separator.
            both[left.length] = key(page, BRANCH, i + 1);
        }
        return withBelow(without(page, BRANCH, i + 1), i, guided(both, stride(level)));
    }

    private Object[] guided(Object[] page, int stride) {
        page[0] = guide(page, stride);
        return page;
    }

    /// Returns a new page with the entries from `from` to `to` (exclusive).
    private Object[] slice(Object[] page, int stride, int from, int to) {
        Object[] slice = new Object[ENTRIES_AT + stride * (to - from)];
        System.arraycopy(page, ENTRIES_AT + stride * from, slice, ENTRIES_AT, slice.length - ENTRIES_AT);
        return guided(slice, stride);
    }

    /// Returns a copy of `page` with `entry` inserted at index `i`.
    private Object[] with(Object[] page, int i, Object... entry) {
        int at = ENTRIES_AT + entry.length * i;
        Object[] copy = new Object[page.length + entry.length];
        System.arraycopy(page, ENTRIES_AT, copy, ENTRIES_AT, at - ENTRIES_AT);
        System.arraycopy(entry, 0, copy, at, entry.length);
        System.arraycopy(page, at, copy, at + entry.length, page.length - at);
        copy[0] = guideWith(page[0], copy, entry.length, i);
        return copy;
    }

    private Object[] without(Object[] page, int stride, int i) {
        int at = ENTRIES_AT + stride * i;
        Object[] copy = new Object[page.length - stride];
        System.arraycopy(page, ENTRIES_AT, copy, ENTRIES_AT, at - ENTRIES_AT);
        System.arraycopy(page, at + stride, copy, at, copy.length - at);
        copy[0] = guideWithout(page[0], i);
        return copy;
    }

    /// Builds a tree from `entries`, which must be in strictly ascending order. Cheaper than inserting one by
    /// one.
    final S loaded(List<Object> entries) {
        int stride = leafStride();
        Object[] page = new Object[ENTRIES_AT + entries.size()];
        System.arraycopy(entries.toArray(), 0, page, ENTRIES_AT, entries.size());
        int level = 0;
        while (isOverfull(page, level)) {
            page = paginated(page, stride(level));
            level++;
        }
        return of(guided(page, stride(level)), level, entries.size() / stride);
    }

    /// Splits `page` into pages of nearly equal size, and returns their parent page.
    private Object[] paginated(Object[] page, int stride) {
        int entries = entries(page, stride);
        int pages = (entries + ROOMY_ENTRIES - 1) / ROOMY_ENTRIES;
        Object[] above = new Object[ENTRIES_AT + BRANCH * pages];
        for (int p = 0; p < pages; p++) {
            int from = (int) ((long) entries * p / pages);
            int to = (int) ((long) entries * (p + 1) / pages);
            Object key = key(page, stride, from);
            above[ENTRIES_AT + BRANCH * p] = separator(key);
            above[ENTRIES_AT + BRANCH * p + 1] = slice(page, stride, from, to);
        }
        return above;
    }

    final BTreeCursor cursor() {
        return new BTreeCursor(this);
    }
}
