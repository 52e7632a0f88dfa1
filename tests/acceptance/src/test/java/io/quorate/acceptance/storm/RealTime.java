package io.quorate.acceptance.storm;

import io.quorate.simulation.world.Scheduler;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Runs the simulated clients in real time, all on one thread.
final class RealTime implements AutoCloseable {
    private static final long LONGEST_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Scheduler timeline = new Scheduler();
    private final LinkedBlockingQueue<Runnable> posted = new LinkedBlockingQueue<>();
    private final long beganNanos = System.nanoTime();
    private final Thread thread = Thread.ofPlatform().name("clients").unstarted(this::run);
    private volatile boolean over;
    private volatile @Nullable Throwable failure;

    /// Only to be used from within {@link #post}.
    Scheduler timeline() {
        return timeline;
    }

    void start() {
        thread.start();
    }

    void post(Runnable what) {
        posted.add(what);
    }

    /// Evaluates `question` on the clients' thread and waits for the result.
    <T> T ask(Supplier<T> question) throws Exception {
        var answer = new CompletableFuture<T>();
        post(() -> answer.complete(question.get()));
        return answer.get(1, TimeUnit.MINUTES);
    }

    void failIfFailed() {
        Throwable cause = failure;
        if (cause != null) {
            throw new AssertionError("the simulated clients failed", cause);
        }
    }

    private void run() {
        try {
            while (!over) {
                long waitNanos = Math.clamp(timeline.nextNanos() - nowNanos(), 0, LONGEST_WAIT_NANOS);
                Runnable next = posted.poll(waitNanos, TimeUnit.NANOSECONDS);
                timeline.runUntil(nowNanos());
                if (next != null) {
                    next.run();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException | Error e) {
            failure = e;
        }
    }

    private long nowNanos() {
        return System.nanoTime() - beganNanos;
    }

    @Override
    public void close() {
        over = true;
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
