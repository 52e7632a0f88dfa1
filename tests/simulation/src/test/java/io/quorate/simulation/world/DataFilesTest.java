package io.quorate.simulation.world;

import static io.quorate.simulation.report.Violations.assertViolates;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.quorate.model.ServerId;
import io.quorate.simulation.report.Guarantee;
import io.quorate.storage.memory.FaultyDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class DataFilesTest {
    private static final ServerId SERVER = new ServerId(1);
    private static final Path PURGED = Machine.LOGS.resolve("version-2/log.1");
    private static final Path DAMAGED = PURGED.resolveSibling("log.2");
    private static final Path SET_ASIDE = PURGED.resolveSibling("damaged-1-log.2");

    /// A purge does not sync the directory, so a power failure may bring its files back.
    @Test
    void aDamagedServerMustKeepOnlyTheFilesThatItHasFound() throws IOException {
        FaultyDisk disk = new FaultyDisk();
        disk.put(PURGED, new byte[] {1});
        disk.put(DAMAGED, new byte[] {2});
        disk.delete(PURGED);
        DataFiles found = DataFiles.durableOn(disk, new SplittableRandom(1));

        disk.rename(DAMAGED, SET_ASIDE);
        assertThatCode(() -> found.checkKeptOn(disk, SERVER)).doesNotThrowAnyException();
        disk.delete(SET_ASIDE);
        assertViolates(Guarantee.I_SET_ASIDE, () -> found.checkKeptOn(disk, SERVER));
    }
}
