package io.quorate.acceptance.harness;

import io.quorate.harness.Eventually;
import io.quorate.harness.Failures;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.apache.zookeeper.KeeperException;
import org.jspecify.annotations.Nullable;

/// Repeats a task on its own thread until it is stopped or fails.
public final class Worker implements AutoCloseable {
    /// Limits the load, as the clients share the machine with three servers.
    public static final Duration PAUSE = Duration.ofMillis(15);

    private final Stalls stalls;
    private final AtomicInteger done = new AtomicInteger();
    private final Thread thread;
    private volatile boolean stopped;
    private volatile @Nullable Throwable failure;

    /// One iteration. It must handle connection losses itself.
    public interface Work {
        void once() throws Exception;
    }

    public Worker(String name, Stalls stalls, Work work) {
        this(name, stalls, PAUSE, work);
    }

    public Worker(String name, Stalls stalls, Duration pause, Work work) {
        this.stalls = stalls;
        thread = Thread.ofPlatform().name(name).start(() -> run(work, pause));
    }

    private void run(Work work, Duration pause) {
        try {
            while (!stopped) {
                work.once();
                int _ = done.incrementAndGet();
                stalls.recordProgress();
                LockSupport.parkNanos(pause.toNanos());
            }
        } catch (Throwable e) {
            failure = e;
        }
    }

    /// Retries an idempotent task after each connection loss.
    public static void retry(StockClient client, Work work) throws Exception {
        while (true) {
            try {
                work.once();
                return;
            } catch (KeeperException.ConnectionLossException e) {
                client.awaitConnected();
            }
        }
    }

    public int done() {
        return done.get();
    }

    /// Blocks until some more iterations have succeeded, and throws if one fails.
    public void awaitProgress(int iterations) {
        awaitProgress(List.of(this), iterations);
    }

    /// Like {@link #awaitProgress(int)}, and counts from now on for all workers.
    public static void awaitProgress(List<Worker> workers, int iterations) {
        List<Integer> goals =
                workers.stream().map(worker -> worker.done() + iterations).toList();
        for (int i = 0; i < workers.size(); i++) {
            Worker worker = workers.get(i);
            int goal = goals.get(i);
            Eventually.holds(
                    "progress of " + worker.thread.getName(), () -> worker.done() >= goal || worker.hasFailed());
            worker.throwIfFailed();
        }
    }

    private boolean hasFailed() {
        return failure != null;
    }

    public void throwIfFailed() {
        Throwable unexpected = failure;
        if (unexpected != null) {
            throw new AssertionError(thread.getName() + " failed: " + Failures.brief(unexpected), unexpected);
        }
    }

    public void pause() throws InterruptedException {
        stopped = true;
        thread.join();
        throwIfFailed();
    }

    @Override
    public void close() {
        stopped = true;
        thread.interrupt();
    }
}
