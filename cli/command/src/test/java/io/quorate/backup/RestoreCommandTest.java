package io.quorate.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.command.CommandRun;
import io.quorate.command.ThreeServers;
import io.quorate.model.Acl;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.protocol.txn.Txn;
import io.quorate.protocol.txn.TxnCodec;
import io.quorate.protocol.txn.TxnHeader;
import io.quorate.runtime.disk.TreeRecovery;
import io.quorate.storage.RealDisk;
import io.quorate.storage.directory.DataDirectory;
import io.quorate.storage.directory.LogLocation;
import io.quorate.storage.directory.StorageSettings;
import io.quorate.storage.log.LogFile;
import io.quorate.storage.log.LogReader;
import io.quorate.storage.snapshot.SnapshotForm;
import io.quorate.tree.Tree;
import io.quorate.tree.TtlForms;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Restores from chapters that the test writes. Without an index they are as release 0.2.0 leaves them.
final class RestoreCommandTest {
    @TempDir
    Path directory;

    private int restores;

    /// Txn `n` of a history has the zxid `0x10000000n`, happens at `10 * n` seconds and creates `/NAMEn`.
    private record History(List<Tree> states, List<LoggedTxn> txns) {
        static History of(String name, int count) {
            return of(name, count, 0);
        }

        static History of(String name, int count, int valueBytes) {
            History history = new History(new ArrayList<>(List.of(Tree.initial())), new ArrayList<>());
            for (int n = 1; n <= count; n++) {
                var header = new TxnHeader(new SessionId(1), n, Zxid.of(1, n), 10_000L * n);
                var txn = new Txn.Create(OpCode.CREATE, "/" + name + n, new byte[valueBytes], Acl.OPEN, false, n, 0);
                history.states.add(history.states.getLast().apply(header, txn).tree());
                history.txns.add(
                        TxnCodec.toLogged(header, txn, history.states.getLast().digest()));
            }
            return history;
        }

        List<LoggedTxn> txns(int first, int last) {
            return txns.subList(first - 1, last);
        }
    }

    private final History history = History.of("a", 9);

    private Path archive() {
        return directory.resolve("backup");
    }

    private Chapter chapter(int number, Tree snapshot, int takenAtSeconds, List<LoggedTxn> txns) throws IOException {
        Path path = archive().resolve("chapter-" + number);
        var settings = new StorageSettings(0, 0, false, 1, 1 << 27, true, true, false, SnapshotForm.PLAIN);
        try (DataDirectory files = DataDirectory.open(new RealDisk(), path, path, settings)) {
            var _ = files.load(new TreeRecovery(TtlForms.MARKED));
            if (!snapshot.zxid().equals(Zxid.ZERO)) {
                files.epochs().save(1, 1);
                files.installSnapshot(snapshot);
            }
            txns.forEach(files.log()::append);
        }
        Chapter chapter = new Chapter(path);
        Files.setLastModifiedTime(
                Objects.requireNonNull(chapter.snapshot()).path(),
                FileTime.from(Instant.ofEpochSecond(takenAtSeconds)));
        return chapter;
    }

    private CommandRun restore(Object moment) {
        Object at = moment instanceof Integer seconds ? Instant.ofEpochSecond(seconds) : moment;
        return Tool.restore(archive(), "--at", at, "--to", directory.resolve("restored" + restores++));
    }

    @Test
    void anEmptyTreeWithHigherZxidsIsNotRestoredByDefault() throws IOException {
        Chapter _ = chapter(1, history.states().get(2), 25, List.of());
        Chapter _ = chapter(2, Tree.initial().withZxid(Zxid.of(1, 9)), 75, List.of());

        assertThat(Tool.restore(archive(), "--to", directory.resolve("new")).refused())
                .contains("--at 1970-01-01T00:00:25Z");
    }

    @Test
    void aStandaloneCloneDoesNotNameTheMembersOfTheBackup() throws IOException {
        String members = "server.1=production:2888:3888:participant;production:2181\nversion=100000000";
        Chapter _ = chapter(1, history.states().get(2).withConfig(members, 1L << 32, 0), 25, List.of());
        Path data = directory.resolve("staging");
        Path config = Files.writeString(directory.resolve("zoo.cfg"), "clientPort=1\ndataDir=" + data + "\n");

        String _ = Tool.restore(archive(), "--config", config, "--myid", 1).succeeded();

        assertThat(Tool.load(data, data).find("/a2")).isNotNull();
        assertThat(Tool.load(data, data).configText()).isEmpty();
    }

    @Test
    void aMomentIsFoundInItsChapterOrRefusedWithTheNearest() throws IOException {
        Chapter _ = chapter(1, history.states().get(2), 25, history.txns(3, 4));
        Chapter _ = chapter(2, history.states().get(7), 75, List.of());
        // Begun by a backup that reached no leader.
        Chapter _ = chapter(3, Tree.initial(), 80, List.of());

        assertThat(restore(27).succeeded()).contains("as of 0x100000002");
        assertThat(restore(35).succeeded()).contains("Restored the state of 1970-01-01T00:00:30Z, zxid 0x100000003.");
        assertThat(restore("end").succeeded()).contains("as of 0x100000007");
        CommandRun later = restore(99);
        assertThat(later.succeeded()).contains("as of 0x100000007");
        assertThat(later.err()).contains("The backup ends at 1970-01-01T00:01:15Z");
        for (Object moment : List.of(60, "0x100000006")) {
            assertThat(restore(moment).refused())
                    .contains("nearest moments are 1970-01-01T00:00:40Z (0x100000004)"
                            + " and 1970-01-01T00:01:15Z (0x100000007).");
        }
        assertThat(restore(24).refused()).contains("The backup begins after");
        assertThat(restore("0x100000008").refused()).contains("The backup ends at");
        assertThat(Tool.backup("verify", archive()).succeeded()).isEqualToNormalizingNewlines("""
                chapter-1: 9 znodes at 0x100000004, 1970-01-01T00:00:40Z
                chapter-2: 12 znodes at 0x100000007
                chapter-3: empty
                Can be restored from 1970-01-01T00:00:25Z (0x100000002) to 1970-01-01T00:00:40Z (0x100000004)
                Can be restored from 1970-01-01T00:01:15Z (0x100000007) to 1970-01-01T00:01:15Z (0x100000007)
                """);
    }

    @Test
    void theOnlyVoterOfAnEnsembleWithObserversIsRestored() throws IOException {
        Chapter _ = chapter(1, history.states().get(2), 25, List.of());
        try (Socket closed = ThreeServers.closedPort()) {
            Path config = Files.writeString(
                    directory.resolve("zoo.cfg"), """
                    dataDir=%s
                    clientPort=2181
                    initLimit=5
                    syncLimit=5
                    server.1=127.0.0.1:2881:3881
                    server.2=127.0.0.1:2882:%d:observer
                    """.formatted(directory.resolve("data"), closed.getLocalPort()));

            CommandRun run = Tool.restore(archive(), "--config", config, "--myid", 1);

            assertThat(run.succeeded()).contains("Restored");
            assertThat(run.err()).isEmpty();
        }
    }

    @Test
    void damagedFilesDoNotPreventARestore() throws IOException {
        Chapter _ = chapter(1, history.states().get(2), 25, List.of());
        Path files = Files.createDirectories(directory.resolve("data/version-2"));
        for (String name : List.of("log.100000001", "snapshot.0", "currentEpoch", "logLocation")) {
            Files.writeString(files.resolve(name), "This file is damaged.\n".repeat(10));
        }
        Path config = Files.writeString(directory.resolve("zoo.cfg"), "clientPort=1\ndataDir=" + files.getParent());

        assertThat(Tool.restore(archive(), "--config", config, "--move-aside").succeeded())
                .contains("at epoch 1000.");
    }

    @Test
    void aSplicedChapterIsRestoredUpToTheSplice() throws IOException {
        var spliced = new ArrayList<>(history.txns(3, 4));
        spliced.addAll(History.of("b", 9).txns(5, 9));
        Chapter _ = chapter(1, history.states().get(2), 25, spliced);

        assertThat(restore(35).succeeded()).contains("as of 0x100000003");
        assertThat(restore(40).succeeded()).contains("as of 0x100000004");
        assertThat(restore("0x100000004").succeeded()).contains("as of 0x100000004");
        for (Object moment : List.of(45, 70, "end")) {
            assertThat(restore(moment).refused()).contains("digest", "to 1970-01-01T00:00:40Z (0x100000004).");
        }
        CommandRun verify = Tool.backup("verify", archive());
        assertThat(verify.refused()).contains("after the txn 0x100000005");
        assertThat(verify.out()).contains("to 1970-01-01T00:00:40Z (0x100000004)");
    }

    @Test
    void aSnapshotThatHasPartsOfLaterTxnsIsRestoredOnlyAfterThem() throws IOException {
        Chapter _ = chapter(1, history.states().get(4).withZxid(Zxid.of(1, 2)), 25, history.txns(3, 6));

        assertThat(restore("0x100000002").refused()).contains("is not exact", "from 1970-01-01T00:00:40Z");
        assertThat(restore(35).refused()).contains("is not exact");
        assertThat(restore(45).succeeded()).contains("as of 0x100000004");
    }

    @Test
    void txnsThatNoLeaderHasConfirmedAreNotRestored() throws Exception {
        try (ChapterWriter writer = ChapterWriter.open(new BackupArchive(archive()).begin())) {
            writer.install(history.states().get(2), 25_000);
            assertThat(restore("end").refused()).contains("There is no backup");
            writer.confirm(26_000, List.of());
            assertThat(writer.append(history.txns().get(2), true)).isNull();
            assertThat(writer.append(history.txns().get(3), false)).isNull();
            assertThat(writer.append(History.of("b", 5).txns().getLast(), false))
                    .contains("digest");
        }
        assertThat(restore("end").succeeded()).contains("as of 0x100000003");
    }

    @Test
    void aMissingLastLogFileIsNoticed() throws Exception {
        Chapter chapter = new BackupArchive(archive()).begin();
        try (ChapterWriter writer = ChapterWriter.open(chapter)) {
            writer.install(history.states().get(2), 25_000);
            assertThat(writer.append(history.txns().get(2), false)).isNull();
            writer.confirm(35_000, List.of());
        }
        Files.delete(chapter.logs().getLast().path());
        assertThat(restore("end").refused()).contains("the log ends at 0x100000002, expected 0x100000003");
    }

    @Test
    void newDirectoriesGetAMyidAndAnEpochAboveAllOthers() throws IOException {
        Chapter chapter = chapter(1, history.states().get(2), 25, history.txns(3, 4));
        new ChapterIndex(Span.at(Zxid.of(1, 2), 25_000), true, List.of(4L, 7L)).write(chapter.directory());
        Path one = directory.resolve("one");
        Path other = directory.resolve("other");

        assertThat(Tool.restore(archive(), "--before", "0x100000004", "--to", one, "--to", other)
                        .succeeded())
                .contains("as of 0x100000003", "begins at epoch 1000.");
        assertThat(one.resolve("myid")).hasContent("4");
        assertThat(other.resolve("myid")).hasContent("7");
        assertThat(restore("end").err()).contains("has no myid");

        Files.move(one.resolve("version-2"), one.resolve("version-2.old"));
        assertThat(Tool.restore(archive(), "--to", one, "--myid", 7).refused()).contains("has the myid 4, not 7");
        assertThat(Tool.restore(archive(), "--to", one, "--epoch", 1).refused()).contains("expected more than 1");
        // No server has used the epoch yet.
        assertThat(Tool.restore(archive(), "--to", one).succeeded()).contains("begins at epoch 1000.");

        Files.writeString(one.resolve("version-2.old/acceptedEpoch"), "1001");
        Files.move(one.resolve("version-2"), one.resolve("version-2.unused"));
        Files.move(other.resolve("version-2"), other.resolve("version-2.unused"));
        assertThat(Tool.restore(archive(), "--to", one).refused())
                .contains("version-2.old has reached epoch 1001", "--epoch 2000");
        assertThat(Tool.restore(archive(), "--to", one, "--epoch", 900).refused())
                .contains("--epoch 2000");
        assertThat(Tool.restore(archive(), "--to", one, "--to", other).succeeded())
                .contains("begins at epoch 2000.");
    }

    @Test
    void znodesAboveTheDefaultLimitAreRestored() throws IOException {
        History large = History.of("a", 2, 3_000_000);
        Chapter chapter = chapter(1, large.states().get(1), 15, large.txns(2, 2));
        Path data = directory.resolve("data");
        Path config = Files.writeString(
                directory.resolve("zoo.cfg"), "clientPort=1\njute.maxbuffer=4000000\ndataDir=" + data);

        assertThat(Tool.backup("verify", archive()).succeeded()).contains("7 znodes");
        assertThat(restore("end").succeeded()).contains("7 znodes");
        assertThat(Tool.restore(archive(), "--config", config).succeeded()).contains("7 znodes");
        assertThat(Tool.restore(chapter.files(), "--at", Zxid.of(1, 2), "--to", directory.resolve("again"))
                        .succeeded())
                .contains("7 znodes");
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aZnodeAboveTheLimitOfToolsIsNotCalledDamage(int txnsInSnapshot) throws IOException {
        History huge = History.of("a", 1, LogReader.TOOL_MAX_RECORD_BYTES + 1);
        Tree snapshot = huge.states().get(txnsInSnapshot);
        Chapter chapter = chapter(1, snapshot, 5, huge.txns(txnsInSnapshot + 1, 1));
        Span span = Span.at(snapshot.zxid(), 5_000).extendedTo(Zxid.of(1, 1), 10_000);
        new ChapterIndex(span, true, List.of()).write(chapter.directory());

        assertThat(restore("end").refused()).contains("is not damaged", "-Djute.maxbuffer=134217728");
        assertThat(Tool.backup("verify", archive()).refused()).contains("is not damaged");
    }

    /// A standalone ZooKeeper stays in the epoch of the restore. Any other server begins the next one.
    @ParameterizedTest
    @ValueSource(longs = {0x3e800000005L, 0x3e900000001L})
    void aSecondRestoreIsRefusedWhileTheLogOfTheFirstIsInPlace(long logged) throws IOException {
        Chapter _ = chapter(1, history.states().get(2), 25, history.txns(3, 4));
        Path data = directory.resolve("data");
        Path log = directory.resolve("log");
        String _ = Tool.restore(archive(), "--to", data).succeeded();
        try (DataDirectory files = DataDirectory.open(new RealDisk(), data, log, StorageSettings.defaults())) {
            Tree tree = files.load(new TreeRecovery(TtlForms.MARKED)).state();
            new LogLocation(new RealDisk(), data, log).record();
            var header = new TxnHeader(new SessionId(1), 1, new Zxid(logged), 50_000);
            var txn = new Txn.Create(OpCode.CREATE, "/undone", null, Acl.OPEN, false, 5, 0);
            files.log()
                    .append(TxnCodec.toLogged(
                            header, txn, tree.apply(header, txn).tree().digest()));
        }
        Files.move(data.resolve("version-2"), data.resolve("version-2.old"));

        CommandRun second = Tool.restore(archive(), "--to", data);
        assertThat(second.refused()).contains(log.resolve("version-2") + " has reached epoch", "--epoch 2000");
        assertThat(data.resolve("version-2")).doesNotExist();

        String _ = Tool.restore(archive(), "--to", data, "--epoch", 2000).succeeded();
        assertThat(Tool.load(data, log).digest())
                .isEqualTo(history.states().get(4).digest());
    }

    @Test
    void anOldLogOfTheConfiguredServerIsNamed() throws IOException {
        Chapter old = chapter(1, history.states().get(2), 25, history.txns(3, 4));
        Path data = directory.resolve("data");
        Path config = Files.writeString(
                directory.resolve("zoo.cfg"), "clientPort=1\ndataDir=" + data + "\ndataLogDir=" + old.directory());

        assertThat(Tool.restore(archive(), "--config", config).refused()).contains(old.files() + " exists.");
        assertThat(data).doesNotExist();
    }

    @Test
    void aLinkToAnotherDiskStaysAndGetsTheFiles() throws IOException {
        Chapter _ = chapter(1, history.states().get(2), 25, history.txns(3, 4));
        Path data = Files.createDirectory(directory.resolve("data"));
        Path disk = directory.resolve("disk");
        Path link = Files.createSymbolicLink(data.resolve("version-2"), disk);
        assertThat(Tool.restore(archive(), "--to", data).refused()).contains(disk + ", which does not exist");

        Files.createDirectories(disk.resolve("lost+found"));
        String _ = Tool.restore(archive(), "--to", data).succeeded();

        assertThat(link).isSymbolicLink();
        assertThat(Tool.load(data, data).digest())
                .isEqualTo(history.states().get(4).digest());
        assertThat(Tool.restore(archive(), "--to", data).refused()).contains("Move its content away");
    }

    /// The first server's dataLogDir cannot be created, which shows after its old files were moved aside.
    @Test
    void noServerStartsEmptyAfterAFailedRestore() throws IOException {
        Chapter _ = chapter(1, history.states().get(2), 25, history.txns(3, 4));
        Path first = directory.resolve("first");
        Path second = directory.resolve("second");
        Path log = Files.createFile(directory.resolve("log"));
        String _ = Tool.restore(archive(), "--to", first).succeeded();
        Path one =
                Files.writeString(directory.resolve("1.cfg"), "clientPort=1\ndataDir=" + first + "\ndataLogDir=" + log);
        Path two = Files.writeString(directory.resolve("2.cfg"), "clientPort=2\ndataDir=" + second);
        Object[] arguments = {archive(), "--config", one, "--config", two, "--move-aside"};

        assertThat(Tool.restore(arguments).refused()).contains("The restore is not complete");
        Files.delete(log);
        assertThatThrownBy(() -> Tool.load(first, log)).hasMessageContaining("run the restore again");
        assertThatThrownBy(() -> Tool.load(second, second)).hasMessageContaining("run the restore again");

        // As after a kill before the last rename.
        Files.writeString(Files.createDirectories(second.resolve("version-2")).resolve("acceptedEpoch"), "1000");
        String _ = Tool.restore(archive(), "--config", one, "--config", two).succeeded();
        assertThat(Tool.load(first, log).digest())
                .isEqualTo(history.states().get(4).digest());
        assertThat(Tool.load(second, second).digest())
                .isEqualTo(history.states().get(4).digest());
    }

    /// The files of a server with a dataLogDir: snapshots at txns 2 and 7, and the txns 3 to 4 and 8 to 9.
    private Path serverWithAGap() throws IOException {
        Path data = Files.createDirectory(directory.resolve("version-2.old"));
        Path log = Files.createDirectory(directory.resolve("log"));
        for (Chapter part : List.of(
                chapter(1, history.states().get(2), 25, history.txns(3, 4)),
                chapter(2, history.states().get(7), 75, history.txns(8, 9)))) {
            for (Path file : part.logs().stream().map(LogFile::path).toList()) {
                Files.move(file, log.resolve(file.getFileName()));
            }
            Path snapshot = Objects.requireNonNull(part.snapshot()).path();
            Files.move(snapshot, data.resolve(snapshot.getFileName()));
        }
        return data;
    }

    private CommandRun restoreBefore(Path data, String moment) {
        Path to = directory.resolve("restored" + restores++);
        return Tool.restore(data, "--log", directory.resolve("log"), "--before", moment, "--to", to);
    }

    @Test
    void theFilesOfAServerAreRestoredUpToAZxidThatTheyHave() throws IOException {
        Path data = serverWithAGap();
        Files.writeString(data.resolve("acceptedEpoch"), "700");

        assertThat(restoreBefore(data, "0x100000009").succeeded()).contains("as of 0x100000008", "at epoch 2000.");
        Path restored = directory.resolve("restored0");
        assertThat(Tool.load(restored, restored).digest())
                .isEqualTo(history.states().get(8).digest());
        assertThat(restoreBefore(data, "0x100000008").succeeded()).contains("as of 0x100000007");
        assertThat(restoreBefore(data, "0x100000004").succeeded()).contains("as of 0x100000003");
        assertThat(restoreBefore(data, "0x100000007").refused()).contains("txns are missing", "another server's");
        assertThat(restoreBefore(data, "0x100000002").refused()).contains("the oldest snapshot is at 0x100000002");
        assertThat(restoreBefore(data, "0x200000001").refused()).contains("they end at 0x100000009");
        assertThat(restoreBefore(data, "1970-01-01T00:00:35Z").succeeded()).contains("as of 0x100000003");
        assertThat(restoreBefore(data, "1970-01-01T00:01:00Z").refused()).contains("does not cover that time");
        assertThat(restoreBefore(archive(), "0x100000004").refused()).contains("--log is for the files of a server");
        assertThat(Tool.restore(data, "--at", "0x100000003", "--to", directory.resolve("never"))
                        .refused())
                .contains("name its files with --log");
    }

    @Test
    void anOlderSnapshotOfAServerReplacesADamagedOne() throws IOException {
        Chapter server = chapter(1, history.states().get(2), 25, history.txns(3, 9));
        Files.writeString(server.files().resolve("snapshot.100000005"), "damaged");

        assertThat(Tool.restore(server.directory(), "--at", "0x100000006", "--to", directory.resolve("restored"))
                        .succeeded())
                .contains("as of 0x100000006");
    }

    @Test
    void whatIsMissingIsAskedFor() throws IOException {
        assertThat(Tool.backup().refused()).contains("Where to?");
        try (Socket closed = ThreeServers.closedPort()) {
            assertThat(Tool.backup(archive(), "-s", "127.0.0.1:" + closed.getLocalPort())
                            .refused())
                    .contains("No servers are known", "does not reply");
        }
        assertThat(restore("end").refused()).contains("There is no backup in");
        assertThat(restore("yesterday").refused()).contains("'yesterday' is neither a zxid");
        assertThat(Tool.restore(archive()).exitCode()).isEqualTo(2);
    }
}
