package io.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.replica.Effect;
import io.quorate.simulation.plan.PlanText;
import io.quorate.simulation.plan.StormOptions;
import io.quorate.simulation.report.Counters;
import io.quorate.simulation.report.Runs;
import io.quorate.simulation.report.Violations;
import io.quorate.simulation.world.CrashPoint;
import java.util.EnumSet;
import java.util.List;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Runs storms on ensembles of all sizes, with every invariant checked after every step. Also asserts that the
/// storms cover all important situations.
class StormsTest {
    private static final List<Integer> SIZES = List.of(3, 4, 5);

    /// The long profile runs more seeds of each kind of storm.
    private static final boolean LONG = Boolean.getBoolean("tests.long");

    /// Situations that forty storms must cover.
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
            "rejoin: files set aside",
            "rejoin: recognized as a former member",
            "rejoin: completed",
            "recovery: server joined",
            "recovery: txn committed",
            "memory: write refused",
            "proposal dropped",
            "half-open connection",
            "stopped by a disk error",
            "storage work during a snapshot",
            "client sessions created",
            "client sessions resumed",
            "client sessions moved",
            "client sessions expired",
            "client connections abandoned",
            "session move committed",
            "hold ended",
            "hold: connections kept",
            "hold: connections closed",
            "hold: writes answered from the new history",
            "hold: writes sent again",
            "hold: same leader rejoined",
            "handover on request",
            "handover without a request",
            "handover refused",
            "silent leader left",
            "leader dialed again",
            "session closed by its client",
            "session expired under a later leader");

    /// Situations that need hundreds of storms.
    private static final List<String> SOMETIMES = List.of(
            "synchronization SNAP+DIFF",
            "synchronization resumed SNAP+DIFF",
            "rejoin: stopped after its admission",
            "rejoin: given up without a quorum",
            "start refused",
            "session of the leader expired",
            "session of a follower expired");

    /// Situations that need thousands of storms.
    private static final List<String> SELDOM = List.of(
            "synchronization TRUNC+DIFF",
            "recovery: leader of an abandoned history",
            "memory: write from a reserve",
            pending(Effect.TakeSnapshot.class),
            pending(Effect.InstallSnapshot.class),
            pending(Effect.TruncateLog.class));

    /// The only storms of `./check quick`.
    @Test
    void aFewStormsPass() throws InterruptedException {
        run(1, 6, SIZES);
        run(StormOptions.mixed(2, false), 1);
    }

    @Test
    @NotQuick
    void manyStormsPassAndCoverCommonSituations() throws InterruptedException {
        Runs<RunResult> statistics = run(1, LONG ? 390 : 42, SIZES);
        assertCovered(statistics, OFTEN);
        if (LONG) {
            assertCovered(statistics, SOMETIMES);
        }
    }

    @Test
    @NotQuick
    void stormsPassWithTheSmallestAndLargestEnsembles() throws InterruptedException {
        run(1, LONG ? 60 : 6, List.of(1, 2, 7));
    }

    @Test
    @NotQuick
    void stormsPassWithLowBandwidth() throws InterruptedException {
        Runs<RunResult> statistics = run(StormOptions.DEFAULT.withLowBandwidth(), LONG ? 45 : 6);
        assertThat(statistics.count("synchronization SNAP")).isPositive();
    }

    @Test
    @NotQuick
    void stormsPassWithZooKeeperPeers() throws InterruptedException {
        Runs<RunResult> statistics = run(StormOptions.mixed(2, false), LONG ? 60 : 12);
        assertThat(statistics.count("epoch established")).isPositive();
        assertThat(statistics.count("epoch established by ZooKeeper")).isPositive();
        assertThat(statistics.count("hold: same ZooKeeper leader rejoined")).isPositive();
    }

    @Test
    @NotQuick
    void stormsPassWithFaultyZooKeeperPeers() throws InterruptedException {
        Runs<RunResult> statistics = run(StormOptions.mixed(2, true), LONG ? 60 : 12);
        assertThat(statistics.count("ZooKeeper bug detected")).isPositive();
    }

    @Test
    @NotQuick
    void stormsPassWithReconfigurationsUnderLoad() throws InterruptedException {
        Runs<RunResult> statistics = run(new StormOptions(0, false, true, 3, false, false), LONG ? 60 : 3);
        assertThat(statistics.count(Counters.COMMITTED_TXNS)).isGreaterThanOrEqualTo(LONG ? 21_000 : 1_000);
        assertThat(statistics.count("operation: reconfig ok")).isPositive();
    }

    @Test
    @Tag("long")
    void stormsPassWithDisasters() throws InterruptedException {
        run(StormOptions.DEFAULT.withDisasters(), 1_000);
    }

    /// The storage thread has work when the snapshot thread renames its file, and must wait for the lock.
    @Test
    @Tag("long")
    void aStormPassesInWhichASnapshotFromTheLeaderMeetsARename() throws InterruptedException {
        run(Simulation.storms(List.of(5), StormOptions.DEFAULT.withDisasters()), 9854, 1);
    }

    @Test
    @Tag("long")
    void tenThousandStormsPassAndCoverRareSituations() throws InterruptedException {
        Runs<RunResult> statistics = run(1_000, 10_000, SIZES);
        assertCovered(statistics, OFTEN);
        assertCovered(statistics, SOMETIMES);
        assertCovered(statistics, SELDOM);
        assertThat(EnumSet.complementOf(EnumSet.of(CrashPoint.LEADER_DIALED))).allSatisfy(point -> {
            for (String moment : List.of("before", "after", "on disk after")) {
                String crash = "crash " + moment + " " + point;
                assertThat(statistics.count(crash)).as(crash).isPositive();
            }
        });
    }

    private static void assertCovered(Runs<RunResult> statistics, List<String> situations) {
        assertThat(situations)
                .allSatisfy(what -> assertThat(statistics.count(what)).as(what).isPositive());
    }

    private static String pending(Class<? extends Effect.StorageCommand> command) {
        return "stopped with pending " + command.getSimpleName();
    }

    private static Runs<RunResult> run(long first, long count, List<Integer> sizes) throws InterruptedException {
        return run(Simulation.storms(sizes, StormOptions.DEFAULT), first, count);
    }

    private static Runs<RunResult> run(StormOptions options, long count) throws InterruptedException {
        return run(Simulation.storms(SIZES, options), 1, count);
    }

    private static Runs<RunResult> run(LongFunction<RunResult> storms, long first, long count)
            throws InterruptedException {
        return Violations.assertPass(storms, first, count, storm -> storm.trace() + PlanText.write(storm.plan()));
    }
}
