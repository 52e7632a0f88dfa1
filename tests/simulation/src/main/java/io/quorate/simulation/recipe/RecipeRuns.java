package io.quorate.simulation.recipe;

import io.quorate.simulation.report.Counters;
import io.quorate.simulation.report.InvariantViolation;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// The runs of consecutive seeds, on several threads. Starts no more runs after the first failure.
public final class RecipeRuns {
    private static final int TRACED_LINES = 200;
    private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(5);

    private final AtomicLong next;
    private final long last;
    private final long beganNanos = System.nanoTime();

    // Guarded by this.
    private final Counters counters = new Counters();
    private long runs;
    private long simulatedNanos;
    private @Nullable RecipeRun failed;

    public RecipeRuns(long first, long count) {
        next = new AtomicLong(first);
        last = first + count - 1;
    }

    /// Blocks until all runs have ended.
    ///
    /// @param progress called every few seconds
    public void run(int threads, Runnable progress) throws InterruptedException {
        List<Thread> workers = new ArrayList<>();
        for (int i = 1; i <= threads; i++) {
            workers.add(Thread.ofPlatform().name("recipes-" + i).daemon().start(this::work));
        }
        for (Thread worker : workers) {
            while (!worker.join(PROGRESS_INTERVAL)) {
                progress.run();
            }
        }
    }

    private void work() {
        for (long seed = next.getAndIncrement(); seed <= last && passed(); seed = next.getAndIncrement()) {
            add(RecipeRun.of(seed));
        }
    }

    private synchronized void add(RecipeRun run) {
        runs++;
        simulatedNanos += run.simulatedNanos();
        counters.add(run.counters());
        if (run.failure() != null && (failed == null || run.seed() < failed.seed())) {
            failed = run;
        }
    }

    public synchronized boolean passed() {
        return failed == null;
    }

    /// The value of a counter, over all runs.
    public synchronized long count(String what) {
        return counters.get(what);
    }

    /// All counters, one per line.
    public synchronized String table() {
        StringBuilder text = new StringBuilder();
        counters.counts().forEach((what, times) -> text.append(String.format(Locale.ROOT, "%,14d  %s%n", times, what)));
        return text.toString();
    }

    public synchronized String summary() {
        return String.format(
                Locale.ROOT,
                "%,d seeds, %,.1f simulated hours in %,.0f s",
                runs,
                simulatedNanos / (double) TimeUnit.HOURS.toNanos(1),
                (System.nanoTime() - beganNanos) / 1e9);
    }

    /// What has happened in the first failing run, and how to repeat it; empty if all have passed.
    public synchronized String failureReport() {
        Throwable failure = failed == null ? null : failed.failure();
        if (failed == null || failure == null) {
            return "";
        }
        StringWriter reason = new StringWriter();
        if (failure instanceof InvariantViolation) {
            reason.append(failure.getMessage());
        } else {
            failure.printStackTrace(new PrintWriter(reason));
        }
        return "%s%nSeed %d fails: %s%nTo reproduce, with all events: ./quorate simulate recipes --seed %d --trace"
                .formatted(failed.trace(TRACED_LINES), failed.seed(), reason, failed.seed());
    }
}
