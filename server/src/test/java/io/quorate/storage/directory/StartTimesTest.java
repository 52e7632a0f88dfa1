package io.quorate.storage.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.quorate.storage.StorageFailure;
import io.quorate.storage.memory.FaultyDisk;
import java.util.Random;
import org.junit.jupiter.api.Test;

/// Each start gets a unique time, from which session ids are derived.
class StartTimesTest {
    private static final long NOON = 1_767_268_800_000L;
    private static final long MAX_IDS_PER_MILLISECOND = 65_536;

    private final MemoryDirectory directory = new MemoryDirectory();

    private long begin(long wallMillis) {
        try (DataDirectory data = directory.start()) {
            return data.recordStart(wallMillis);
        }
    }

    @Test
    void anAdvancingClockIsUsed() {
        assertThat(begin(NOON)).isEqualTo(NOON);
        assertThat(begin(NOON + 60_000)).isEqualTo(NOON + 60_000);
    }

    @Test
    void aClockThatWasSetBackIsIgnored() {
        begin(NOON);
        long second = begin(NOON - 3_600_000);
        long third = begin(NOON - 7_200_000);
        long maxIdsPerProcess = 600_000_000;
        assertThat((second - NOON) * MAX_IDS_PER_MILLISECOND).isGreaterThan(maxIdsPerProcess);
        assertThat((third - second) * MAX_IDS_PER_MILLISECOND).isGreaterThan(maxIdsPerProcess);
    }

    @Test
    void aCopyOfTheFileGivesAnotherTimeThoughTheClockWasSetBack() {
        begin(NOON);
        long first = begin(NOON - 3_600_000);
        directory.write(StartTimes.NAME, "no time");
        assertThat(begin(NOON)).isEqualTo(NOON);

        assertThat(begin(NOON - 3_587_655)).isGreaterThan(NOON).isNotEqualTo(first);
    }

    @Test
    void quickRestartsGetDistantTimes() {
        begin(NOON);
        assertThat(begin(NOON + 1)).isGreaterThan(NOON + 5_000);
    }

    @Test
    void theTimeIsThereAfterAPowerFailure() {
        begin(NOON);
        directory.disk.crash(new Random(1), FaultyDisk.Unsynced.LOST);
        assertThat(begin(NOON - 1000)).isGreaterThan(NOON);
    }

    @Test
    void aDamagedTimeDoesNotStopTheServer() {
        begin(NOON);
        directory.write(StartTimes.NAME, "17672688\nno checksum\n");
        assertThat(begin(NOON + 5)).isEqualTo(NOON + 5);
        assertThat(begin(NOON - 5)).isGreaterThan(NOON + 5);
    }

    @Test
    void aLeftoverTemporaryFileIsIgnored() {
        begin(NOON);
        directory.write(StartTimes.NAME + ".tmp", "99");
        assertThat(begin(NOON - 1)).isGreaterThan(NOON);
        assertThat(directory.has(StartTimes.NAME + ".tmp")).isFalse();
    }

    @Test
    void theStartFailsIfItsTimeCannotBeWritten() {
        begin(NOON);
        try (DataDirectory data = directory.start()) {
            directory.disk.capacity(0);
            assertThatExceptionOfType(StorageFailure.class)
                    .isThrownBy(() -> data.recordStart(NOON))
                    .withMessageStartingWith("cannot write the time of this start to /data/version-2/startTime");
        }
    }
}
