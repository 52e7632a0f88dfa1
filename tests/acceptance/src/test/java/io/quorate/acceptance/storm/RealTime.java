package io.quorate.acceptance.storm;

import io.quorate.acceptance.harness.Stalls;
import io.quorate.acceptance.harness.Worker;
import io.quorate.simulation.world.Scheduler;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/// Runs the simulated clients in real time, all on one thread.
final class RealTime implements AutoCloseable {
    private static final long LONGEST_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Scheduler timeline = new Scheduler();
    private final LinkedBlockingQueue<Runnable> posted = new LinkedBlockingQueue<>();
    private final long beganNanos = System.nanoTime();
    private final Worker worker = new Worker("simulated clients", new Stalls(), Duration.ZERO, this::runDue);

    /// Only to be used from within {@link #post}.
    Scheduler timeline() {
        return timeline;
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
        worker.throwIfFailed();
    }

    private void runDue() throws InterruptedException {
        long waitNanos = Math.clamp(timeline.nextNanos() - nowNanos(), 0, LONGEST_WAIT_NANOS);
        Runnable next = posted.poll(waitNanos, TimeUnit.NANOSECONDS);
        timeline.runUntil(nowNanos());
        if (next != null) {
            next.run();
        }
    }

    private long nowNanos() {
        return System.nanoTime() - beganNanos;
    }

    /// Blocks until the clients record nothing more.
    void stop() throws InterruptedException {
        worker.pause();
    }

    @Override
    public void close() {
        worker.close();
    }
}
