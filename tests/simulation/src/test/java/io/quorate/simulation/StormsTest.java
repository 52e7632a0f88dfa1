package io.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.replica.Effect;
import io.quorate.simulation.plan.Climate;
import io.quorate.simulation.plan.PlanText;
import io.quorate.simulation.world.CrashPoint;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/// Runs storms on ensembles of all sizes, with every invariant checked after every step. Also asserts that the
/// storms cover all important situations.
class StormsTest {
    private static final int THREADS = Runtime.getRuntime().availableProcessors();

    /// The long profile runs more seeds of each kind of storm.
    private static final long TIMES = Boolean.getBoolean("tests.long") ? 3 : 1;

    /// Situations that a few hundred storms must cover.
    private static final List<String> OFTEN = List.of(
            "role looking -> following - discovery",
            "role looking -> leading - discovery",
            "role following - discovery -> following - synchronization",
            "role following - discovery -> looking",
            "role following - synchronization -> following - broadcast",
            "role following - synchronization -> looking",
            "role following - broadcast -> looking",
            "role leading - discovery -> leading - synchronization",
            "role leading - discovery -> looking",
            "role leading - synchronization -> leading - broadcast",
            "role leading - synchronization -> looking",
            "role leading - broadcast -> looking",
            "synchronization DIFF",
            "synchronization DIFF without txns",
            "synchronization TRUNC",
            "synchronization SNAP",
            "synchronization SNAP+DIFF",
            "synchronization resumed SNAP+DIFF",
            "stopped while LOOKING election",
            "stopped while FOLLOWING discovery",
            "stopped while FOLLOWING synchronization",
            "stopped while FOLLOWING broadcast",
            "stopped while LEADING discovery",
            "stopped while LEADING synchronization",
            "stopped while LEADING broadcast",
            pending(Effect.Append.class),
            pending(Effect.SaveEpochs.class),
            "stopped after a write, before its result",
            "stopped during a write",
            "recovery of the durable history",
            "recovery including pending writes",
            "recovery after damage",
            "proposal dropped",
            "half-open connection",
            "start refused",
            "stopped by a disk error",
            "storage work during a snapshot",
            "client sessions created",
            "client sessions resumed",
            "client sessions moved",
            "client sessions expired",
            "session closed by its client",
            "session of the leader expired",
            "session of a follower expired",
            "session expired under a later leader");

    /// Situations that need thousands of storms.
    private static final List<String> SELDOM = List.of(
            "synchronization TRUNC+DIFF",
            pending(Effect.TakeSnapshot.class),
            pending(Effect.InstallSnapshot.class),
            pending(Effect.TruncateLog.class));

    /// The other tests include these seeds.
    @Test
    @EnabledIfSystemProperty(named = "tests.quick", matches = "true")
    void aFewStormsPass() throws InterruptedException {
        live(1, 6, List.of(3, 4, 5));
        live(Climate.inCompany(2, false), 1);
    }

    @Test
    @NotQuick
    void hundredsOfStormsBreakNothing() throws InterruptedException {
        Census census = live(1, 200 * TIMES, List.of(3, 4, 5));
        assertThat(OFTEN)
                .allSatisfy(what -> assertThat(census.of(what)).as(what).isPositive());
    }

    @Test
    @NotQuick
    void norDoStormsOverTheSmallestAndTheLargestEnsembles() throws InterruptedException {
        live(1, 20 * TIMES, List.of(1, 2, 7));
    }

    @Test
    @NotQuick
    void norDoThoseWhoseLargeStatesTakeLongerThanTheLimits() throws InterruptedException {
        Census census = live(Climate.USUAL.narrowed(), 15 * TIMES);
        assertThat(census.of("synchronization SNAP")).isPositive();
    }

    @Test
    @NotQuick
    void norDoThoseInCompanyOfServersOfAnotherMake() throws InterruptedException {
        Census census = live(Climate.inCompany(2, false), 20 * TIMES);
        assertThat(census.of("epoch established")).isPositive();
        assertThat(census.of("epoch established by ZooKeeper")).isPositive();
    }

    @Test
    @NotQuick
    void norDoServersOfAnotherMakeThatDoWrong() throws InterruptedException {
        Census census = live(Climate.inCompany(2, true), 20 * TIMES);
        assertThat(census.of("ZooKeeper bug detected")).isPositive();
    }

    @Test
    @NotQuick
    void norDoThoseInWhichSomebodyChangesTheEnsembleWhileClientsAreBusy() throws InterruptedException {
        Census census = new Census();
        Storms.until(7_000 * TIMES, 1, List.of(3, 4, 5))
                .in(new Climate(0, false, true, 3, false))
                .run(THREADS, census, () -> {});
        assertNothingFailed(census);
        assertThat(census.of(Simulation.COMMITTED)).isGreaterThanOrEqualTo(7_000 * TIMES);
        assertThat(census.of("operation: reconfig ok")).isPositive();
    }

    @Test
    @Tag("long")
    void norDoTenThousand() throws InterruptedException {
        Census census = live(1_000, 10_000, List.of(3, 4, 5));
        assertThat(OFTEN)
                .allSatisfy(what -> assertThat(census.of(what)).as(what).isPositive());
        assertThat(SELDOM)
                .allSatisfy(what -> assertThat(census.of(what)).as(what).isPositive());
        assertThat(CrashPoint.values()).allSatisfy(point -> {
            for (String moment : List.of("before", "after", "on disk after")) {
                String crash = "crash " + moment + " " + point;
                assertThat(census.of(crash)).as(crash).isPositive();
            }
        });
    }

    private static String pending(Class<? extends Effect.StorageOrder> command) {
        return "stopped with pending " + command.getSimpleName();
    }

    private static Census live(long first, long count, List<Integer> sizes) throws InterruptedException {
        return live(Storms.of(first, count, sizes), count);
    }

    private static Census live(Climate climate, long count) throws InterruptedException {
        return live(Storms.of(1, count, List.of(3, 4, 5)).in(climate), count);
    }

    private static Census live(Storms storms, long count) throws InterruptedException {
        Census census = new Census();
        storms.run(THREADS, census, () -> {});
        assertNothingFailed(census);
        assertThat(census.runs()).isEqualTo(count);
        return census;
    }

    private static void assertNothingFailed(Census census) {
        assertThat(census.failures())
                .as("failures, each with its plan")
                .extracting(outcome -> outcome.reason() + "\n" + outcome.trace() + PlanText.write(outcome.plan()))
                .isEmpty();
    }
}
