package io.quorate.acceptance.migration;

import io.quorate.acceptance.Stalls;
import io.quorate.acceptance.harness.StockClient;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.apache.zookeeper.KeeperException;
import org.jspecify.annotations.Nullable;

/// Repeats a task on its own thread until it is stopped or fails.
final class Worker implements AutoCloseable {
    /// Limits the load, as the clients share the machine with three servers.
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(15);

    private final Stalls stalls;
    private final AtomicInteger done = new AtomicInteger();
    private final Thread thread;
    private volatile boolean stopped;
    private volatile @Nullable Throwable failure;

    /// One iteration. It must handle connection losses itself.
    interface Work {
        void once() throws Exception;
    }

    Worker(String name, Stalls stalls, Work work) {
        this.stalls = stalls;
        thread = Thread.ofPlatform().name(name).start(() -> run(work));
    }

    private void run(Work work) {
        try {
            while (!stopped) {
                work.once();
                int _ = done.incrementAndGet();
                stalls.recordProgress();
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        } catch (Throwable e) {
            failure = e;
        }
    }

    /// Retries an idempotent task after each connection loss.
    static void retry(StockClient client, Work work) throws Exception {
        while (true) {
            try {
                work.once();
                return;
            } catch (KeeperException.ConnectionLossException e) {
                client.awaitConnected();
            }
        }
    }

    int done() {
        return done.get();
    }

    void throwIfFailed() {
        Throwable unexpected = failure;
        if (unexpected != null) {
            throw new AssertionError(thread.getName() + " failed", unexpected);
        }
    }

    void pause() throws InterruptedException {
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
