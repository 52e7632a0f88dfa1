package io.quorate.simulation;

import io.quorate.replica.Effect;
import io.quorate.simulation.plan.PlanText;
import io.quorate.simulation.plan.StormOptions;
import io.quorate.simulation.report.SeedSearch;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Runs storms on ensembles of all sizes, with every invariant checked after every step. Also asserts that the
/// storms cover all important situations.
class StormsTest {

    static final StormOptions RECONFIGURED_UNDER_LOAD = new StormOptions(0, false, true, 3, false, false);

    /// Situations that forty storms must cover.
    static final List<String> OFTEN = List.of(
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
            "rejoin: recognized as empty",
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

    @Test
    void manyStormsPassAndCoverCommonSituations() throws InterruptedException {
        if (Boolean.getBoolean("tests.quick")) {
            storms(StormOptions.DEFAULT).pass(1, 6);
            storms(StormOptions.mixed(2, false)).pass(1, 1);
        } else {
            storms(StormOptions.DEFAULT).cover(6, 42, OFTEN);
        }
    }

    @Test
    @NotQuick
    void stormsPassWithTheSmallestAndLargestEnsembles() throws InterruptedException {
        storms(StormOptions.DEFAULT, List.of(1, 2, 7)).pass(1, 3);
    }

    @Test
    @NotQuick
    void stormsPassWithLowBandwidth() throws InterruptedException {
        storms(StormOptions.DEFAULT.withLowBandwidth()).cover(2, 6, List.of("synchronization SNAP"));
    }

    @Test
    @NotQuick
    void stormsPassWithZooKeeperPeers() throws InterruptedException {
        List<String> situations =
                List.of("epoch established", "epoch established by ZooKeeper", "hold: same ZooKeeper leader rejoined");
        storms(StormOptions.mixed(2, false)).cover(3, 12, situations);
    }

    @Test
    @NotQuick
    void stormsPassWithFaultyZooKeeperPeers() throws InterruptedException {
        storms(StormOptions.mixed(2, true)).cover(3, 12, List.of("ZooKeeper bug detected"));
    }

    @Test
    @NotQuick
    void stormsPassWithReconfigurationsUnderLoad() throws InterruptedException {
        storms(RECONFIGURED_UNDER_LOAD).cover(2, 12, List.of("operation: reconfig ok"));
    }

    static String pending(Class<? extends Effect.StorageCommand> command) {
        return "stopped with pending " + command.getSimpleName();
    }

    static SeedSearch<RunResult> storms(StormOptions options) {
        return storms(options, List.of(3, 4, 5));
    }

    static SeedSearch<RunResult> storms(StormOptions options, List<Integer> sizes) {
        return new SeedSearch<>(
                Simulation.storms(sizes, options),
                run -> "To repeat it: ./quorate simulate --seed %d --servers %d%s%n%s%s"
                        .formatted(
                                run.seed(),
                                run.plan().setting().servers(),
                                options.options(),
                                run.trace(),
                                PlanText.write(run.plan())));
    }
}
