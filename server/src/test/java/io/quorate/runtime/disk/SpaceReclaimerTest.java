package io.quorate.runtime.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.storage.RealDisk;
import io.quorate.storage.directory.DataDirectory;
import io.quorate.storage.directory.StorageSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SpaceReclaimerTest {
    /// No disk has room for such a snapshot.
    private static final long SNAPSHOT_BYTES = 1L << 58;

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void keptFilesYieldToAShortageAlsoIfPurgingIsForbidden(boolean mayPurge, @TempDir Path top) throws Exception {
        try (DataDirectory data = DataDirectory.open(new RealDisk(), top, top, StorageSettings.defaults())) {
            var _ = StorageWork.recover(data);
            Path files = data.snapshotDirectory();
            for (String prefix : List.of("previous-1-5-", "truncated-2-5-", "replaced-5-", "damaged-1-")) {
                Files.write(files.resolve(prefix + "log.1"), new byte[10]);
            }
            AtomicLong bytes = new AtomicLong();

            new SpaceReclaimer(data, new SpaceGauge(files, files, true, 0), mayPurge, bytes::addAndGet)
                    .reclaim(3, SNAPSHOT_BYTES, null);

            assertThat(files)
                    .isDirectoryContaining("glob:**/replaced-*")
                    .isDirectoryNotContaining("glob:**/{previous,truncated}-*");
            assertThat(bytes).hasValue(mayPurge ? 30 : 20);
        }
    }
}
