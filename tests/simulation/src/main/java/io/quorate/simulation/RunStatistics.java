package io.quorate.simulation;

import io.quorate.simulation.report.Counters;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// Statistics over many runs. Thread-safe.
public final class RunStatistics {
    private final Counters counters = new Counters();
    private final List<RunResult> failures = new ArrayList<>();
    private final long beganNanos = System.nanoTime();
    private long runs;
    private long steps;
    private long simulatedNanos;

    public synchronized void add(RunResult outcome) {
        runs++;
        steps += outcome.steps();
        simulatedNanos += outcome.simulatedNanos();
        counters.add(outcome.counters());
        if (!outcome.passed()) {
            failures.add(outcome);
        }
    }

    public synchronized List<RunResult> failures() {
        return List.copyOf(failures);
    }

    public synchronized long runs() {
        return runs;
    }

    /// How often an event was counted, over all runs.
    public synchronized long count(String what) {
        return counters.get(what);
    }

    /// A one-line progress report.
    public synchronized String summary() {
        double seconds = (System.nanoTime() - beganNanos) / 1e9;
        double hours = simulatedNanos / (double) TimeUnit.HOURS.toNanos(1);
        return String.format(
                Locale.ROOT,
                "%,d seeds, %,.1f simulated hours in %,.0f s (%,.0f times real time), %,d faults, %,d txns "
                        + "committed, %,d replies checked, %,d steps, %,d failed",
                runs,
                hours,
                seconds,
                hours * 3600 / Math.max(0.001, seconds),
                sum("fault: "),
                counters.get(Simulation.COMMITTED_TXNS),
                counters.get(Simulation.CHECKED_REPLIES),
                steps,
                failures.size());
    }

    private long sum(String prefix) {
        return counters.counts().entrySet().stream()
                .filter(entry -> entry.getKey().startsWith(prefix))
                .mapToLong(Map.Entry::getValue)
                .sum();
    }

    /// All counters, one per line.
    public synchronized String table() {
        StringBuilder text = new StringBuilder();
        counters.counts().forEach((what, times) -> text.append(String.format(Locale.ROOT, "%,14d  %s%n", times, what)));
        return text.toString();
    }
}
