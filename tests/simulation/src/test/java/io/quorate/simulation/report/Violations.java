package io.quorate.simulation.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.util.function.Function;
import java.util.function.LongFunction;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/// Assertions on what the checkers report.
public final class Violations {
    private Violations() {}

    public static void assertViolates(Guarantee invariant, ThrowingCallable breach) {
        assertThatExceptionOfType(InvariantViolation.class)
                .isThrownBy(breach)
                .satisfies(violation -> assertThat(violation.invariant())
                        .as(violation.getMessage())
                        .isEqualTo(invariant));
    }

    /// Runs seeds from `first` on, and fails with the `report` of the first one that does not pass.
    public static <R extends Run> Runs<R> assertPass(
            LongFunction<R> ofSeed, long first, long count, Function<R, String> report) throws InterruptedException {
        Runs<R> runs = new Runs<>();
        int threads = Runtime.getRuntime().availableProcessors();
        runs.run(ofSeed, first, seed -> seed - first < count, threads, () -> {});
        R failed = runs.failed();
        if (failed != null) {
            throw new AssertionError("seed " + failed.seed() + " fails:\n" + report.apply(failed), failed.failure());
        }
        assertThat(runs.size()).isEqualTo(count);
        return runs;
    }
}
