package io.quorate.client;

import io.quorate.recipe.SortedZnodes;
import java.util.AbstractList;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.Spliterator;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Shows a range of {@link SortedZnodes} as an unmodifiable map, without copying them.
@SuppressWarnings("JdkObsolete") // the type of `watchTree`
final class ZnodeMap<V> extends AbstractMap<String, V> implements SortedMap<String, V> {
    private final SortedZnodes<V> znodes;
    private final int from;
    private final int to;

    private ZnodeMap(SortedZnodes<V> znodes, int from, int to) {
        this.znodes = znodes;
        this.from = from;
        this.to = to;
    }

    static <V> SortedMap<String, V> of(SortedZnodes<V> znodes) {
        return Collections.unmodifiableSortedMap(new ZnodeMap<>(znodes, 0, znodes.size()));
    }

    @Override
    public @Nullable V get(Object key) {
        SortedZnodes.Entry<V> found = znodes.find((String) key);
        if (found == null) {
            return null;
        }
        int index = size() == znodes.size() ? from : znodes.rank(found.path());
        return index >= from && index < to ? found.value() : null;
    }

    @Override
    public boolean containsKey(Object key) {
        return get(key) != null;
    }

    @Override
    public int size() {
        return to - from;
    }

    private <E> List<E> list(Function<SortedZnodes.Entry<V>, E> element) {
        return new AbstractList<>() {
            @Override
            public E get(int index) {
                return element.apply(znodes.get(from + Objects.checkIndex(index, size())));
            }

            @Override
            public int size() {
                return to - from;
            }
        };
    }

    @Override
    public Set<Map.Entry<String, V>> entrySet() {
        return new OrderedSet<>(
                list(znode -> Map.entry(znode.path(), znode.value())),
                other -> other instanceof Map.Entry<?, ?> entry
                        && containsKey(entry.getKey())
                        && Objects.equals(get(entry.getKey()), entry.getValue()));
    }

    @Override
    public Set<String> keySet() {
        return new OrderedSet<>(list(SortedZnodes.Entry::path), this::containsKey);
    }

    @Override
    public Collection<V> values() {
        return list(SortedZnodes.Entry::value);
    }

    @Override
    public @Nullable Comparator<? super String> comparator() {
        return null;
    }

    @Override
    public SortedMap<String, V> subMap(String fromKey, String toKey) {
        if (fromKey.compareTo(toKey) > 0) {
            throw new IllegalArgumentException(fromKey + " is after " + toKey);
        }
        return new ZnodeMap<>(znodes, index(fromKey), index(toKey));
    }

    @Override
    public SortedMap<String, V> headMap(String toKey) {
        return new ZnodeMap<>(znodes, from, index(toKey));
    }

    @Override
    public SortedMap<String, V> tailMap(String fromKey) {
        return new ZnodeMap<>(znodes, index(fromKey), to);
    }

    private int index(String key) {
        return Math.max(from, Math.min(to, znodes.rank(key)));
    }

    @Override
    public String firstKey() {
        return keyAt(from);
    }

    @Override
    public String lastKey() {
        return keyAt(to - 1);
    }

    private String keyAt(int index) {
        if (isEmpty()) {
            throw new NoSuchElementException();
        }
        return znodes.get(index).path();
    }

    /// Unlike the sets of `AbstractMap`, it keeps its order in streams.
    private static final class OrderedSet<E> extends AbstractSet<E> {
        private final List<E> elements;
        private final Predicate<Object> contains;

        OrderedSet(List<E> elements, Predicate<Object> contains) {
            this.elements = elements;
            this.contains = contains;
        }

        @Override
        public Iterator<E> iterator() {
            return elements.iterator();
        }

        @Override
        public Spliterator<E> spliterator() {
            return elements.spliterator();
        }

        @Override
        public boolean contains(Object element) {
            return contains.test(element);
        }

        @Override
        public int size() {
            return elements.size();
        }
    }
}
