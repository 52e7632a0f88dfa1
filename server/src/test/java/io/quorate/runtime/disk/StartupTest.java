package io.quorate.runtime.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.Progress;
import io.quorate.runtime.configuration.ConfigReader;
import io.quorate.runtime.configuration.InvalidConfigException;
import io.quorate.storage.directory.DataDirectory;
import io.quorate.storage.directory.HistoryEnd;
import io.quorate.storage.directory.Txns;
import io.quorate.tree.Tree;
import io.quorate.tree.TtlForms;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A standalone server has logged three txns, and has stopped. Then an operator changes its files.
@DisabledOnOs(OS.WINDOWS)
final class StartupTest {
    @TempDir
    Path data;

    @TempDir
    Path elsewhere;

    private Path file(String name) {
        return data.resolve("version-2").resolve(name);
    }

    private static DataDirectory open(Path dataDir) throws InvalidConfigException {
        var entries = Map.of("clientPort", "0", "dataDir", dataDir.toString(), "preAllocSize", "64");
        Startup startup = new Startup(ConfigReader.of(new ServerId(1), entries, new Properties()));
        DataDirectory directory = startup.open();
        startup.chooseChecks(directory);
        return directory;
    }

    private static Tree load(DataDirectory directory) {
        return directory.load(new TreeRecovery(TtlForms.MARKED)).state();
    }

    private static Zxid start(Path dataDir) throws InvalidConfigException {
        try (DataDirectory directory = open(dataDir)) {
            return load(directory).zxid();
        }
    }

    private void run(int firstTxn, int lastTxn) throws InvalidConfigException, IOException {
        try (DataDirectory directory = open(data)) {
            Tree _ = load(directory);
            directory.epochs().save(1, 1);
            directory.progress().write(Progress.NONE);
            Txns.upTo(lastTxn).subList(firstTxn - 1, lastTxn).forEach(directory.log()::append);
        }
    }

    @BeforeEach
    void run() throws InvalidConfigException, IOException {
        run(1, 3);
    }

    @Test
    void aDeletedLogStopsEveryStartUntilTheOperatorConfirmsTheLoss() throws Exception {
        Files.delete(file("log.100000001"));
        for (int attempt = 0; attempt < 2; attempt++) {
            assertThatThrownBy(() -> start(data))
                    .hasMessageContainingAll("had reached 0x100000003", "`touch " + data.resolve("initialize") + "`");
        }
        Files.createFile(data.resolve("initialize"));
        assertThat(start(data)).isEqualTo(Zxid.ZERO);
        assertThat(start(data)).isEqualTo(Zxid.ZERO);
    }

    @Test
    void aLogThatIsCutWithinATxnIsNotTakenForTorn() throws Exception {
        try (FileChannel log = FileChannel.open(file("log.100000001"), StandardOpenOption.WRITE)) {
            log.truncate(150);
        }
        assertThatThrownBy(() -> start(data)).hasMessageContaining("log.100000001");
        assertThat(file("log.100000001")).hasSize(150);
    }

    @Test
    void aLogThatIsPutBackIsServed() throws Exception {
        Path away = Files.move(file("log.100000001"), elsewhere.resolve("log"));
        assertThatThrownBy(() -> start(data)).hasMessageContaining("its newest txns are missing");
        Files.move(away, file("log.100000001"));
        assertThat(start(data)).isEqualTo(Zxid.of(1, 3));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSnapshotThatWasPutThereLaterNeedsNoLog(boolean isCopied) throws Exception {
        Files.delete(file("log.100000001"));
        awaitALaterFileTime();
        Path saved = Files.move(file("snapshot.0"), elsewhere.resolve("saved"));
        if (isCopied) {
            Files.copy(saved, file("snapshot.0"), StandardCopyOption.COPY_ATTRIBUTES);
        } else {
            Files.move(saved, file("snapshot.0"));
        }
        assertThat(start(data)).isEqualTo(Zxid.ZERO);
    }

    @Test
    void aRecursiveChmodDoesNotHideTheLoss() throws Exception {
        Files.delete(file("log.100000001"));
        awaitALaterFileTime();
        for (Path each : list(file("."))) {
            Files.setPosixFilePermissions(each, PosixFilePermissions.fromString("rw-rw----"));
        }
        assertThatThrownBy(() -> start(data)).hasMessageContaining("its newest txns are missing");
    }

    /// The clock of a file system advances in steps.
    private void awaitALaterFileTime() throws IOException {
        FileTime stopped = Files.getLastModifiedTime(file(HistoryEnd.NAME));
        Path probe = elsewhere.resolve("probe");
        while (Files.getLastModifiedTime(Files.writeString(probe, "now")).compareTo(stopped) <= 0) {
            Thread.onSpinWait();
        }
    }

    @Test
    void aServerWithoutSnapshotsAndLogsBeginsAnew() throws Exception {
        Files.delete(file("log.100000001"));
        Files.delete(file("snapshot.0"));
        assertThat(start(data)).isEqualTo(Zxid.ZERO);
        assertThat(start(data)).isEqualTo(Zxid.ZERO);
    }

    @Test
    void anUnfinishedInitializationStopsTheStart() throws Exception {
        Files.createFile(data.resolve("unfinished-initialize"));
        assertThatThrownBy(() -> start(data)).hasMessageContaining("run it again with --force");
    }

    @Test
    void aDirectoryOfZooKeeperIsClosedToOtherUsers() throws Exception {
        Files.setPosixFilePermissions(file("."), PosixFilePermissions.fromString("rwxr-xr-x"));
        Zxid _ = start(data);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file("."))))
                .endsWith("---");
    }

    /// The copy lacks the log, as if that had been copied before its txns were written.
    @Test
    void aCopyByHardLinksStaysAsItIsAndStarts() throws Exception {
        Files.writeString(file("progress"), "an earlier progress");
        Path copy = Files.createDirectory(elsewhere.resolve("version-2"));
        for (Path original : list(file("."))) {
            if (!original.endsWith("log.100000001")) {
                Files.createLink(copy.resolve(original.getFileName()), original);
            }
        }
        Map<Path, String> before = contentsOf(copy);

        run(4, 5);

        assertThat(contentsOf(copy)).isEqualTo(before);
        assertThat(start(elsewhere)).isEqualTo(Zxid.ZERO);
    }

    private static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        }
    }

    private static Map<Path, String> contentsOf(Path directory) throws IOException {
        Map<Path, String> contents = new HashMap<>();
        for (Path each : list(directory)) {
            contents.put(each, HexFormat.of().formatHex(Files.readAllBytes(each)));
        }
        return contents;
    }
}
