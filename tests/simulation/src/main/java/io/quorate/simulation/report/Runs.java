package io.quorate.simulation.report;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/// Runs consecutive seeds on several threads, and adds up their results. Thread-safe.
public final class Runs<R extends Run> {
    private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(5);

    private final Counters counters = new Counters();
    private final long beganNanos = System.nanoTime();
    private long size;
    private long failures;
    private long steps;
    private long simulatedNanos;
    private @Nullable R failed;

    /// Starts runs until one fails or a seed is not wanted, and blocks until all have ended.
    ///
    /// @param progress called every few seconds
    public void run(LongFunction<R> ofSeed, long first, LongPredicate isWanted, int threads, Runnable progress)
            throws InterruptedException {
        AtomicLong next = new AtomicLong(first);
        Runnable work = () -> {
            for (long seed = next.getAndIncrement();
                    failed() == null && isWanted.test(seed);
                    seed = next.getAndIncrement()) {
                add(ofSeed.apply(seed));
            }
        };
        List<Thread> workers = new ArrayList<>();
        for (int i = 1; i <= Math.max(1, threads); i++) {
            workers.add(Thread.ofPlatform().name("seeds-" + i).daemon().start(work));
        }
        for (Thread worker : workers) {
            while (!worker.join(PROGRESS_INTERVAL)) {
                progress.run();
            }
        }
    }

    public synchronized void add(R run) {
        size++;
        failures += run.passed() ? 0 : 1;
        steps += run.steps();
        simulatedNanos += run.simulatedNanos();
        counters.add(run.counters());
        if (!run.passed() && (failed == null || run.seed() < failed.seed())) {
            failed = run;
        }
    }

    /// The failed run with the lowest seed; null if all have passed.
    public synchronized @Nullable R failed() {
        return failed;
    }

    public synchronized long size() {
        return size;
    }

    /// The value of a counter, over all runs.
    public synchronized long count(String what) {
        return counters.get(what);
    }

    /// All counters, one per line.
    public String table() {
        return table("");
    }

    /// The counters whose names begin with `prefix`, one per line.
    public synchronized String table(String prefix) {
        StringBuilder text = new StringBuilder();
        counters.counts().forEach((what, times) -> {
            if (what.startsWith(prefix)) {
                text.append(String.format(Locale.ROOT, "%,14d  %s%n", times, what));
            }
        });
        return text.toString();
    }

    private long sum(String prefix) {
        return counters.counts().entrySet().stream()
                .filter(entry -> entry.getKey().startsWith(prefix))
                .mapToLong(Map.Entry::getValue)
                .sum();
    }

    public synchronized String summary() {
        return String.format(
                Locale.ROOT, "%,d seeds, %,.1f simulated hours in %,.0f s", size, simulatedNanos / 3600e9, seconds());
    }

    /// The summary, with the figures that only storms have.
    public synchronized String stormSummary() {
        return String.format(
                Locale.ROOT,
                "%s (%,.0f times real time), %,d faults, %,d skipped, %,d txns committed, %,d replies checked, "
                        + "%,d steps, %,d failed",
                summary(),
                simulatedNanos / 1e9 / Math.max(0.001, seconds()),
                sum("fault: "),
                sum(Counters.SKIPPED),
                count(Counters.COMMITTED_TXNS),
                count(Counters.CHECKED_REPLIES),
                steps,
                failures);
    }

    /// The real time since the creation.
    public double seconds() {
        return (System.nanoTime() - beganNanos) / 1e9;
    }
}
