package io.quorate.benchmark.recipes;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/// Threads that acquire and release a lock with a new path each time, as an application does for each order.
final class LockPerKey implements Scenario {
    private final List<RecipeClient> sessions;
    private final int threadCount;
    private final AtomicLong keys = new AtomicLong();

    LockPerKey(List<RecipeClient> sessions, int threadCount) {
        this.sessions = sessions;
        this.threadCount = threadCount;
    }

    @Override
    public Measurement measure(Duration duration) throws Exception {
        long first = keys.get();
        long cpuBefore = Scenario.clientsCpuNanos();
        long start = System.nanoTime();
        var threads = new ClientThreads(threadCount, number -> {
            RecipeClient session = sessions.get(number % sessions.size());
            do {
                session.lock("/locks/order-" + keys.incrementAndGet()).hold(_ -> {});
            } while (System.nanoTime() - start < duration.toNanos());
        });
        threads.release();
        Thread.sleep(duration);
        threads.await();
        long locks = keys.get() - first;
        double nanosEach = (double) (System.nanoTime() - start) / locks;
        return new Measurement(locks, nanosEach, Scenario.clientsCpuNanos() - cpuBefore, Map.of());
    }

    @Override
    public void close() {
        ClientThreads.closeAll(sessions);
    }
}
