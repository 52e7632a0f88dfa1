package io.quorate.tree;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;

/// An immutable, thread-safe sorted map. {@link #with} and {@link #without} return a new map that shares nearly
/// all its memory with this one. Keys and values must not be null.
public final class OrderedMap<K extends Comparable<? super K>, V> extends CopyOnWriteBTree<OrderedMap<K, V>>
        implements Iterable<Map.Entry<K, V>> {
    private static final OrderedMap<String, Object> EMPTY = new OrderedMap<>(new Object[FIRST_ENTRY], 0, 0);

    private OrderedMap(Object[] root, int height, int size) {
        super(root, height, size);
    }

    // The cast is safe because the map is empty.
    @SuppressWarnings("unchecked")
    public static <K extends Comparable<? super K>, V> OrderedMap<K, V> empty() {
        return (OrderedMap<K, V>) (OrderedMap<?, ?>) EMPTY;
    }

    @Override
    int leafStride() {
        return 2;
    }

    @Override
    @SuppressWarnings("unchecked")
    int compare(Object probe, Object key) {
        return ((K) probe).compareTo((K) key);
    }

    @Override
    Object separator(Object key) {
        return key;
    }

    @Override
    OrderedMap<K, V> of(Object[] otherRoot, int otherHeight, int otherSize) {
        return otherSize == 0 ? empty() : new OrderedMap<>(otherRoot, otherHeight, otherSize);
    }

    @SuppressWarnings("unchecked")
    public @Nullable V get(K key) {
        return (V) lookup(key);
    }

    public boolean containsKey(K key) {
        return lookup(key) != null;
    }

    /// Returns a copy in which `key` maps to `value`.
    public OrderedMap<K, V> with(K key, V value) {
        return withEntryAt(positionOf(key), key, value);
    }

    /// Returns a copy without `key`.
    public OrderedMap<K, V> without(K key) {
        return withoutEntryAt(positionOf(key));
    }

    @Override
    public Iterator<Map.Entry<K, V>> iterator() {
        return new Entries<>(cursor());
    }

    /// The entries in ascending order, from the first whose key is not less than `from`.
    public Iterator<Map.Entry<K, V>> iteratorFrom(K from) {
        BTreeCursor cursor = cursor();
        cursor.seek(from);
        return new Entries<>(cursor);
    }

    public Iterable<Map.Entry<K, V>> entries() {
        return this;
    }

    /// The keys in ascending order.
    public Iterable<K> keys() {
        return () -> {
            Iterator<Map.Entry<K, V>> entries = iterator();
            return new Iterator<>() {
                @Override
                public boolean hasNext() {
                    return entries.hasNext();
                }

                @Override
                public K next() {
                    return entries.next().getKey();
                }
            };
        };
    }

    /// Returns the keys in ascending order, in a new list.
    public List<K> keyList() {
        List<K> keys = new ArrayList<>(size());
        keys().forEach(keys::add);
        return keys;
    }

    private record Entries<K extends Comparable<? super K>, V>(BTreeCursor cursor)
            implements Iterator<Map.Entry<K, V>> {
        @Override
        public boolean hasNext() {
            return !cursor.atEnd();
        }

        @Override
        @SuppressWarnings("unchecked")
        public Map.Entry<K, V> next() {
            if (cursor.atEnd()) {
                throw new NoSuchElementException();
            }
            Map.Entry<K, V> entry = Map.entry((K) cursor.key(), (V) cursor.value());
            cursor.advance();
            return entry;
        }
    }

    @Override
    public boolean equals(@Nullable Object other) {
        if (!(other instanceof OrderedMap<?, ?> map) || map.size() != size()) {
            return false;
        }
        if (isSamePage(map.root, root)) {
            return true;
        }
        Iterator<?> theirs = map.iterator();
        for (Map.Entry<K, V> entry : this) {
            if (!entry.equals(theirs.next())) {
                return false;
            }
        }
        return true;
    }

    @Override
    public int hashCode() {
        int hash = 0;
        for (Map.Entry<K, V> entry : this) {
            hash = 31 * hash + entry.hashCode();
        }
        return hash;
    }

    @Override
    public String toString() {
        List<String> entries = new ArrayList<>();
        forEach(entry -> entries.add(entry.toString()));
        return "{" + String.join(", ", entries) + "}";
    }
}
