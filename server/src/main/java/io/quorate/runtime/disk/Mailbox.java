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
    private final ArrayDeque<T> queue = new ArrayDeque<>();
    private final AtomicLong weight = new AtomicLong();
    private boolean closed;
    private boolean woken;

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
        lock.lock();
        try {
            if (!closed) {
                long added = 0;
                for (T item : items) {
                    queue.addLast(item);
                    added += weightOf.applyAsLong(item);
                }
                weight.addAndGet(added);
                notEmpty.signal();
            }
        } finally {
            lock.unlock();
        }
    }

    public boolean hasRoom() {
        return weight.get() < limit;
    }

    /// Blocks until an item is queued, and takes the oldest items until their weight reaches `batchWeight`.
    /// Returns an empty list if the mailbox is empty, and closed or woken.
    public List<T> take(long batchWeight) {
        lock.lock();
        try {
            while (queue.isEmpty() && !closed && !woken) {
                notEmpty.awaitUninterruptibly();
            }
            woken = false;
            List<T> taken = new ArrayList<>();
            long takenWeight = 0;
            while (takenWeight < batchWeight && !queue.isEmpty()) {
                taken.add(queue.removeFirst());
                takenWeight += weightOf.applyAsLong(taken.getLast());
            }
            weight.addAndGet(-takenWeight);
            return taken;
        } finally {
            lock.unlock();
        }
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
