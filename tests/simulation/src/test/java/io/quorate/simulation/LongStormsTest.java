package io.quorate.simulation;

import static io.quorate.simulation.StormsTest.pending;
import static io.quorate.simulation.StormsTest.storms;

import io.quorate.replica.Effect;
import io.quorate.simulation.plan.StormOptions;
import io.quorate.simulation.report.Counters;
import io.quorate.simulation.report.Runs;
import io.quorate.simulation.report.Shard;
import io.quorate.simulation.world.CrashPoint;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// One shard of the long check's storms: at least 4,000, with seeds of its own after `tests.firstSeed`.
@Tag("long")
final class LongStormsTest {
    private static final long SEEDS_OF_A_SHARD = 10_000;
    private static final long FIRST =
            Long.getLong("tests.firstSeed", 1) + (Shard.current().number() - 1) * SEEDS_OF_A_SHARD;

    /// Situations that need hundreds or thousands of storms.
    private static final List<String> SELDOM = List.of(
            "synchronization SNAP+DIFF",
            "synchronization resumed SNAP+DIFF",
            "synchronization TRUNC+DIFF",
            "rejoin: stopped after its admission",
            "rejoin: given up without a quorum",
            "rejoin: recognized as an older copy",
            "start refused",
            "session of the leader expired",
            "session of a follower expired",
            "recovery: leader of an abandoned history",
            "memory: write from a reserve",
            pending(Effect.TakeSnapshot.class),
            pending(Effect.InstallSnapshot.class),
            pending(Effect.TruncateLog.class));

    @Test
    void stormsPassAndCoverRareSituations() throws InterruptedException {
        List<String> situations = new ArrayList<>(StormsTest.OFTEN);
        situations.addAll(SELDOM);
        // Each kind of crash at a refused handover comes once in about 4,000 storms, so a shard may miss one.
        EnumSet<CrashPoint> optional = EnumSet.of(CrashPoint.LEADER_DIALED, CrashPoint.HAND_OVER_REFUSED);
        for (CrashPoint point : EnumSet.complementOf(optional)) {
            for (String moment : List.of("before", "after", "on disk after")) {
                situations.add("crash " + moment + " " + point);
            }
        }
        print("default", storms(StormOptions.DEFAULT).cover(FIRST, 3_600, SEEDS_OF_A_SHARD, situations));
    }

    @Test
    void stormsPassWithDisasters() throws InterruptedException {
        List<String> situations = List.of(
                "older copy with its configuration files",
                "older copy with the current configuration files",
                "older copy after a recovery");
        print(
                "--disasters",
                storms(StormOptions.DEFAULT.withDisasters()).cover(FIRST, 200, SEEDS_OF_A_SHARD, situations));
    }

    @Test
    void stormsPassWithTheSmallestAndLargestEnsembles() throws InterruptedException {
        print(
                "--servers 1, 2, 7",
                storms(StormOptions.DEFAULT, List.of(1, 2, 7)).pass(FIRST, 60));
    }

    @Test
    void stormsPassWithLowBandwidth() throws InterruptedException {
        pass(StormOptions.DEFAULT.withLowBandwidth(), 20);
    }

    @Test
    void stormsPassWithZooKeeperPeers() throws InterruptedException {
        pass(StormOptions.mixed(2, false), 60);
    }

    @Test
    void stormsPassWithFaultyZooKeeperPeers() throws InterruptedException {
        pass(StormOptions.mixed(2, true), 30);
    }

    @Test
    void stormsPassWithReconfigurationsUnderLoad() throws InterruptedException {
        pass(StormsTest.RECONFIGURED_UNDER_LOAD, 30);
    }

    private static void pass(StormOptions options, int count) throws InterruptedException {
        print(options.options().strip(), storms(options).pass(FIRST, count));
    }

    private static void print(String kind, Runs<RunResult> runs) {
        System.out.printf("Storms, %s, from seed %d: %s%n", kind, FIRST, runs.stormSummary());
        System.out.print(runs.table(Counters.SKIPPED));
    }
}
