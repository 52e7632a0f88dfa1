package io.quorate.tree;

import io.quorate.protocol.EncodedNames;
import io.quorate.protocol.JuteWriter;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;

/// The immutable set of a znode's children, ordered by the bytes of their names. Names are not stored
/// separately but read from the children. Larger pages are searched through their {@link NamePrefixes}.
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

    /// Builds the set from `znodes`, which must be in strictly ascending order of name.
    static Children ofSorted(List<Znode> znodes) {
        List<Object> packed = new ArrayList<>(znodes.size());
        znodes.forEach(znode -> packed.add(znode.packed()));
        return ofSortedPacked(packed);
    }

    /// Like {@link #ofSorted}, for znodes that are already {@linkplain Znode#packed packed}.
    static Children ofSortedPacked(List<Object> packed) {
        return EMPTY.bulkLoad(packed);
    }

    @Override
    int leafStride() {
        return 1;
    }

    @Override
    int compare(Object probe, Object key) {
        return ((ZnodeName) probe).compareTo(Znode.nameOfPacked(key));
    }

    /// Copies the name, so that the separator does not keep a large or deleted znode in memory.
    @Override
    Object separator(Object key) {
        return Znode.separatorOfPacked(key);
    }

    @Override
    int search(Object[] page, int stride, Object probe) {
        int entries = entryCount(page, stride);
        byte[] prefixes = (byte[]) page[0];
        if (prefixes == null) {
            return search(page, stride, probe, 0, entries);
        }
        ZnodeName name = (ZnodeName) probe;
        int order = NamePrefixes.comparePrefix(name, prefixes);
        if (order != 0) {
            return order < 0 ? -1 : -entries - 1;
        }
        int head = NamePrefixes.head(name, prefixes);
        int from = NamePrefixes.lowerBound(prefixes, head);
        int to = from;
        while (to < entries && NamePrefixes.at(prefixes, to) == head) {
            to++;
        }
        return search(page, stride, probe, from, to);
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
        Object packed = lookup(name);
        return packed == null ? null : Znode.unpacked(packed);
    }

    Znode at(long position) {
        return Znode.unpacked(keyAt(position));
    }

    /// Returns a copy with `child` inserted or replaced at `position`.
    Children withAt(long position, Znode child) {
        return withEntryAt(position, child.packed());
    }

    /// Returns a copy with `child` added. It replaces any child with the same name.
    Children with(Znode child) {
        return withAt(positionOf(child.name()), child);
    }

    Children without(ZnodeName name) {
        return withoutAt(positionOf(name));
    }

    /// Returns a copy without the child at `position`, if there is one.
    Children withoutAt(long position) {
        return withoutEntryAt(position);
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
        if (after != null) {
            cursor.seek(after);
            if (!cursor.atEnd() && compare(after, cursor.key()) == 0) {
                cursor.advance();
            }
        }
        List<String> names = new ArrayList<>();
        int left = bytes;
        while (!cursor.atEnd()) {
            ZnodeName name = Znode.nameOfPacked(cursor.key());
            left -= Integer.BYTES + name.length();
            if (left < 0 && !names.isEmpty()) {
                break;
            }
            names.add(name.toString());
            cursor.advance();
        }
        return names;
    }

    @Override
    public Iterator<Znode> iterator() {
        BTreeCursor cursor = cursor();
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                return !cursor.atEnd();
            }

            @Override
            public Znode next() {
                if (cursor.atEnd()) {
                    throw new NoSuchElementException();
                }
                Znode child = Znode.unpacked(cursor.key());
                cursor.advance();
                return child;
            }
        };
    }
}
