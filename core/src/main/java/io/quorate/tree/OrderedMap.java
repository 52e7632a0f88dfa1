package io.quorate.tree;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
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
    int search(Object[] page, int stride, Object probe) {
        int low = 0;
        int high = entryCount(page, stride) - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            int order = ((K) probe).compareTo((K) key(page, stride, middle));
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

    /// The keys in ascending order.
    @SuppressWarnings("unchecked")
    public Iterable<K> keys() {
        return () -> (Iterator<K>) (Iterator<?>) cursor();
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
            return cursor.hasNext();
        }

        @Override
        @SuppressWarnings("unchecked")
        public Map.Entry<K, V> next() {
            return (Map.Entry<K, V>) (Map.Entry<?, ?>) cursor.nextEntry();
        }
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof OrderedMap<?, ?> map
                && map.size() == size()
                && (isSamePage(map.root, root) || entryList().equals(map.entryList()));
    }

    @Override
    public int hashCode() {
        return entryList().hashCode();
    }

    @Override
    public String toString() {
        return entryList().stream().map(Object::toString).collect(Collectors.joining(", ", "{", "}"));
    }

    private List<Map.Entry<K, V>> entryList() {
        List<Map.Entry<K, V>> entries = new ArrayList<>(size());
        forEach(entries::add);
        return entries;
    }
}
