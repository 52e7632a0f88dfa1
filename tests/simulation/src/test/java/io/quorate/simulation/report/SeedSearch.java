package io.quorate.simulation.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.LongPredicate;
import java.util.function.Predicate;

/// Runs seeds for a test, and fails at the first one that does not pass.
///
/// @param report describes a failed run
public record SeedSearch<R extends Run>(LongFunction<R> ofSeed, Function<R, String> report) {
    /// The check has a test process for each core. With one thread, it also always runs the same seeds.
    public static final int THREADS =
            Boolean.getBoolean("tests.long") ? Runtime.getRuntime().availableProcessors() : 1;

    public Runs<R> pass(long first, long count) throws InterruptedException {
        Runs<R> runs = new Runs<>();
        run(runs, first, seed -> seed < first + count);
        assertThat(runs.size()).isEqualTo(count);
        return runs;
    }

    public Runs<R> cover(long min, long max, List<String> situations) throws InterruptedException {
        return cover(1, min, max, situations);
    }

    /// Runs `min` seeds from `first` on, and up to `max` seeds until each situation has been counted.
    public Runs<R> cover(long first, long min, long max, List<String> situations) throws InterruptedException {
        Runs<R> runs = new Runs<>();
        Predicate<String> isMissing = situation -> runs.count(situation) == 0;
        run(
                runs,
                first,
                seed -> seed < first + min
                        || (seed < first + max && situations.stream().anyMatch(isMissing)));
        assertThat(runs.size()).isGreaterThanOrEqualTo(min);
        assertThat(situations).filteredOn(isMissing).isEmpty();
        return runs;
    }

    private void run(Runs<R> runs, long first, LongPredicate isWanted) throws InterruptedException {
        runs.run(ofSeed, first, isWanted, THREADS, () -> {});
        R failed = runs.failed();
        if (failed != null) {
            throw new AssertionError("seed " + failed.seed() + " fails:\n" + report.apply(failed), failed.failure());
        }
    }
}
