package io.quorate.runtime.disk;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.ToLongFunction;

/// A queue for many producers and one consumer, which takes items in batches. Adding never blocks: the producer
/// checks {@link #hasRoom} and slows down.
public final class Mailbox<T> {
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition notEmpty = lock.newCondition();
    private final long limit;
    private final ToLongFunction<T> weightOf;
    private final ArrayDeque<Batch<T>> queue = new ArrayDeque<>();
    private final AtomicLong weight = new AtomicLong();
    private boolean closed;
    private boolean woken;
    private boolean isConsumerWaiting;
    private boolean isPaused;

    /// The items of one {@link #add}. They stay together, so that the lock is not held for each.
    private record Batch<T>(List<T> items, long weight) {}

    /// @param limit the total weight of queued items at which {@link #hasRoom} becomes false
    public Mailbox(long limit, ToLongFunction<T> weightOf) {
        this.limit = limit;
        this.weightOf = weightOf;
    }

    /// Adds the items, even if that exceeds the limit.
    public void add(List<? extends T> items) {
        if (items.isEmpty()) {
            return;
        }
        long added = 0;
        for (T item : items) {
            added += weightOf.applyAsLong(item);
        }
        Batch<T> batch = new Batch<>(new ArrayList<>(items), added);
        lock.lock();
        try {
            if (!closed) {
                queue.addLast(batch);
                weight.addAndGet(added);
                notEmpty.signal();
            }
        } finally {
            lock.unlock();
        }
    }

    public long weight() {
        return weight.get();
    }

    public boolean hasRoom() {
        return weight.get() < limit;
    }

    /// Blocks until an item is queued, and takes the oldest items until their weight reaches `batchWeight`.
    /// Returns an empty list if the mailbox is empty, and closed or woken.
    public List<T> take(long batchWeight) {
        lock.lock();
        try {
            isConsumerWaiting = true;
            while (isPaused || !hasNews()) {
                notEmpty.awaitUninterruptibly();
            }
            isConsumerWaiting = false;
            woken = false;
            List<T> taken = List.of();
            long takenWeight = 0;
            while (takenWeight < batchWeight && !queue.isEmpty()) {
                Batch<T> next = removeFirst(batchWeight - takenWeight);
                if (taken.isEmpty()) {
                    taken = next.items();
                } else {
                    taken.addAll(next.items());
                }
                takenWeight += next.weight();
            }
            weight.addAndGet(-takenWeight);
            return taken;
        } finally {
            lock.unlock();
        }
    }

    private boolean hasNews() {
        return !queue.isEmpty() || closed || woken;
    }

    /// If the consumer has done all its work, keeps it waiting until {@link #resume}, and returns true. The caller can
    /// then work in its place.
    boolean tryPause() {
        lock.lock();
        try {
            boolean isIdle = isConsumerWaiting && !isPaused && !hasNews();
            isPaused |= isIdle;
            return isIdle;
        } finally {
            lock.unlock();
        }
    }

    void resume() {
        lock.lock();
        try {
            isPaused = false;
            if (hasNews()) {
                notEmpty.signal();
            }
        } finally {
            lock.unlock();
        }
    }

    /// Removes the oldest batch, or only as many of its items as reach `wantedWeight`.
    private Batch<T> removeFirst(long wantedWeight) {
        Batch<T> first = queue.removeFirst();
        if (first.weight() <= wantedWeight) {
            return first;
        }
        List<T> items = first.items();
        int count = 0;
        long removed = 0;
        while (removed < wantedWeight) {
            removed += weightOf.applyAsLong(items.get(count++));
        }
        if (count < items.size()) {
            queue.addFirst(new Batch<>(items.subList(count, items.size()), first.weight() - removed));
        }
        return new Batch<>(new ArrayList<>(items.subList(0, count)), removed);
    }

    /// Makes the current or the next {@link #take} return, even without items.
    public void wake() {
        lock.lock();
        try {
            woken = true;
            notEmpty.signal();
        } finally {
            lock.unlock();
        }
    }

    /// Whether it is closed, and all items have been taken.
    public boolean isDrained() {
        lock.lock();
        try {
            return closed && queue.isEmpty();
        } finally {
            lock.unlock();
        }
    }

    /// Drops all further items. Queued items can still be taken.
    public void close() {
        lock.lock();
        try {
            closed = true;
            notEmpty.signalAll();
        } finally {
            lock.unlock();
        }
    }
}
