package io.quorate.tree;

import io.quorate.protocol.EncodedNames;
import io.quorate.protocol.JuteWriter;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The set of a znode's children, ordered by the bytes of their names. It is immutable, except for its {@link
/// OwnedPages}. Names are not stored separately but read from the children.
///
/// Most children are stored {@linkplain Znode#packed packed} as byte arrays and unpacked on access, which saves
/// one object each. A separator is a packed znode truncated after its name.
final class Children extends CopyOnWriteBTree<Children> implements Iterable<Znode> {
    static final Children EMPTY = new Children(new Object[FIRST_ENTRY], 0, 0);

    /// Longer name lists are rebuilt for each request, since caching them would double the memory used for
    /// names.
    private static final int MAX_CACHED_BYTES = 64 << 10;

    /// The cached list of all names. Lists that are read often rarely change.
    private @Nullable EncodedNames names;

    private Children(Object[] root, int height, int size) {
        super(root, height, size);
    }

    /// Builds the set from {@linkplain Znode#packed packed} znodes in strictly ascending order of name.
    static Children ofSortedPacked(List<Object> packed) {
        return EMPTY.bulkLoad(packed);
    }

    @Override
    int leafStride() {
        return 1;
    }

    /// Copies the name, so that the separator does not keep a large or deleted znode in memory.
    @Override
    Object separator(Object key) {
        return Znode.separatorOfPacked(key);
    }

    @Override
    int search(Object[] page, int stride, Object probe) {
        ZnodeName name = (ZnodeName) probe;
        return NameSearch.inPage(page, stride, name.bytes(), name.from(), name.to());
    }

    @Override
    byte @Nullable [] buildIndex(Object[] page, int stride) {
        int entries = entryCount(page, stride);
        if (entries < NamePrefixes.MIN_NAMES) {
            return null;
        }
        byte[] prefixes = NamePrefixes.of(nameAt(page, stride, 0), nameAt(page, stride, entries - 1), entries);
        for (int i = 0; i < entries; i++) {
            NamePrefixes.set(prefixes, i, nameAt(page, stride, i));
        }
        return prefixes;
    }

    @Override
    byte @Nullable [] indexAfterInsert(@Nullable Object before, Object[] page, int stride, int i) {
        ZnodeName name = nameAt(page, stride, i);
        return before instanceof byte[] prefixes && NamePrefixes.comparePrefix(name, prefixes) == 0
                ? NamePrefixes.with(prefixes, i, name)
                : buildIndex(page, stride);
    }

    @Override
    byte @Nullable [] indexAfterRemove(@Nullable Object before, int i) {
        return before instanceof byte[] prefixes ? NamePrefixes.without(prefixes, i) : null;
    }

    private static ZnodeName nameAt(Object[] page, int stride, int i) {
        return Znode.nameOfPacked(key(page, stride, i));
    }

    @Override
    Children of(Object[] otherRoot, int otherHeight, int otherSize) {
        return otherSize == 0 ? EMPTY : new Children(otherRoot, otherHeight, otherSize);
    }

    @Nullable
    Znode get(ZnodeName name) {
        Object packed = packedChild(name.bytes(), name.from(), name.to());
        return packed == null ? null : Znode.unpacked(packed);
    }

    /// Returns the packed child whose name is in `name` from `from` to `to` (exclusive), or null.
    @Nullable
    Object packedChild(byte[] name, int from, int to) {
        Object[] page = root;
        for (int level = height; level > 0; level--) {
            page = childPage(page, NameSearch.inBranch(page, name, from, to));
        }
        int i = NameSearch.inPage(page, 1, name, from, to);
        return i < 0 ? null : key(page, 1, i);
    }

    /// Like {@link #positionOf(Object)}, for the name in `name` from `from` to `to` (exclusive).
    long positionOf(byte[] name, int from, int to) {
        Object[] page = root;
        long position = 0;
        for (int level = height; level > 0; level--) {
            int i = NameSearch.inBranch(page, name, from, to);
            position = (position | i) << POSITION_BITS;
            page = childPage(page, i);
        }
        int i = NameSearch.inPage(page, 1, name, from, to);
        return i >= 0 ? position | i : ~(position | ~i);
    }

    /// Like {@link #positionOf(byte[], int, int)}, but needs only one comparison if the name is greater than all
    /// others, as is usual for sequential znodes.
    long positionOfLikelyLast(byte[] name, int from, int to) {
        Object[] page = root;
        long position = 0;
        for (int level = height; level > 0; level--) {
            int last = entryCount(page, BRANCH_STRIDE) - 1;
            position = (position | last) << POSITION_BITS;
            page = childPage(page, last);
        }
        int entries = entryCount(page, 1);
        boolean isLast = entries == 0 || NameSearch.compare(name, from, to, key(page, 1, entries - 1)) > 0;
        return isLast ? ~(position | entries) : positionOf(name, from, to);
    }

    Znode at(long position) {
        return Znode.unpacked(key(leafAt(position), 1, indexAt(position, 0)));
    }

    /// Returns the set in which `child` replaces the one of the same name at `position`. That is this set if a page
    /// was changed in place.
    ///
    /// @param place the {@linkplain OwnedPages#placeBelow hash of the parent's place}
    Children replacedAt(long position, Znode child, OwnedPages owned, int place) {
        Object[] page = put(root, height, 0, position, child.packed(), owned, place);
        if (isSamePage(page, root)) {
            return this;
        }
        Children changed = new Children(page, height, size());
        changed.names = names;
        return changed;
    }

    /// Returns the set with `child` inserted at the negative position `vacancy`. If `owned` has pages of this set,
    /// only the result may be used afterwards.
    Children insertedAt(long vacancy, Znode child, OwnedPages owned, int place) {
        long position = ~vacancy;
        Object[] leaf = leafAt(position);
        return entryCount(leaf, 1) == MAX_ENTRIES
                ? withEntryAt(vacancy, child.packed())
                : withLeaf(with(leaf, indexAt(position, 0), child.packed()), position, size() + 1, owned, place);
    }

    /// Like {@link #insertedAt}, but removes the child at `position`.
    Children removedAt(long position, OwnedPages owned, int place) {
        Object[] leaf = leafAt(position);
        return entryCount(leaf, 1) <= MERGE_THRESHOLD
                ? withoutEntryAt(position)
                : withLeaf(without(leaf, 1, indexAt(position, 0)), position, size() - 1, owned, place);
    }

    private Children withLeaf(Object[] leaf, long position, int otherSize, OwnedPages owned, int place) {
        return new Children(height == 0 ? leaf : put(root, height, 1, position, leaf, owned, place), height, otherSize);
    }

    /// Stores `value` in the entry of `position` at the level `lowest`, and returns `page` or its copy. This is the
    /// only place where a page is changed after it has become part of a tree.
    @SuppressWarnings("ReferenceEquality") // the page below was changed in place
    private static Object[] put(
            Object[] page, int level, int lowest, long position, Object value, OwnedPages owned, int place) {
        int i = indexAt(position, level);
        int slot = FIRST_ENTRY + (level == 0 ? i : BRANCH_STRIDE * i + 1);
        Object stored =
                level == lowest ? value : put(childPage(page, i), level - 1, lowest, position, value, owned, place);
        if (stored == page[slot]) {
            return page;
        }
        // Neighbors get consecutive numbers, so that they do not displace each other.
        int pageNumber = (int) (position >>> (POSITION_BITS * (level + 1)));
        Object[] writable =
                owned.writable(page, OwnedPages.placeBelow(place, (long) level << Integer.SIZE) + pageNumber);
        writable[slot] = stored;
        return writable;
    }

    /// Returns a copy with `child` added. It replaces any child with the same name.
    Children with(Znode child) {
        return withEntryAt(positionOf(child.name()), child.packed());
    }

    Children without(ZnodeName name) {
        return withoutEntryAt(positionOf(name));
    }

    /// All names, in ascending order.
    EncodedNames names() {
        EncodedNames cached = names;
        if (cached == null) {
            JuteWriter out = new JuteWriter();
            for (Znode child : this) {
                ZnodeName name = child.name();
                out.writeInt(name.length());
                out.writeBytes(name.bytes(), name.from(), name.length());
            }
            cached = new EncodedNames(size(), out.toByteArray());
            if (out.size() <= MAX_CACHED_BYTES) {
                names = cached;
            }
        }
        return cached;
    }

    /// Returns the names after `after`, or from the start if it is null, up to `bytes` including a four-byte
    /// length per name. The first name is returned even if it exceeds the limit.
    List<String> namesAfter(@Nullable ZnodeName after, int bytes) {
        BTreeCursor cursor = cursor();
        if (after != null && cursor.seek(after)) {
            cursor.next();
        }
        List<String> names = new ArrayList<>();
        int left = bytes;
        while (cursor.hasNext()) {
            ZnodeName name = Znode.nameOfPacked(cursor.next());
            left -= Integer.BYTES + name.length();
            if (left < 0 && !names.isEmpty()) {
                break;
            }
            names.add(name.toString());
        }
        return names;
    }

    @Override
    public Iterator<Znode> iterator() {
        BTreeCursor cursor = cursor();
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                return cursor.hasNext();
            }

            @Override
            public Znode next() {
                return Znode.unpacked(cursor.next());
            }
        };
    }
}
