package io.quorate.backup;

import static org.apache.zookeeper.CreateMode.PERSISTENT;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.command.CommandRun;
import io.quorate.command.LocalFiles;
import io.quorate.command.ServerOption;
import io.quorate.command.ThreeServers;
import io.quorate.model.Zxid;
import io.quorate.probe.Probe;
import io.quorate.survey.Part;
import io.quorate.survey.Surveyor;
import io.quorate.tree.Tree;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// What a backup copies from a running ensemble, and what it refuses to take for its own history.
@Timeout(300)
final class BackupOfEnsembleTest {
    /// More txns than a leader keeps in memory, by number and by size.
    private static final int MUCH = 600;

    @TempDir
    Path directory;

    @AutoClose
    @SuppressWarnings("NullAway.Init") // each test has its own settings
    private ThreeServers servers;

    private int restores;

    private void start(String settings) throws Exception {
        servers = new ThreeServers(Files.createTempDirectory(directory, "servers"), settings);
        servers.start();
    }

    private Path archive() {
        return directory.resolve("backup");
    }

    /// Not by `--config`, so that all comes from the leader.
    private String backUp() {
        return Tool.backup(archive(), "--server", servers.address()).succeeded();
    }

    private String warningsOfBackup() {
        CommandRun run = Tool.backup(archive(), "--server", servers.address());
        assertThat(run.succeeded()).contains("Complete");
        return run.err();
    }

    private void startWithBackupOfApp(String settings) throws Exception {
        start(settings);
        Stat _ = create("/app");
        String _ = backUp();
    }

    private String refusal(Object moment) {
        return Tool.restore(archive(), "--at", moment, "--to", directory.resolve("x"))
                .refused();
    }

    private Tree restored(Object moment) {
        Path target = directory.resolve("restored" + restores++);
        String _ = Tool.restore(archive(), "--at", moment, "--to", target).succeeded();
        return Tool.load(target, target);
    }

    /// @return the stat of the znode
    private Stat create(String path) throws Exception {
        ZooKeeper client = servers.connect();
        try {
            var stat = new Stat();
            String _ = client.create(path, null, OPEN_ACL_UNSAFE, PERSISTENT, stat);
            return stat;
        } finally {
            client.close();
        }
    }

    /// @return a time at which `/app/important` existed
    private Instant writeAndDeleteAll(int txns) throws Exception {
        ZooKeeper client = servers.connect();
        for (int i = 0; i < txns; i++) {
            Stat _ = client.setData("/app", new byte[20_000], -1);
        }
        client.close();
        Instant time = Instant.ofEpochMilli(create("/app/important").getCtime());
        client = servers.connect();
        ZKUtil.deleteRecursive(client, "/app");
        client.close();
        return time;
    }

    @Test
    void theLeaderSendsItsLogAlthoughASnapshotIsShorter() throws Exception {
        start("");
        assertThat(backUp()).contains("Complete up to 0x0");
        Instant created = Instant.ofEpochMilli(create("/app").getCtime());
        assertThat(backUp()).doesNotContain("Received");
        Instant time = writeAndDeleteAll(MUCH);
        assertThat(backUp()).doesNotContain("Received");

        assertThat(restored(time).find("/app/important")).isNotNull();
        assertThat(restored(created).find("/app")).isNotNull();
        assertThat(restored("end").find("/app")).isNull();
    }

    @Test
    void everyVoterKnowsTheAgeOfTheBackupAlsoAfterARestart() throws Exception {
        start("");
        assertThat(serversWithAnAge()).isZero();
        servers.stop(1);
        // The other two may be electing a leader, also right after the backup.
        servers.await(
                () -> Tool.backup(archive(), "--config", servers.config(2)).exitCode() == 0 && serversWithAnAge() > 0);
        servers.await(() -> serversWithAnAge() >= 2);
        servers.stop();
        servers.start().await(() -> serversWithAnAge() == 3);
    }

    private long serversWithAnAge() throws Exception {
        return new Surveyor(Probe.PLAIN)
                .take(ServerOption.parse(servers.connectString()), Part.METRICS).replies().stream()
                        .filter(server -> server.metric("backup_age_seconds").orElse(-1) >= 0)
                        .count();
    }

    /// The proxy of a service mesh accepts a connection, and closes it if its server does not listen.
    @Test
    void theLeaderIsFoundAlthoughAnotherPortAcceptsFirst() throws Exception {
        start("");
        try (var proxy = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            Thread.ofPlatform().daemon().start(() -> {
                try {
                    while (true) {
                        proxy.accept().close();
                    }
                } catch (IOException _) {
                    // The test has ended.
                }
            });
            assertBackupPasses(proxy);
        }
    }

    @Test
    @Tag("long")
    void theLeaderIsFoundAlthoughAnotherPortStaysSilent() throws Exception {
        start("");
        try (var proxy = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            assertBackupPasses(proxy);
        }
    }

    /// The backup dials `proxy` first.
    private void assertBackupPasses(ServerSocket proxy) throws Exception {
        Path config = Files.writeString(
                directory.resolve("mesh.cfg"),
                Files.readString(servers.config(1)).replace("\nserver.", "\nserver.1")
                        + "server.1=127.0.0.1:%d:1\n".formatted(proxy.getLocalPort()));

        assertThat(Tool.backup(archive(), "--config", config).succeeded()).contains("Complete up to");
    }

    @Test
    void whatTheLeaderDoesNotSendIsAGap() throws Exception {
        startWithBackupOfApp("forceSnapshotSync=true");
        Instant time = writeAndDeleteAll(1);

        assertThat(warningsOfBackup()).contains("chapter-2 begins. The time in between cannot be restored.");

        assertThat(refusal(time)).contains("is in a gap of the backup. The nearest moments are ");
        // The second chapter has a snapshot and no txn.
        assertThat(restored(Instant.now().plusSeconds(60)).find("/app")).isNull();
    }

    @Test
    void aTimeBetweenTheFirstBackupAndTheNextTxnIsRestored() throws Exception {
        start("");
        Stat _ = create("/app");
        Instant beforeTheBackup = Instant.now();
        assertThat(backUp()).contains("Received");
        Instant afterIt = Instant.now();
        assertThat(restored(beforeTheBackup).find("/app")).isNotNull();
        Instant _ = writeAndDeleteAll(1);
        String _ = backUp();

        assertThat(restored(afterIt).find("/app")).isNotNull();
    }

    @Test
    void anotherHistoryWithTheSameZxidsGetsAChapterOfItsOwn() throws Exception {
        start("");
        Stat first = create("/one");
        String _ = backUp();
        servers.close();

        start("");
        Stat same = create("/other");
        assertThat(same.getCzxid()).isEqualTo(first.getCzxid());
        assertThat(warningsOfBackup()).contains("does not continue", "chapter-2 begins");
        String _ = Tool.backup("verify", archive()).succeeded();
        assertThat(restored("end").find("/other")).isNotNull();
        assertThat(refusal(new Zxid(first.getCzxid() + 1))).contains("twice: in chapter-1", "Name a time.");
    }

    @Test
    void theTimeThatARestoreHasUndoneIsNotTakenForQuiet() throws Exception {
        startWithBackupOfApp("");
        Instant undone = Instant.ofEpochMilli(create("/lost").getCtime());
        servers.stop();
        for (int id : ThreeServers.IDS) {
            LocalFiles.deleteAll(servers.data(id).resolve("version-2"));
            LocalFiles.deleteAll(servers.log(id));
            String _ = Tool.restore(archive(), "--config", servers.config(id)).succeeded();
        }
        servers.start();
        Stat _ = create("/new");
        String _ = Tool.backup(archive(), "--config", servers.config(servers.leader()))
                .succeeded();

        assertThat(refusal(undone)).contains("is in a gap");
    }

    @Test
    void damageIsToldAndTheNextBackupBeginsAnew() throws Exception {
        startWithBackupOfApp("");
        for (int i = 0; i < 2; i++) {
            Stat _ = create("/app/" + i);
            String _ = backUp();
        }
        Path first =
                new Chapter(archive().resolve("chapter-1")).logs().getFirst().path();
        try (var log = new RandomAccessFile(first.toFile(), "rw")) {
            log.seek(120);
            log.write(new byte[] {1, 2, 3, 4, 5});
        }
        assertThat(Tool.backup("verify", archive()).refused()).contains(first.toString());
        Path target = directory.resolve("target");
        assertThat(Tool.restore(archive(), "--to", target).refused())
                .contains(first.toString(), "This chapter can be restored from ");
        assertThat(Files.exists(target)).isFalse();

        assertThat(warningsOfBackup()).contains("chapter-1 cannot be continued");
        assertThat(restored("end").find("/app/1")).isNotNull();
    }

    @Test
    void aBackupThatFollowsGoesOnOverAnElectionAndAFullChapter() throws Exception {
        startWithBackupOfApp("");
        Thread follower = Thread.ofPlatform()
                .start(() -> Tool.backup(archive(), "--config", servers.config(1), "--follow", "--chapter-size", 10));
        Instant time;
        try {
            servers.restartLeader();
            time = writeAndDeleteAll(MUCH);
            Zxid last = new Zxid(create("/last").getCzxid());
            Path target = directory.resolve("last");
            while (!Files.isDirectory(archive().resolve("chapter-2"))
                    || Tool.restore(archive(), "--at", last, "--to", target).exitCode() != 0) {
                assertThat(follower.join(Duration.ofMillis(200))).isFalse();
            }
        } finally {
            follower.interrupt();
            follower.join();
        }
        assertThat(restored(time).find("/app/important")).isNotNull();
        assertThat(Tool.backup("verify", archive()).succeeded())
                .contains("chapter-2: ")
                .containsOnlyOnce("Can be restored");
    }

    /// The first log file of an ensemble does not say what came before it, as those of ZooKeeper do not.
    @Test
    void whatTheLeaderCannotProveComesFromTheLocalLog() throws Exception {
        startWithBackupOfApp("");
        Instant time = writeAndDeleteAll(MUCH);
        servers.stop();
        servers.start();
        assertThat(Tool.backup(archive(), "--config", servers.config(servers.leader()))
                        .succeeded())
                .doesNotContain("Received");

        assertThat(restored(time).find("/app/important")).isNotNull();
    }
}
