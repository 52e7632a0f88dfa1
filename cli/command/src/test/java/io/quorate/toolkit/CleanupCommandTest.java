package io.quorate.toolkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.command.CommandRun;
import io.quorate.command.LocalFiles;
import io.quorate.model.Acl;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.txn.Txn;
import io.quorate.protocol.txn.TxnCodec;
import io.quorate.protocol.txn.TxnHeader;
import io.quorate.runtime.disk.StorageWork;
import io.quorate.storage.RealDisk;
import io.quorate.storage.directory.DataDirectory;
import io.quorate.storage.directory.StorageSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CleanupCommandTest {
    @TempDir
    static Path servers;

    @TempDir
    Path data;

    private long counter;

    private void writeALog() {
        try (DataDirectory directory = open()) {
            StorageWork.recover(directory);
            directory.epochs().save(1, 1);
            for (int i = 0; i < 8; i++) {
                create(directory, "/a" + i);
            }
            directory.log().flush();
        }
    }

    private DataDirectory open() {
        return DataDirectory.open(new RealDisk(), data, data, StorageSettings.defaults());
    }

    private void create(DataDirectory directory, String path) {
        var header = new TxnHeader(new SessionId(1), 0, Zxid.of(1, ++counter), 0);
        var create = new Txn.Create(OpCode.CREATE, path, new byte[0], Acl.OPEN, false, (int) counter, 0);
        directory.log().append(TxnCodec.toLogged(header, create, null));
    }

    private CommandRun cleanUp(String retain) {
        return CommandRun.of(new CleanupCommand(), "-n", retain, "--data", data);
    }

    @Test
    void aCleanupKeepsWhatAStartNeeds() throws Exception {
        writeALog();
        assertThat(cleanUp("2").refused()).startsWith("count should be greater than or equal to 3");
        List<Path> before = files();
        assertThat(cleanUp("3").exitCode()).isZero();
        assertThat(files()).isEqualTo(before);
        try (DataDirectory directory = open()) {
            for (int i = 0; i < 5; i++) {
                var tree = StorageWork.recover(directory).tree();
                assertThat(directory.writeSnapshot(tree)).isTrue();
                create(directory, "/s" + i);
                directory.log().roll();
            }
        }
        assertThat(cleanUp("3").succeeded())
                .contains("Removing file: ", "snapshot.0", "log.100000009")
                .doesNotContain("log.10000000a");
        assertThat(files().stream().filter(file -> file.toString().contains("snapshot.")))
                .hasSize(3);
        try (DataDirectory directory = open()) {
            assertThat(StorageWork.recover(directory).tree().find("/s4")).isNotNull();
        }
    }

    /// Five snapshots and five logs, of which a cleanup keeps the last three snapshots.
    private static void writeHistory(Path snapshots, Path logs, int epoch) {
        try (DataDirectory directory =
                DataDirectory.open(new RealDisk(), snapshots, logs, StorageSettings.defaults())) {
            StorageWork.recover(directory);
            directory.epochs().save(epoch, epoch);
            for (int i = 1; i <= 5; i++) {
                var header = new TxnHeader(new SessionId(1), 0, Zxid.of(epoch, i), 0);
                var create = new Txn.Create(OpCode.CREATE, "/n" + i, new byte[0], Acl.OPEN, false, i, 0);
                directory.log().append(TxnCodec.toLogged(header, create, null));
                directory.log().flush();
                directory.log().roll();
                assertThat(directory.writeSnapshot(
                                StorageWork.recover(directory).tree()))
                        .isTrue();
            }
        }
    }

    /// `one` has a single directory, `snap` belongs to `log`, and `later` is in a later epoch.
    @BeforeAll
    static void writeServers() {
        writeHistory(servers.resolve("one"), servers.resolve("one"), 1);
        writeHistory(servers.resolve("snap"), servers.resolve("log"), 1);
        writeHistory(servers.resolve("later"), servers.resolve("laterLog"), 2);
    }

    /// @param settings the lines of zoo.cfg; empty if there is no such file
    private CommandRun cleanUpAsTheScript(String settings, String arguments) throws IOException {
        try (Stream<Path> files = Files.walk(servers)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path copy = data.resolve(servers.relativize(file));
                Files.createDirectories(copy.getParent());
                Files.createLink(copy, file);
            }
        }
        Files.createSymbolicLink(data.resolve("link"), data.resolve("one"));
        Path config = data.resolve("zoo.cfg");
        if (!settings.isEmpty()) {
            Files.writeString(config, settings.replace("=", "=" + data + "/").replace(' ', '\n'));
        }
        List<Object> words = new ArrayList<>(List.of("--config", config, "-n", 3));
        for (String word : arguments.split(" ", 0)) {
            words.add(word.startsWith("-") ? word : data.resolve(word));
        }
        return CommandRun.of(new CleanupCommand(), words.toArray());
    }

    /// The directories that have lost their oldest file.
    private String purged() {
        return Stream.of(
                        "one/version-2/snapshot.0",
                        "one/version-2/log.100000001",
                        "snap/version-2/snapshot.0",
                        "log/version-2/log.100000001",
                        "later/version-2/snapshot.0",
                        "laterLog/version-2/log.200000001")
                .filter(file -> !Files.exists(data.resolve(file)))
                .map(file -> file.substring(0, file.indexOf('/')))
                .collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @CsvSource({
        "dataDir=one, one, one one",
        "dataDir=one, link/version-2, one one",
        "'', one, one one",
        "dataDir=unused, one, one one",
        "dataDir=snap dataLogDir=log, one, one one",
        "dataDir=snap dataLogDir=log, snap, snap log",
        "dataDir=snap dataLogDir=log, log, snap log",
        "dataDir=snap dataLogDir=log, log snap, snap log",
        "'', log snap, snap log",
        "dataDir=log, snap, snap log",
        "dataLogDir=log, snap, snap log"
    })
    void directoriesAreNamedAsForZooKeepersScript(String settings, String arguments, String expected) throws Exception {
        assertThat(cleanUpAsTheScript(settings, arguments).succeeded()).contains("Removing file: ");
        assertThat(purged()).isEqualTo(expected);
        String logs = expected.substring(expected.indexOf(' ') + 1);
        assertThat(data.resolve(logs + "/version-2/log.100000003")).exists();
    }

    @ParameterizedTest
    @CsvSource({
        "dataDir=one, later",
        "dataDir=snap dataLogDir=log, later",
        "dataDir=snap dataLogDir=log, log later",
        "'', one later",
        "'', snap log",
        "'', log one",
        "'', --log one --data later"
    })
    void logsAreNeverDeletedByTheSnapshotsOfAnotherServer(String settings, String arguments) throws Exception {
        CommandRun run = cleanUpAsTheScript(settings, arguments);
        assertThat(purged()).isEmpty();
        assertThat(run.failed(2)).startsWith("Nothing was deleted: ");
    }

    private List<Path> files() throws Exception {
        return LocalFiles.list(data.resolve("version-2"));
    }
}
