package io.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.replica.Effect;
import io.quorate.simulation.plan.PlanText;
import io.quorate.simulation.plan.StormOptions;
import io.quorate.simulation.report.Runs;
import io.quorate.simulation.report.SeedSearch;
import io.quorate.simulation.world.CrashPoint;
import java.util.EnumSet;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/// Runs storms on ensembles of all sizes, with every invariant checked after every step. Also asserts that the
/// storms cover all important situations.
class StormsTest {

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
            "flipped copy: rejected",
            "flipped copy: recovered",
            "rejoin: files set aside",
            "rejoin: recognized as a former member",
            "rejoin: completed",
            "recovery: server joined",
            "recovery: txn committed",
            "memory: write refused",
            "proposal dropped",
            "half-open connection",
            "connection paused by a limit",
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

    /// The only storms of `./check quick`. The other tests include these seeds.
    @Test
    @EnabledIfSystemProperty(named = "tests.quick", matches = "true")
    void aFewStormsPass() throws InterruptedException {
        storms(StormOptions.DEFAULT).pass(1, 6);
        storms(StormOptions.mixed(2, false)).pass(1, 1);
    }

    @Test
    @NotQuick
    void manyStormsPassAndCoverCommonSituations() throws InterruptedException {
        Runs<RunResult> statistics = storms(StormOptions.DEFAULT).cover(LONG ? 390 : 6, 42, OFTEN);
        if (LONG) {
            assertCovered(statistics, SOMETIMES);
        }
    }

    @Test
    @NotQuick
    void stormsPassWithTheSmallestAndLargestEnsembles() throws InterruptedException {
        storms(StormOptions.DEFAULT, List.of(1, 2, 7)).pass(1, LONG ? 60 : 3);
    }

    @Test
    @NotQuick
    void stormsPassWithLowBandwidth() throws InterruptedException {
        storms(StormOptions.DEFAULT.withLowBandwidth()).cover(LONG ? 45 : 2, 6, List.of("synchronization SNAP"));
    }

    @Test
    @NotQuick
    void stormsPassWithZooKeeperPeers() throws InterruptedException {
        List<String> situations =
                List.of("epoch established", "epoch established by ZooKeeper", "hold: same ZooKeeper leader rejoined");
        storms(StormOptions.mixed(2, false)).cover(LONG ? 60 : 3, 12, situations);
    }

    @Test
    @NotQuick
    void stormsPassWithFaultyZooKeeperPeers() throws InterruptedException {
        storms(StormOptions.mixed(2, true)).cover(LONG ? 60 : 3, 12, List.of("ZooKeeper bug detected"));
    }

    @Test
    @NotQuick
    void stormsPassWithReconfigurationsUnderLoad() throws InterruptedException {
        StormOptions options = new StormOptions(0, false, true, 3, false, false);
        storms(options).cover(LONG ? 60 : 2, 12, List.of("operation: reconfig ok"));
    }

    @Test
    @Tag("long")
    void stormsPassWithDisasters() throws InterruptedException {
        storms(StormOptions.DEFAULT.withDisasters()).pass(1, 1_000);
    }

    /// The storage thread has work when the snapshot thread renames its file, and must wait for the lock.
    @Test
    @Tag("long")
    void aStormPassesInWhichASnapshotFromTheLeaderMeetsARename() throws InterruptedException {
        storms(StormOptions.DEFAULT.withDisasters(), List.of(5)).pass(9854, 1);
    }

    @Test
    @Tag("long")
    void tenThousandStormsPassAndCoverRareSituations() throws InterruptedException {
        Runs<RunResult> statistics = storms(StormOptions.DEFAULT).pass(1_000, 10_000);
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

    private static SeedSearch<RunResult> storms(StormOptions options) {
        return storms(options, List.of(3, 4, 5));
    }

    private static SeedSearch<RunResult> storms(StormOptions options, List<Integer> sizes) {
        return new SeedSearch<>(Simulation.storms(sizes, options), run -> run.trace() + PlanText.write(run.plan()));
    }
}
