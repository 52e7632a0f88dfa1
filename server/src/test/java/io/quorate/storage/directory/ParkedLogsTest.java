package io.quorate.storage.directory;

import static io.quorate.storage.directory.TestTrees.treeUpTo;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.quorate.storage.memory.FaultyDisk.Unsynced;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class ParkedLogsTest {
    private static MemoryDirectory withTwoLogs() {
        MemoryDirectory directory = MemoryDirectory.fresh();
        directory.append(1, 1, 3);
        directory.append(1, 4, 6);
        return directory;
    }

    @Test
    void logsAreParkedOnlyIfTheSnapshotCoversThem() throws IOException {
        MemoryDirectory directory = withTwoLogs();
        try (DataDirectory data = directory.start()) {
            assertThat(new ParkedLogs(data).park(treeUpTo(5))).isFalse();
            assertThat(directory.logsAndSnapshots()).containsOnly("snapshot.0", "log.100000001", "log.100000004");

            assertThat(new ParkedLogs(data).park(treeUpTo(6))).isTrue();
            assertThat(directory.logsAndSnapshots()).containsOnly("snapshot.0", "snapshot.100000006");
        }
        directory.damage("snapshot.100000006");
        assertThat(directory.load().state().digest()).isEqualTo(treeUpTo(6).digest());
    }

    @Test
    void parkedLogsArePurgedOnceTheLogIsSeparate() throws IOException {
        MemoryDirectory directory = withTwoLogs();
        try (DataDirectory data = directory.start()) {
            assertThat(new ParkedLogs(data).park(treeUpTo(6))).isTrue();
        }
        try (var data = DataDirectory.open(directory.disk, MemoryDirectory.ROOT, Path.of("/log"), directory.settings)) {
            data.purge(2);
            assertThat(directory.names()).contains("parked.log.100000001", "parked.log.100000004");
            data.purge(1);
            assertThat(directory.names()).contains("snapshot.100000006").noneMatch(name -> name.startsWith("parked."));
        }
    }

    @ParameterizedTest
    @EnumSource
    void noCrashLosesALog(Unsynced unsynced) {
        Throwable crash;
        int operation = 0;
        do {
            MemoryDirectory directory = withTwoLogs();
            DataDirectory data = directory.start();
            directory.disk.losePowerDuringOperation(++operation);
            crash = catchThrowable(() -> {
                assertThat(new ParkedLogs(data).park(treeUpTo(6))).isTrue();
                data.close();
                directory.load();
            });
            directory.disk.crash(new Random(operation), unsynced);

            assertThat(directory.load().state().digest()).isEqualTo(treeUpTo(6).digest());
            assertThat(directory.names()).contains("log.100000001", "log.100000004");
        } while (crash != null && operation < 100);
        assertThat(operation).isStrictlyBetween(5, 100);
    }
}
