package io.quorate.storage;

import io.quorate.storage.memory.FaultyDisk.PowerLost;
import io.quorate.storage.memory.FaultyDisk.ProcessKilled;
import io.quorate.storage.memory.FaultyDisk.Unsynced;
import java.util.Random;
import org.junit.jupiter.api.Test;

/// Runs a fixed workload and crashes it at each disk operation in turn. Whatever happens to unsynced data,
/// recovery must succeed, find all acknowledged txns, and find no truncated ones.
class CrashTest {
    private final long operations = operationsOfALife();

    @Test
    void whatWasPromisedSurvivesAPowerFailureAtAnyPoint() {
        for (int end = 1; end <= operations; end++) {
            for (Unsynced unsynced : Unsynced.values()) {
                StorageLife life = lifeUntil(end);
                life.disk().crash(new Random(end), unsynced);
                life.checkStart("power lost at operation " + end + ", unsynced " + unsynced);
            }
        }
    }

    @Test
    void soItDoesIfSomeSectorsAndNamesAreLostAndOthersNot() {
        for (int end = 1; end <= operations; end++) {
            for (int seed = 0; seed < 3; seed++) {
                StorageLife life = lifeUntil(end);
                life.disk().crash(new Random(seed * 1000L + end), Unsynced.EITHER);
                life.checkStart("power lost at operation " + end + ", seed " + seed);
            }
        }
    }

    @Test
    void theNextStartMayFailInThePowerAsWell() {
        Random random = new Random(7);
        for (int end = 1; end <= operations; end++) {
            StorageLife life = lifeUntil(end);
            life.disk().crash(random, Unsynced.EITHER);
            for (int failure = 1; failure <= 8; failure++) {
                life.disk().loseInsideOperation(failure);
                try {
                    life.start();
                } catch (PowerLost _) {
                    // The injected fault.
                }
                life.disk().crash(random, Unsynced.EITHER);
            }
            life.checkStart("power lost at operation " + end + " and in the starts after it");
        }
    }

    /// The next process can read the unsynced writes of a killed process, but they are still not durable.
    @Test
    void theStartAfterAKilledProcessMayFailInThePowerAsWell() {
        Random random = new Random(8);
        for (int end = 1; end <= operations; end++) {
            for (int failure = 1; failure <= 8; failure++) {
                StorageLife life = killedIn(end, random);
                life.disk().restartProcess();
                life.disk().loseInsideOperation(failure);
                try {
                    life.start();
                } catch (PowerLost _) {
                    // The injected fault.
                }
                life.disk().crash(random, Unsynced.EITHER);
                life.checkStart(
                        "killed in operation " + end + ", power lost in operation " + failure + " of the start");
            }
        }
    }

    private static StorageLife killedIn(int end, Random random) {
        StorageLife life = new StorageLife();
        life.disk().killInsideOperation(end, random);
        try {
            life.run();
        } catch (ProcessKilled _) {
            return life;
        }
        throw new AssertionError("the workload has only " + life.disk().operations() + " operations, not " + end);
    }

    @Test
    void aFailedDiskLosesNothingThatAStartHasReported() {
        for (int end = 1; end <= operations; end++) {
            StorageLife life = new StorageLife();
            life.disk().failFromOperation(end);
            try {
                life.run();
            } catch (StorageFailure _) {
                // The injected fault.
            }
            life.disk().restartProcess();
            // This also checks that the recovered state survives a power loss right after recovery.
            life.checkStart("disk failed at operation " + end);
        }
    }

    private static StorageLife lifeUntil(int end) {
        StorageLife life = new StorageLife();
        life.disk().loseInsideOperation(end);
        try {
            life.run();
        } catch (PowerLost _) {
            return life;
        }
        throw new AssertionError("the workload has only " + life.disk().operations() + " operations, not " + end);
    }

    private static long operationsOfALife() {
        StorageLife life = new StorageLife();
        life.run();
        return life.disk().operations();
    }
}
