package io.quorate.client;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;

/// Fails futures with a `TimeoutException`, all after the same time. One timer serves the oldest, whereas
/// `CompletableFuture.orTimeout` wakes the JDK's timer thread for each. Thread-safe.
final class CallTimeouts {
    private record Timed(CompletableFuture<?> future, long endNanos) {}

    private final long timeoutNanos;
    private final ReentrantLock lock = new OvertakingLock();

    /// Oldest first.
    private final Deque<Timed> pending = new ArrayDeque<>();

    private boolean hasTimer;

    CallTimeouts(int timeoutMillis) {
        timeoutNanos = TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
    }

    void add(CompletableFuture<?> future) {
        lock.lock();
        try {
            pending.add(new Timed(future, System.nanoTime() + timeoutNanos));
            if (!hasTimer) {
                setTimer(timeoutNanos);
            }
        } finally {
            lock.unlock();
        }
    }

    /// To be called when a future is done, so that its result is not kept in memory.
    void forgetDone() {
        lock.lock();
        try {
            while (!pending.isEmpty() && pending.element().future().isDone()) {
                pending.remove();
            }
        } finally {
            lock.unlock();
        }
    }

    private void setTimer(long delayNanos) {
        // Not in the common pool, whose threads may all be waiting for these futures.
        CompletableFuture.delayedExecutor(delayNanos, TimeUnit.NANOSECONDS, Runnable::run)
                .execute(this::expire);
        hasTimer = true;
    }

    private void expire() {
        List<Timed> overdue = new ArrayList<>();
        lock.lock();
        try {
            hasTimer = false;
            long now = System.nanoTime();
            while (!pending.isEmpty() && pending.element().endNanos() - now <= 0) {
                overdue.add(pending.remove());
            }
            if (!pending.isEmpty()) {
                setTimer(pending.element().endNanos() - now);
            }
        } finally {
            lock.unlock();
        }
        overdue.forEach(timed -> timed.future().completeExceptionally(new TimeoutException()));
    }
}
