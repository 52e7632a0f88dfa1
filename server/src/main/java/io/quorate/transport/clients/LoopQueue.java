package io.quorate.transport.clients;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/// Passes items from any thread to an event loop, with at most one task per iteration of that loop.
final class LoopQueue<T> {
    private final Executor thisIteration;
    private final Executor nextIteration;
    private final Consumer<Queue<T>> consumer;
    private final Queue<T> items = new ConcurrentLinkedQueue<>();

    /// Whether a task is scheduled on the loop, or running.
    private final AtomicBoolean scheduled = new AtomicBoolean();

    /// @param consumer runs on the loop, and polls the items
    LoopQueue(Executor thisIteration, Executor nextIteration, Consumer<Queue<T>> consumer) {
        this.thisIteration = thisIteration;
        this.nextIteration = nextIteration;
        this.consumer = consumer;
    }

    void add(T item) {
        items.add(item);
        if (scheduled.compareAndSet(false, true)) {
            thisIteration.execute(this::consume);
        }
    }

    private void consume() {
        try {
            consumer.accept(items);
        } finally {
            // Even if one item has failed, the others must be consumed.
            scheduled.set(false);
            if (!items.isEmpty() && scheduled.compareAndSet(false, true)) {
                nextIteration.execute(this::consume);
            }
        }
    }
}
