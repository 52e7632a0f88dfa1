package io.quorate.replica;

import java.util.AbstractQueue;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A memory-saving queue for one connection. Most connections have at most one pending element, which is stored
/// in a field. The deque for further elements is released after a large burst; a plain {@link ArrayDeque} would
/// keep its capacity for the lifetime of the connection.
public final class PendingQueue<E> extends AbstractQueue<E> {
    /// An empty queue releases its deque if the deque has held more elements than this.
    static final int MAX_IDLE_CAPACITY = 64;

    private @Nullable E first;

    /// The elements after the first; null until the queue has held two elements at once.
    private @Nullable ArrayDeque<E> others;

    /// The largest size of `others` since it was allocated.
    private int peakSize;

    @Override
    public boolean offer(E element) {
        if (first == null) {
            first = element;
        } else {
            ArrayDeque<E> rest = others();
            rest.add(element);
            peakSize = Math.max(peakSize, rest.size());
        }
        return true;
    }

    public void addFirst(E element) {
        if (first != null) {
            ArrayDeque<E> rest = others();
            rest.addFirst(first);
            peakSize = Math.max(peakSize, rest.size());
        }
        first = element;
    }

    private ArrayDeque<E> others() {
        ArrayDeque<E> deque = others;
        if (deque == null) {
            deque = new ArrayDeque<>(1);
            others = deque;
        }
        return deque;
    }

    @Override
    public @Nullable E poll() {
        E head = first;
        first = others == null ? null : others.poll();
        if (first == null && peakSize > MAX_IDLE_CAPACITY) {
            others = null;
            peakSize = 0;
        }
        return head;
    }

    @Override
    public @Nullable E peek() {
        return first;
    }

    /// The newest element, or null if the queue is empty.
    public @Nullable E peekLast() {
        return others == null || others.isEmpty() ? first : others.peekLast();
    }

    @Override
    public boolean remove(Object element) {
        if (first != null && first.equals(element)) {
            poll();
            return true;
        }
        return others != null && others.remove(element);
    }

    @Override
    public boolean isEmpty() {
        return first == null;
    }

    @Override
    public int size() {
        return (first == null ? 0 : 1) + (others == null ? 0 : others.size());
    }

    /// Iterates over a copy of the current elements.
    @Override
    public Iterator<E> iterator() {
        List<E> all = new ArrayList<>(size());
        if (first != null) {
            all.add(first);
        }
        if (others != null) {
            all.addAll(others);
        }
        return List.copyOf(all).iterator();
    }
}
