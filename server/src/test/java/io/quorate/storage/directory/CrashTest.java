package io.quorate.storage.directory;

import io.quorate.Variants;
import io.quorate.storage.StorageFailure;
import io.quorate.storage.memory.FaultyDisk.PowerLost;
import io.quorate.storage.memory.FaultyDisk.Unsynced;
import java.util.Random;
import org.junit.jupiter.api.Test;

/// Runs a fixed workload and crashes it at each disk operation in turn. Whatever happens to unsynced data,
/// recovery must succeed, find all acknowledged txns, and find no truncated ones.
class CrashTest {
    private static final long OPERATIONS = new FixedWorkload().countOperations();

    @Test
    void acknowledgedStateSurvivesAPowerFailureAtAnyPoint() {
        for (int end = 1; end <= OPERATIONS; end++) {
            for (Unsynced unsynced : Unsynced.values()) {
                FixedWorkload workload = new FixedWorkload().runUntilPowerLoss(end);
                workload.disk().crash(new Random(end), unsynced);
                workload.checkStart("power lost at operation " + end + ", unsynced " + unsynced);
            }
        }
    }

    @Test
    void acknowledgedStateSurvivesPartialLossOfUnsyncedData() {
        for (int end = 1; end <= OPERATIONS; end++) {
            for (int seed = 0; seed < (Variants.ALL ? 3 : 1); seed++) {
                FixedWorkload workload = new FixedWorkload().runUntilPowerLoss(end);
                workload.disk().crash(new Random(seed * 1000L + end), Unsynced.EITHER);
                workload.checkStart("power lost at operation " + end + ", seed " + seed);
            }
        }
    }

    @Test
    void recoverySurvivesAnotherPowerFailure() {
        Random random = new Random(7);
        for (int end = 1; end <= OPERATIONS; end++) {
            FixedWorkload workload = new FixedWorkload().runUntilPowerLoss(end);
            workload.disk().crash(random, Unsynced.EITHER);
            for (int failure = 1; failure <= 8; failure++) {
                losePowerDuringStart(workload, failure, random);
            }
            workload.checkStart("power lost at operation " + end + " and in the starts after it");
        }
    }

    /// The next process can read the unsynced writes of a killed process, but they are still not durable.
    @Test
    void recoveryAfterAKillSurvivesAPowerFailure() {
        Random random = new Random(8);
        for (int end = 1; end <= OPERATIONS; end++) {
            for (int failure : Variants.upTo(8, end)) {
                FixedWorkload workload = new FixedWorkload().runUntilKilled(end, random);
                losePowerDuringStart(workload, failure, random);
                workload.checkStart(
                        "killed in operation " + end + ", power lost in operation " + failure + " of the start");
            }
        }
    }

    @Test
    void stateRecoveredAfterADiskErrorIsDurable() {
        for (int end = 1; end <= OPERATIONS; end++) {
            FixedWorkload workload = new FixedWorkload();
            workload.disk().failFromOperation(end);
            try {
                workload.run();
            } catch (StorageFailure _) {
                // The injected fault.
            }
            workload.disk().restartProcess();
            // This also checks that the recovered state survives a power loss right after recovery.
            workload.checkStart("disk failed at operation " + end);
        }
    }

    private static void losePowerDuringStart(FixedWorkload workload, int operation, Random random) {
        workload.disk().losePowerDuringOperation(operation);
        try {
            workload.start();
        } catch (PowerLost _) {
            // The injected fault.
        }
        workload.disk().crash(random, Unsynced.EITHER);
    }
}
