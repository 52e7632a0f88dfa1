package io.quorate.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.simulation.NotQuick;
import io.quorate.simulation.operator.Sequence;
import io.quorate.simulation.report.Runs;
import io.quorate.simulation.report.Shard;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Random sequences of an operator, on simulated servers. `-Doperator.seed=N` runs only that seed.
///
/// Of the storms' checkers, it has those for a single server; the others expect a single history. Only real servers
/// run the last release, the objections of `quorate recover`, and ZooKeeper with clients, observers or
/// `reconfigEnabled`.
final class RandomOperatorTest {
    private static final int SEQUENCES_OF_A_SHARD = 10_000;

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
                3064,
                500207,
                500617,
                502825,
                503004,
                508553,
                509986,
                900745,
                1001469,
                1001517,
                1003003,
                1003026,
                1003711,
                1202632,
                1202801,
                1203397,
                1203800,
                1300561,
                1602448,
                1704129,
                1708213,
                2101596,
                2102211,
                2107588,
                2116419,
                2406434,
                2501465,
                2508093,
                2600151,
                2803766,
                3006258,
                3504421,
                4104338,
                4202615,
                4306657,
                4511497,
                4512454,
                4703296,
                4714663,
                5001657,
                5010949,
                5013651,
                8000745,
                961486506227L,
                483949801803L,
                483949803314L,
                483949804063L,
                1492927900071L
            })
    void seedsThatHaveFailedKeepTheRules(long seed) throws InterruptedException {
        pass(seed, 1, 1);
    }

    @Test
    @Tag("long")
    void manySequencesKeepTheRules() throws InterruptedException {
        long first = Long.getLong("tests.firstSeed", 1) + (Shard.current().number() - 1L) * SEQUENCES_OF_A_SHARD;
        Runs<SequenceRun> runs =
                pass(first, SEQUENCES_OF_A_SHARD, Runtime.getRuntime().availableProcessors());
        System.out.printf("Operator, from seed %d: %s%n%s", first, runs.summary(), runs.table());
        assertThat(runs.count("advice followed: Rejoin")).isPositive();
        assertThat(runs.count("advice followed: KeepOneSide")).isPositive();
    }

    private static Runs<SequenceRun> pass(long first, int count, int threads) throws InterruptedException {
        Runs<SequenceRun> runs = new Runs<>();
        runs.run(seed -> SequenceRun.of(Sequence.of(seed)), first, seed -> seed < first + count, threads, () -> {});
        SequenceRun failed = runs.failed();
        if (failed != null) {
            Sequence shortest = shorten(failed);
            SequenceRun again = SequenceRun.of(shortest);
            throw new AssertionError(shortest + "\n" + again.log().get(), again.failure());
        }
        assertThat(runs.count("checks of an intact majority")).isPositive();
        return runs;
    }

    private static Sequence shorten(SequenceRun failed) {
        return Sequence.of(failed.seed())
                .shortened(shorter -> SequenceRun.of(shorter).failureKind().equals(failed.failureKind()));
    }
}
