package io.quorate.simulation;

import io.quorate.simulation.plan.StormGenerator;
import io.quorate.simulation.plan.StormOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/// Runs many storms in parallel. Starts no more storms after the first failure.
public final class StormRunner {
    private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(5);

    private final AtomicLong next;
    private final long last;
    private final long endNanos;
    private final List<Integer> sizes;
    private StormOptions options = StormOptions.DEFAULT;
    private long targetTxns = Long.MAX_VALUE;

    private StormRunner(long first, long last, long endNanos, List<Integer> sizes) {
        this.next = new AtomicLong(first);
        this.last = last;
        this.endNanos = endNanos;
        this.sizes = List.copyOf(sizes);
    }

    /// @param sizes the ensemble sizes, used in turn
    public static StormRunner of(long first, long count, List<Integer> sizes) {
        return new StormRunner(first, first + count - 1, Long.MAX_VALUE, sizes);
    }

    /// Starts storms until the time is up.
    public static StormRunner during(long first, long nanos, List<Integer> sizes) {
        return new StormRunner(first, Long.MAX_VALUE, System.nanoTime() + nanos, sizes);
    }

    /// Starts storms until they have committed `txns` txns in total.
    public static StormRunner until(long txns, long first, List<Integer> sizes) {
        StormRunner storms = new StormRunner(first, Long.MAX_VALUE, Long.MAX_VALUE, sizes);
        storms.targetTxns = txns;
        return storms;
    }

    public StormRunner with(StormOptions all) {
        options = all;
        return this;
    }

    /// Blocks until all storms have ended.
    ///
    /// @param progress called periodically to report progress
    public void run(int threads, RunStatistics statistics, Runnable progress) throws InterruptedException {
        List<Thread> workers = new ArrayList<>();
        for (int i = 1; i <= Math.max(1, threads); i++) {
            workers.add(Thread.ofPlatform().name("storm-" + i).daemon().start(() -> work(statistics)));
        }
        for (Thread worker : workers) {
            while (!worker.join(PROGRESS_INTERVAL)) {
                progress.run();
            }
        }
    }

    private void work(RunStatistics statistics) {
        while (statistics.failures().isEmpty() && !isOver(statistics)) {
            long seed = next.getAndIncrement();
            if (seed > last) {
                return;
            }
            int size = sizes.get((int) Math.floorMod(seed, (long) sizes.size()));
            statistics.add(Simulation.run(StormGenerator.of(seed, size, options)));
        }
    }

    private boolean isOver(RunStatistics statistics) {
        boolean late = endNanos != Long.MAX_VALUE && System.nanoTime() - endNanos >= 0;
        return late || statistics.count(Simulation.COMMITTED_TXNS) >= targetTxns;
    }
}
