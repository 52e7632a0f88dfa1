package io.quorate.backup;

import static org.apache.zookeeper.CreateMode.PERSISTENT;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.command.LocalFiles;
import io.quorate.command.ServerList;
import io.quorate.command.ThreeServers;
import io.quorate.model.Zxid;
import io.quorate.probe.Probe;
import io.quorate.probe.RunningServer;
import io.quorate.tree.Tree;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// What a backup copies from a running ensemble, and what it refuses to take for its own history.
@Timeout(300)
final class BackupOfEnsembleTest {
    private static final long POLL_NANOS = 20_000_000;

    @TempDir
    Path directory;

    private int restores;

    private Path archive() {
        return directory.resolve("backup");
    }

    /// Not by `--config`, so that all comes from the leader.
    private String backUp(ThreeServers servers) {
        return Tool.backup(archive(), "--server", servers.address()).succeeded();
    }

    private Tree restored(Object moment) {
        Path target = directory.resolve("restored" + restores++);
        String _ = Tool.restore(archive(), "--at", moment, "--to", target).succeeded();
        return Tool.load(target, target);
    }

    /// @return the stat of the znode
    private static Stat create(ThreeServers servers, String path) throws Exception {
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
    private static Instant writeMuchAndDeleteAll(ThreeServers servers) throws Exception {
        ZooKeeper client = servers.connect();
        for (int i = 0; i < 600; i++) {
            Stat _ = client.setData("/app", new byte[40_000], -1);
        }
        client.close();
        Instant time = Instant.ofEpochMilli(create(servers, "/app/important").getCtime());
        client = servers.connect();
        ZKUtil.deleteRecursive(client, "/app");
        client.close();
        return time;
    }

    @Test
    void theLeaderSendsItsLogAlthoughASnapshotIsShorter() throws Exception {
        try (ThreeServers servers = new ThreeServers(directory, "").start()) {
            assertThat(backUp(servers)).contains("Complete up to 0x0");
            Instant created = Instant.ofEpochMilli(create(servers, "/app").getCtime());
            assertThat(backUp(servers)).doesNotContain("Received");
            Instant time = writeMuchAndDeleteAll(servers);
            assertThat(backUp(servers)).doesNotContain("Received");

            assertThat(restored(time).find("/app/important")).isNotNull();
            assertThat(restored(created).find("/app")).isNotNull();
            assertThat(restored("end").find("/app")).isNull();
        }
    }

    @Test
    void everyVoterKnowsTheAgeOfTheBackupAlsoAfterARestart() throws Exception {
        try (ThreeServers servers = new ThreeServers(directory, "").start()) {
            assertThat(ages(servers)).noneMatch(age -> age >= 0);
            servers.stop(1);
            while (Tool.backup(archive(), "--config", servers.config(2)).exitCode() != 0
                    || ages(servers).stream().noneMatch(age -> age >= 0)) {
                // The other two may be electing a leader, also right after the backup.
                LockSupport.parkNanos(POLL_NANOS);
                assertThat(Thread.currentThread().isInterrupted()).isFalse();
            }
            awaitKnownBy(2, servers);
            servers.stop();
            awaitKnownBy(3, servers.start());
        }
    }

    private static void awaitKnownBy(int count, ThreeServers servers) throws Exception {
        while (ages(servers).stream().filter(age -> age >= 0).count() < count) {
            LockSupport.parkNanos(POLL_NANOS);
            assertThat(Thread.currentThread().isInterrupted()).isFalse();
        }
    }

    /// Not a number for a server that does not serve.
    private static List<Double> ages(ThreeServers servers) throws Exception {
        return RunningServer.ask(ServerList.parse(servers.connectString()), Probe.PLAIN).stream()
                .map(server -> server.metric("backup_age_seconds").orElse(Double.NaN))
                .toList();
    }

    /// The proxy of a service mesh accepts a connection, and closes it if its server does not listen.
    @Test
    void theLeaderIsFoundAlthoughAnotherPortAcceptsFirst() throws Exception {
        try (ThreeServers servers = new ThreeServers(directory, "").start();
                var proxy = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            Thread.ofPlatform().daemon().start(() -> {
                try {
                    while (true) {
                        proxy.accept().close();
                    }
                } catch (IOException _) {
                    // The test has ended.
                }
            });
            Path config = Files.writeString(
                    directory.resolve("mesh.cfg"),
                    Files.readString(servers.config(1)).replace("\nserver.", "\nserver.1")
                            + "server.1=127.0.0.1:%d:1\n".formatted(proxy.getLocalPort()));

            assertThat(Tool.backup(archive(), "--config", config).succeeded()).contains("Complete up to");
        }
    }

    @Test
    void whatTheLeaderDoesNotSendIsAGap() throws Exception {
        try (ThreeServers servers = new ThreeServers(directory, "forceSnapshotSync=true").start()) {
            Stat _ = create(servers, "/app");
            String _ = backUp(servers);
            Instant time = writeMuchAndDeleteAll(servers);
            assertThat(backUp(servers)).contains("chapter-2 begins. The time in between cannot be restored.");

            assertThat(Tool.restore(archive(), "--at", time, "--to", directory.resolve("x"))
                            .refused())
                    .contains("is in a gap of the backup. The nearest moments are ");
            // The second chapter has a snapshot and no txn.
            assertThat(restored(Instant.now().plusSeconds(60)).find("/app")).isNull();
        }
    }

    @Test
    void aTimeBetweenTheFirstBackupAndTheNextTxnIsRestored() throws Exception {
        try (ThreeServers servers = new ThreeServers(directory, "").start()) {
            Stat _ = create(servers, "/app");
            Instant beforeTheBackup = Instant.now();
            assertThat(backUp(servers)).contains("Received");
            Instant afterIt = Instant.now();
            assertThat(restored(beforeTheBackup).find("/app")).isNotNull();
            Instant _ = writeMuchAndDeleteAll(servers);
            String _ = backUp(servers);

            assertThat(restored(afterIt).find("/app")).isNotNull();
        }
    }

    @Test
    void anotherHistoryWithTheSameZxidsGetsAChapterOfItsOwn() throws Exception {
        Stat first;
        try (ThreeServers servers = new ThreeServers(directory.resolve("one"), "").start()) {
            first = create(servers, "/one");
            String _ = backUp(servers);
        }
        try (ThreeServers servers = new ThreeServers(directory.resolve("other"), "").start()) {
            Stat same = create(servers, "/other");
            assertThat(same.getCzxid()).isEqualTo(first.getCzxid());
            assertThat(backUp(servers)).contains("does not continue", "chapter-2 begins");
        }
        String _ = Tool.backup("verify", archive()).succeeded();
        assertThat(restored("end").find("/other")).isNotNull();
        assertThat(Tool.restore(archive(), "--at", new Zxid(first.getCzxid() + 1), "--to", directory.resolve("x"))
                        .refused())
                .contains("twice: in chapter-1", "Name a time.");
    }

    @Test
    void theTimeThatARestoreHasUndoneIsNotTakenForQuiet() throws Exception {
        try (ThreeServers servers = new ThreeServers(directory, "").start()) {
            Stat _ = create(servers, "/app");
            String _ = backUp(servers);
            Instant undone = Instant.ofEpochMilli(create(servers, "/lost").getCtime());
            servers.stop();
            for (int id : ThreeServers.IDS) {
                LocalFiles.deleteAll(servers.data(id).resolve("version-2"));
                LocalFiles.deleteAll(servers.log(id));
                String _ =
                        Tool.restore(archive(), "--config", servers.config(id)).succeeded();
            }
            Stat _ = create(servers.start(), "/new");
            String _ = Tool.backup(archive(), "--config", servers.config(servers.leader()))
                    .succeeded();

            assertThat(Tool.restore(archive(), "--at", undone, "--to", directory.resolve("x"))
                            .refused())
                    .contains("is in a gap");
        }
    }

    @Test
    void damageIsToldAndTheNextBackupBeginsAnew() throws Exception {
        try (ThreeServers servers = new ThreeServers(directory, "").start()) {
            Stat _ = create(servers, "/app");
            String _ = backUp(servers);
            for (int i = 0; i < 2; i++) {
                Stat _ = create(servers, "/app/" + i);
                String _ = backUp(servers);
            }
            Path first = new Chapter(archive().resolve("chapter-1")).logs().getFirst();
            try (var log = new RandomAccessFile(first.toFile(), "rw")) {
                log.seek(120);
                log.write(new byte[] {1, 2, 3, 4, 5});
            }
            assertThat(Tool.backup("verify", archive()).refused()).contains(first.toString());
            Path target = directory.resolve("target");
            assertThat(Tool.restore(archive(), "--to", target).refused())
                    .contains(first.toString(), "This chapter can be restored from ");
            assertThat(Files.exists(target)).isFalse();

            assertThat(backUp(servers)).contains("chapter-1 cannot be continued", "Complete");
            assertThat(restored("end").find("/app/1")).isNotNull();
        }
    }

    @Test
    void aBackupThatFollowsGoesOnOverAnElectionAndAFullChapter() throws Exception {
        try (ThreeServers servers = new ThreeServers(directory, "").start()) {
            Stat _ = create(servers, "/app");
            String _ = backUp(servers);
            Thread follower = Thread.ofPlatform()
                    .start(() ->
                            Tool.backup(archive(), "--config", servers.config(1), "--follow", "--chapter-size", 10));
            Instant time;
            try {
                servers.restartLeader();
                time = writeMuchAndDeleteAll(servers);
                Zxid last = new Zxid(create(servers, "/last").getCzxid());
                Path target = directory.resolve("last");
                while (Tool.restore(archive(), "--at", last, "--to", target).exitCode() != 0) {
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
    }

    /// The first log file of an ensemble does not say what came before it, as those of ZooKeeper do not.
    @Test
    void whatTheLeaderCannotProveComesFromTheLocalLog() throws Exception {
        try (ThreeServers servers = new ThreeServers(directory, "").start()) {
            Stat _ = create(servers, "/app");
            String _ = backUp(servers);
            Instant time = writeMuchAndDeleteAll(servers);
            servers.stop();
            servers.start();
            assertThat(Tool.backup(archive(), "--config", servers.config(servers.leader()))
                            .succeeded())
                    .doesNotContain("Received");

            assertThat(restored(time).find("/app/important")).isNotNull();
        }
    }
}
