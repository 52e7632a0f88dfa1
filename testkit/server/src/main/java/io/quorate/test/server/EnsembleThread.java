package io.quorate.test.server;

import java.io.IOException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The one thread on which servers, their network and their clients' connections live. It lets the servers' clock
/// follow the real one.
final class EnsembleThread {
    /// What the clock may gain at once: a machine that slept has not been working.
    private static final long MOST_AT_ONCE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /// What is attached to a key.
    interface Ready {
        /// The socket has something to say, or room for more.
        void ready() throws IOException;
    }

    interface Cleanup {
        void run() throws IOException;
    }

    private final Timeline timeline;
    private final Selector selector;
    private final Cleanup cleanup;
    private final Thread thread = new Thread(this::live, "quorate-test-ensemble");

    /// Guarded by itself; none is added once the thread has ended.
    private final Queue<Runnable> tasks = new ArrayDeque<>();

    private volatile boolean ended;
    private volatile boolean closing;
    private volatile @Nullable Throwable failure;

    /// @param cleanup closes every channel
    EnsembleThread(Timeline timeline, Selector selector, Cleanup cleanup) {
        this.timeline = timeline;
        this.selector = selector;
        this.cleanup = cleanup;
        thread.setDaemon(true);
        // Not that of a test that may end before.
        thread.setContextClassLoader(EnsembleThread.class.getClassLoader());
    }

    void start() {
        thread.start();
    }

    /// Waits until the task is done, and throws what it throws.
    void run(Runnable task) {
        this.<@Nullable Void>get(() -> {
            task.run();
            return null;
        });
    }

    <T extends @Nullable Object> T get(Supplier<T> task) {
        CompletableFuture<T> result = new CompletableFuture<>();
        synchronized (tasks) {
            if (ended) {
                throw gone();
            }
            tasks.add(() -> answer(task, result));
        }
        selector.wakeup();
        try {
            return result.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof RuntimeException cause) {
                // Where it was asked for says more than where it was refused.
                cause.setStackTrace(e.getStackTrace());
                throw cause;
            }
            throw e;
        }
    }

    private <T extends @Nullable Object> void answer(Supplier<T> task, CompletableFuture<T> result) {
        if (ended) {
            result.completeExceptionally(gone());
            return;
        }
        try {
            result.complete(task.get());
        } catch (IllegalArgumentException | IllegalStateException e) {
            result.completeExceptionally(e);
        } catch (Throwable e) {
            // Nothing goes on from there.
            failure = e;
            result.completeExceptionally(gone());
            throw e;
        }
    }

    private IllegalStateException gone() {
        return new IllegalStateException("the ensemble " + (failure == null ? "is closed" : "has failed"), failure);
    }

    /// Returns when the thread and all ports are gone.
    void close() {
        closing = true;
        selector.wakeup();
        boolean interrupted = false;
        while (thread.isAlive()) {
            try {
                thread.join();
            } catch (InterruptedException ignored) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    // ---- on the thread itself

    private void live() {
        try (selector) {
            work();
        } catch (Throwable e) {
            failure = e;
            System.getLogger(EnsembleThread.class.getName())
                    .log(System.Logger.Level.ERROR, "The ensemble has failed", e);
        } finally {
            end();
        }
    }

    private void work() throws IOException {
        try {
            long before = System.nanoTime();
            while (!closing) {
                await();
                // First, or a delay that begins now would be shorter by the time that was spent waiting.
                long now = System.nanoTime();
                timeline.follow(Math.min(now - before, MOST_AT_ONCE_NANOS));
                before = now;
                for (SelectionKey key : selector.selectedKeys()) {
                    if (key.isValid()) {
                        ((Ready) key.attachment()).ready();
                    }
                }
                selector.selectedKeys().clear();
                for (Runnable task = next(); task != null; task = next()) {
                    task.run();
                }
                timeline.pass(0);
            }
        } finally {
            cleanup.run();
        }
    }

    /// Until a socket or a caller has something to say, or something is due.
    private void await() throws IOException {
        long nanos = Math.min(timeline.quietNanos(), MOST_AT_ONCE_NANOS / 2);
        if (nanos > 0) {
            selector.select(Math.max(1, TimeUnit.NANOSECONDS.toMillis(nanos)));
        } else {
            selector.selectNow();
        }
    }

    private @Nullable Runnable next() {
        synchronized (tasks) {
            return tasks.poll();
        }
    }

    /// Nobody waits for ever for an ensemble that is gone.
    private void end() {
        synchronized (tasks) {
            ended = true;
        }
        for (Runnable task = next(); task != null; task = next()) {
            task.run();
        }
    }
}
