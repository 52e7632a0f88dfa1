package io.quorate.shell.commands;

import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/// Keeps the top N of any number of elements. Only these are held in memory.
final class Ranking<T> {
    private static final int MAX_ELEMENTS = 10_000;

    private final Comparator<T> order;
    private final PriorityQueue<T> kept;
    private long dropped;

    Ranking(Comparator<T> order) {
        this.order = order;
        this.kept = new PriorityQueue<>(order.reversed());
    }

    void add(T element) {
        kept.add(element);
        if (kept.size() > MAX_ELEMENTS) {
            kept.remove();
            dropped++;
        }
    }

    List<T> sorted() {
        return kept.stream().sorted(order).toList();
    }

    /// How many elements were not kept.
    long dropped() {
        return dropped;
    }
}
