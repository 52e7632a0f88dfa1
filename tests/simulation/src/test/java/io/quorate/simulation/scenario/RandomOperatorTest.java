package io.quorate.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.simulation.NotQuick;
import io.quorate.simulation.operator.OperatorRun;
import io.quorate.simulation.operator.Sequence;
import io.quorate.simulation.report.Counters;
import io.quorate.simulation.report.Run;
import io.quorate.simulation.report.Runs;
import io.quorate.simulation.report.Shard;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Random sequences of an operator, on simulated servers. `-Doperator.seed=N` runs only that seed.
final class RandomOperatorTest {
    private static final int SEQUENCES_OF_A_SHARD = 10_000;

    record Result(long seed, @Nullable Throwable failure, Counters counters, SimulatedSite site) implements Run {
        @Override
        public long simulatedNanos() {
            return site.scenario().world().scheduler().nowNanos();
        }
    }

    @Test
    @NotQuick
    void aSampleKeepsTheRules() throws InterruptedException {
        Long seed = Long.getLong("operator.seed");
        pass(seed == null ? 1 : seed, seed == null ? 10 : 1, 1);
    }

    /// Each has shown a fault that needs several steps in the right order.
    @ParameterizedTest
    @Tag("long")
    @ValueSource(
            longs = {
                500207, 500617, 502825, 503004, 508553, 509986, 900745, 1001469, 1001517, 1003003, 1003026, 1003711,
                1202632, 1202801, 1203397, 1203800, 1300561
            })
    void seedsThatHaveFailedKeepTheRules(long seed) throws InterruptedException {
        pass(seed, 1, 1);
    }

    @Test
    @Tag("long")
    void manySequencesKeepTheRules() throws InterruptedException {
        long first = Long.getLong("tests.firstSeed", 1) + (Shard.current().number() - 1L) * SEQUENCES_OF_A_SHARD;
        Runs<Result> runs =
                pass(first, SEQUENCES_OF_A_SHARD, Runtime.getRuntime().availableProcessors());
        System.out.printf("Operator, from seed %d: %s%n%s", first, runs.summary(), runs.table());
        assertThat(runs.count("advice followed: Recover")).isPositive();
        assertThat(runs.count("advice followed: GiveUpOneSide")).isPositive();
    }

    private static Runs<Result> pass(long first, int count, int threads) throws InterruptedException {
        Runs<Result> runs = new Runs<>();
        runs.run(seed -> run(Sequence.of(seed)), first, seed -> seed < first + count, threads, () -> {});
        Result failed = runs.failed();
        if (failed != null) {
            Sequence shortest = shorten(failed);
            Result again = run(shortest);
            throw new AssertionError(shortest + "\n" + again.site().log(), again.failure());
        }
        assertThat(runs.count("checks of an intact majority")).isPositive();
        return runs;
    }

    static Sequence shorten(Result failed) {
        return Sequence.of(failed.seed())
                .shortened(shorter -> run(shorter).failureKind().equals(failed.failureKind()));
    }

    static Result run(Sequence sequence) {
        Counters counters = new Counters();
        SimulatedSite site = new SimulatedSite(sequence.seed(), sequence.reconfigurable());
        try {
            new OperatorRun(sequence, site, counters).run();
            for (String failure : List.of("start refused", "stopped by a disk error")) {
                assertThat(site.scenario().world().counters().get(failure))
                        .as(failure)
                        .isZero();
            }
            return new Result(sequence.seed(), null, counters, site);
        } catch (RuntimeException | AssertionError failure) {
            return new Result(sequence.seed(), failure, counters, site);
        }
    }
}
