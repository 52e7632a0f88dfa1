package io.quorate.simulation;

import io.quorate.simulation.plan.Climate;
import io.quorate.simulation.plan.Storm;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/// Runs many storms in parallel. Starts no more storms after the first failure.
public final class Storms {
    private static final Duration BETWEEN_WORDS = Duration.ofSeconds(5);

    private final AtomicLong next;
    private final long last;
    private final long endNanos;
    private final List<Integer> sizes;
    private Climate climate = Climate.USUAL;
    private long enoughTxns = Long.MAX_VALUE;

    private Storms(long first, long last, long endNanos, List<Integer> sizes) {
        this.next = new AtomicLong(first);
        this.last = last;
        this.endNanos = endNanos;
        this.sizes = List.copyOf(sizes);
    }

    /// @param sizes the ensemble sizes, used in turn
    public static Storms of(long first, long count, List<Integer> sizes) {
        return new Storms(first, first + count - 1, Long.MAX_VALUE, sizes);
    }

    /// Starts storms until the time is up.
    public static Storms during(long first, long nanos, List<Integer> sizes) {
        return new Storms(first, Long.MAX_VALUE, System.nanoTime() + nanos, sizes);
    }

    /// Starts storms until they have committed `txns` txns in total.
    public static Storms until(long txns, long first, List<Integer> sizes) {
        Storms storms = new Storms(first, Long.MAX_VALUE, Long.MAX_VALUE, sizes);
        storms.enoughTxns = txns;
        return storms;
    }

    public Storms in(Climate all) {
        climate = all;
        return this;
    }

    /// Blocks until all storms have ended.
    ///
    /// @param word called periodically to report progress
    public void run(int threads, Census census, Runnable word) throws InterruptedException {
        List<Thread> workers = new ArrayList<>();
        for (int i = 1; i <= Math.max(1, threads); i++) {
            workers.add(Thread.ofPlatform().name("storm-" + i).daemon().start(() -> work(census)));
        }
        for (Thread worker : workers) {
            while (!worker.join(BETWEEN_WORDS)) {
                word.run();
            }
        }
    }

    private void work(Census census) {
        while (census.failures().isEmpty() && !isOver(census)) {
            long seed = next.getAndIncrement();
            if (seed > last) {
                return;
            }
            int size = sizes.get((int) Math.floorMod(seed, (long) sizes.size()));
            census.add(Simulation.run(Storm.of(seed, size, climate)));
        }
    }

    private boolean isOver(Census census) {
        boolean late = endNanos != Long.MAX_VALUE && System.nanoTime() - endNanos >= 0;
        return late || census.of(Simulation.COMMITTED) >= enoughTxns;
    }
}
