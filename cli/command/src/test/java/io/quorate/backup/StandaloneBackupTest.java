package io.quorate.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.quorate.apache.ApacheServer;
import io.quorate.command.AtApacheServer;
import io.quorate.command.CommandRun;
import io.quorate.history.HistoryCommand;
import io.quorate.model.Zxid;
import io.quorate.storage.snapshot.SnapshotFile;
import io.quorate.tree.Tree;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Backups of a standalone ZooKeeper, and the commands that read each kind of backup.
@Timeout(120)
final class StandaloneBackupTest extends AtApacheServer {
    private Path archive() {
        return directory.resolve("backup");
    }

    private Path files() {
        return directory.resolve("server");
    }

    private CommandRun backUp(Path data, Object... options) throws IOException {
        Path config = Files.writeString(directory.resolve("zoo.cfg"), "clientPort=1\ndataDir=" + data + "\n");
        return Tool.backup(Stream.concat(Stream.of(archive(), "--config", config), Stream.of(options))
                .toArray());
    }

    private static Stat create(ApacheServer at, String path) throws Exception {
        var client = new ZooKeeper(at.address(), 10_000, _ -> {});
        try {
            var stat = new Stat();
            String _ = client.create(path, "value".getBytes(UTF_8), OPEN_ACL_UNSAFE, CreateMode.PERSISTENT, stat);
            return stat;
        } finally {
            client.close();
        }
    }

    private Tree restored(Path backup, Object moment) throws IOException {
        Path target = Files.createTempDirectory(directory, "restored");
        String _ = Tool.restore(backup, "--at", moment, "--to", target).succeeded();
        return Tool.load(target, target);
    }

    @Test
    void eachMomentOfARunningOrStoppedServerIsRestored() throws Exception {
        Stat _ = create(server, "/first");
        assertThat(backUp(files()).succeeded()).contains("Copied ", "Complete up to");
        Zxid second = new Zxid(create(server, "/second").getCzxid());
        server.stop();
        server.start();
        Stat _ = create(server, "/third");
        server.stop();

        CommandRun next = backUp(files());
        assertThat(next.succeeded()).doesNotContain("Copied ");
        assertThat(next.err()).isEmpty();
        assertThat(restored(archive(), second).find("/second")).isNotNull();
        assertThat(restored(archive(), second).find("/third")).isNull();
        assertThat(restored(archive(), "end").find("/third")).isNotNull();
    }

    @Test
    void anotherHistoryWithTheSameZxidsIsAGapOnStandardError() throws Exception {
        Stat _ = create(server, "/ours");
        String _ = backUp(files()).succeeded();
        try (var other = new ApacheServer(directory.resolve("other"))) {
            Stat _ = create(other, "/theirs");

            CommandRun gap = backUp(directory.resolve("other"), "--json");
            assertThat(gap.succeeded()).contains("\"warnings\":[\"The ensemble's history does not continue");
            assertThat(gap.err()).contains("chapter-2 begins", "cannot be restored");
        }
        assertThat(restored(archive(), "end").find("/theirs")).isNotNull();
        assertThat(restored(archive().resolve("chapter-1"), "end").find("/ours"))
                .isNotNull();
    }

    @Test
    void theStateOfAServerThatCameBackEmptyIsNotRestoredByDefault() throws Exception {
        Stat _ = create(server, "/ours");
        String _ = backUp(files()).succeeded();
        try (var _ = new ApacheServer(directory.resolve("empty"))) {
            String _ = backUp(directory.resolve("empty")).succeeded();
        }

        String refusal =
                Tool.restore(archive(), "--to", directory.resolve("new")).refused();

        String advised = refusal.replaceFirst("(?s).*before that, add --at (\\S+)\\. .*", "$1");
        assertThat(restored(archive(), advised).find("/ours")).isNotNull();
        assertThat(restored(archive(), "end").find("/ours")).isNull();
    }

    @Test
    void neitherIsItsStateWithNewDataAndHigherZxids() throws Exception {
        Stat _ = create(server, "/ours");
        String _ = backUp(files()).succeeded();
        try (var emptied = new ApacheServer(directory.resolve("emptied"))) {
            for (String path : List.of("/a", "/b", "/c")) {
                Stat _ = create(emptied, path);
            }
            emptied.stop();
            emptied.start();
        }
        // Only the snapshot of the second start remains.
        Files.delete(directory.resolve("emptied/version-2/snapshot.0"));
        String _ = backUp(directory.resolve("emptied")).succeeded();

        assertThat(Tool.restore(archive(), "--to", directory.resolve("new")).refused())
                .contains("add --at");
    }

    @Test
    void aContinuousBackupStopsWhenTheServerGetsAnotherDirectory() throws Exception {
        Stat _ = create(server, "/first");
        var following = new FutureTask<>(() -> backUp(files(), "--follow"));
        Thread thread = Thread.ofVirtual().start(following);
        try {
            while (!Files.exists(archive().resolve("chapter-1/index")) && thread.isAlive()) {
                Thread.sleep(10);
            }

            Files.writeString(directory.resolve("zoo.cfg"), "clientPort=1\ndataDir=/mnt/new\n");

            assertThat(following.get().err()).contains("now names other directories");
        } finally {
            thread.interrupt();
        }
    }

    @Test
    void everyKindOfBackupIsVerifiedRestoredAndSearched() throws Exception {
        Stat _ = create(server, "/app");
        String _ = backUp(files()).succeeded();
        server.stop();
        // ZooKeeper writes a snapshot when it starts.
        server.start();
        Path snapshot = SnapshotFile.in(Chapter.DISK, files().resolve("version-2"))
                .getFirst()
                .path();
        Path renamed = Files.copy(snapshot, directory.resolve("monday"));

        for (Path backup : List.of(
                archive(), archive().resolve("chapter-1"), files(), files().resolve("version-2"), snapshot, renamed)) {
            assertAll(
                    backup.toString(),
                    () -> assertThat(Tool.backup("verify", backup).succeeded()).contains("Can be restored"),
                    () -> assertThat(restored(backup, "end").find("/app")).isNotNull(),
                    () -> assertThat(CommandRun.of(new HistoryCommand(), "/app", "--data", backup)
                                    .succeeded())
                            .contains("created", "value"));
        }
    }

    @Test
    void aSnapshotWithoutItsLogIsNotTakenForTheLatestState() throws Exception {
        Stat _ = create(server, "/app");
        String _ = backUp(files()).succeeded();
        Path empty = Files.createDirectory(directory.resolve("mount point"));
        Path config = Files.writeString(
                directory.resolve("other.cfg"), "clientPort=1\ndataDir=%s\ndataLogDir=%s\n".formatted(files(), empty));

        assertThat(Tool.backup(archive(), "--config", config).refused()).contains("There is no txn log");
        assertThat(Tool.backup("verify", files(), "--log", empty).refused()).contains("There is no txn log");
        assertThat(chapters()).hasSize(1);
    }

    @Test
    void theWholeLogOfADataDirectoryIsVerified() throws Exception {
        Stat _ = create(server, "/first");
        server.stop();
        server.start();
        Stat _ = create(server, "/second");
        server.stop();
        server.start();
        Stat _ = create(server, "/third");
        assertThat(Tool.backup("verify", files()).succeeded())
                .containsPattern("restored from \\S+ \\(0x1\\) to \\S+ \\(0x9\\)");

        try (var log = new RandomAccessFile(files().resolve("version-2/log.1").toFile(), "rw")) {
            log.seek(40);
            log.writeLong(-1);
        }
        assertThat(Tool.backup("verify", files()).refused()).contains("log.1");
    }

    @Test
    void aDownloadedErrorIsNoSnapshot() throws IOException {
        Path error = Files.writeString(directory.resolve("snapshot"), "{\"error\":\"Too many requests\"}\n");

        assertThat(Tool.backup("verify", error).refused()).contains("is not a complete snapshot");
        assertThat(Tool.restore(error, "--to", directory.resolve("never")).refused())
                .contains("failed download");
        assertThat(directory.resolve("never")).doesNotExist();
    }

    /// Adds a chapter with the server's state, as if a backup had taken it long ago.
    private void addChapter(Duration age) throws IOException {
        Tree tree = restored(files(), "end");
        long millis = System.currentTimeMillis() - age.toMillis();
        try (ChapterWriter writer = ChapterWriter.open(new BackupArchive(archive()).begin())) {
            writer.install(tree, millis);
            writer.confirm(millis, List.of());
        }
    }

    private List<String> chapters() throws IOException {
        return new BackupArchive(archive())
                .chapters().stream().map(Chapter::name).toList();
    }

    @Test
    void keepDeletesOnlyAfterASuccessAndLeavesThePeriodRestorable() throws Exception {
        Stat _ = create(server, "/app");
        for (int days : List.of(50, 40, 20)) {
            addChapter(Duration.ofDays(days));
        }

        assertThat(backUp(files(), "--keep", "30").failed(2)).contains("such as 30d");
        String _ = backUp(directory.resolve("unmounted"), "--keep", "30d").refused();
        assertThat(chapters()).hasSize(3);

        assertThat(backUp(files(), "--keep", "30d").succeeded()).contains("Deleted chapter-1");
        assertThat(chapters()).startsWith("chapter-2", "chapter-3");
        String _ = backUp(files(), "--keep", "1h").succeeded();
        assertThat(chapters()).doesNotContain("chapter-2");
        assertThat(restored(archive(), "end").find("/app")).isNotNull();
    }
}
