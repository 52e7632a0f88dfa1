package io.quorate.command;

import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/// Keeps the top N of any number of elements. Only these are held in memory.
public final class Ranking<T> {
    private static final int MAX_ELEMENTS = 10_000;

    private final Comparator<T> order;
    private final PriorityQueue<T> kept;
    private final int limit;
    private long dropped;

    public Ranking(Comparator<T> order) {
        this(order, MAX_ELEMENTS);
    }

    public Ranking(Comparator<T> order, int limit) {
        this.limit = limit;
        this.order = order;
        this.kept = new PriorityQueue<>(order.reversed());
    }

    public void add(T element) {
        kept.add(element);
        if (kept.size() > limit) {
            kept.remove();
            dropped++;
        }
    }

    public List<T> sorted() {
        return kept.stream().sorted(order).toList();
    }

    /// How many elements were not kept.
    public long dropped() {
        return dropped;
    }
}
