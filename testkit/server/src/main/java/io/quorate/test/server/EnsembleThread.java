package io.quorate.test.server;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The single thread that runs all servers, their network and their client connections. It advances the virtual
/// clock in step with real time.
final class EnsembleThread {
    /// The most that the clock advances in one step. Time in which the machine was suspended does not count.
    private static final long MAX_STEP_NANOS = TimeUnit.SECONDS.toNanos(1);

    /// The attachment of a selection key.
    interface SocketHandler {
        /// Called when the socket is readable or writable.
        void onReady() throws IOException;
    }

    private final Timeline timeline;
    private final Selector selector;
    private final Closeable cleanup;
    private final Thread thread = new Thread(this::runThread, "quorate-test-ensemble");

    /// Tasks are added under its monitor, so that none is added after the thread has ended.
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();

    private volatile boolean ended;
    private volatile boolean closing;
    private volatile @Nullable Throwable failure;

    /// @param cleanup closes every channel
    EnsembleThread(Timeline timeline, Selector selector, Closeable cleanup) {
        this.timeline = timeline;
        this.selector = selector;
        this.cleanup = cleanup;
        thread.setDaemon(true);
        // Do not inherit the class loader of a test, which may finish before this thread.
        thread.setContextClassLoader(EnsembleThread.class.getClassLoader());
    }

    void start() {
        thread.start();
    }

    /// Runs the task on this thread, waits for it, and rethrows its exception.
    <T> T get(Supplier<T> task) {
        CompletableFuture<T> result = new CompletableFuture<>();
        synchronized (tasks) {
            if (ended) {
                throw closedException();
            }
            tasks.add(() -> complete(task, result));
        }
        selector.wakeup();
        try {
            return result.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof RuntimeException cause) {
                // The caller's stack trace is more useful than that of the ensemble thread.
                cause.setStackTrace(e.getStackTrace());
                throw cause;
            }
            throw e;
        }
    }

    private <T> void complete(Supplier<T> task, CompletableFuture<T> result) {
        if (ended) {
            result.completeExceptionally(closedException());
            return;
        }
        try {
            result.complete(task.get());
        } catch (IllegalArgumentException | IllegalStateException e) {
            result.completeExceptionally(e);
        } catch (Throwable e) {
            // An unexpected failure stops the whole ensemble.
            failure = e;
            result.completeExceptionally(closedException());
            throw e;
        }
    }

    private IllegalStateException closedException() {
        return new IllegalStateException("the ensemble " + (failure == null ? "is closed" : "has failed"), failure);
    }

    /// Returns when the thread has ended and the ports are released.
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

    // ---- code that runs on the thread

    private void runThread() {
        try (selector) {
            runLoop();
        } catch (Throwable e) {
            failure = e;
            System.getLogger(EnsembleThread.class.getName())
                    .log(System.Logger.Level.ERROR, "The ensemble has failed", e);
        } finally {
            failQueuedTasks();
        }
    }

    private void runLoop() throws IOException {
        try {
            long before = System.nanoTime();
            while (!closing) {
                await();
                // Advance the clock first. Otherwise the time spent in select would shorten new delays.
                long now = System.nanoTime();
                timeline.followRealTime(Math.min(now - before, MAX_STEP_NANOS));
                before = now;
                for (SelectionKey key : selector.selectedKeys()) {
                    if (key.isValid()) {
                        ((SocketHandler) key.attachment()).onReady();
                    }
                }
                selector.selectedKeys().clear();
                for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
                    task.run();
                }
                timeline.advance(0);
            }
        } finally {
            cleanup.close();
        }
    }

    /// Waits until a socket is ready, a caller submits a task, or a scheduled task is due.
    private void await() throws IOException {
        long nanos = Math.min(timeline.nanosUntilNextTask(), MAX_STEP_NANOS / 2);
        if (nanos > 0) {
            selector.select(Math.max(1, TimeUnit.NANOSECONDS.toMillis(nanos)));
        } else {
            selector.selectNow();
        }
    }

    /// Fails the queued tasks, so that their callers do not wait forever.
    private void failQueuedTasks() {
        synchronized (tasks) {
            ended = true;
        }
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
            task.run();
        }
    }
}
