package io.quorate.backup;

import static org.apache.zookeeper.CreateMode.PERSISTENT;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.command.CommandRun;
import io.quorate.command.LocalFiles;
import io.quorate.command.ThreeServers;
import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.recover.RecoverCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// What `quorate restore` refuses because of the other servers, and because of the past of its own.
@Tag("long")
@Timeout(300)
final class ServingEnsembleTest {
    private static final String SERVING = "the ensemble serves other data (server 2, server 3)";

    @TempDir
    Path directory;

    /// Returns a moment before the end of the backup.
    private Zxid writeAndBackUp(ThreeServers servers) throws Exception {
        String _ = Tool.backup(
                        directory.resolve("backup"), "--server", servers.start().address())
                .succeeded();
        ZooKeeper client = servers.connect();
        var stat = new Stat();
        try {
            String _ = client.create("/app", null, OPEN_ACL_UNSAFE, PERSISTENT, stat);
        } finally {
            client.close();
        }
        String _ = Tool.backup(directory.resolve("backup"), "--server", servers.address())
                .succeeded();
        return new Zxid(stat.getCzxid());
    }

    private CommandRun restore(ThreeServers servers, int id, Object... options) {
        Stream<Object> usual = Stream.of(directory.resolve("backup"), "--move-aside", "--config", servers.config(id));
        return Tool.restore(Stream.concat(usual, Stream.of(options)).toArray());
    }

    private void assertRestores(ThreeServers servers, int id, Object... options) {
        CommandRun run = restore(servers, id, options);
        assertThat(run.succeeded()).contains("Restored the state");
        assertThat(run.err()).isEmpty();
    }

    /// Also checks that no file of that server changes.
    private String refusal(ThreeServers servers, int id, Object... options) throws IOException {
        Map<Path, FileTime> before = filesOf(servers, id);
        String refusal = restore(servers, id, options).refused();
        assertThat(filesOf(servers, id)).isEqualTo(before);
        return refusal;
    }

    private static Map<Path, FileTime> filesOf(ThreeServers servers, int id) throws IOException {
        Map<Path, FileTime> times = new TreeMap<>();
        for (Path root : List.of(servers.config(id), servers.data(id), servers.log(id))) {
            try (Stream<Path> files = Files.exists(root) ? Files.walk(root) : Stream.of()) {
                for (Path file : files.toList()) {
                    times.put(file, Files.getLastModifiedTime(file));
                }
            }
        }
        return times;
    }

    private static void assertServesTheBackup(ThreeServers servers) throws Exception {
        ZooKeeper client = servers.start().awaitInSync().connect();
        try {
            assertThat(client.exists("/app", false)).isNotNull();
        } finally {
            client.close();
        }
        assertThat(servers.status(1).config().isQuorum(List.of(new ServerId(2), new ServerId(3))))
                .isTrue();
    }

    @Test
    void aMinorityIsNotRestoredWhileAQuorumServes() throws Exception {
        try (var servers = new ThreeServers(directory, "")) {
            Zxid _ = writeAndBackUp(servers);
            servers.stop(1);
            servers.awaitInSync();

            assertThat(refusal(servers, 1)).contains(SERVING, "empty data directory", "stop all servers");
            Files.delete(servers.data(1).resolve("myid"));
            assertThat(refusal(servers, 1)).contains(SERVING);

            servers.stop(2);
            assertRestores(servers, 2);
        }
    }

    @Test
    void theLastServerIsRestoredOnlyToTheStateThatTheOthersBeganWith() throws Exception {
        try (var production = new ThreeServers(directory.resolve("production"), "");
                var staging = new ThreeServers(directory.resolve("staging"), "")) {
            Zxid earlier = writeAndBackUp(production);
            for (int id = 2; id <= 3; id++) {
                assertRestores(staging, id);
                staging.launch(id);
            }
            staging.awaitInSync();

            assertThat(refusal(staging, 1, "--at", earlier)).contains(SERVING);
            assertRestores(staging, 1);
            assertServesTheBackup(staging);
        }
    }

    @Test
    void newServersWithoutWritesDoNotPreventARestore() throws Exception {
        try (var production = new ThreeServers(directory.resolve("production"), "");
                var staging = new ThreeServers(directory.resolve("staging"), "")) {
            Zxid _ = writeAndBackUp(production);
            staging.launch(2);
            staging.launch(3);
            staging.awaitInSync();

            assertRestores(staging, 1);
        }
    }

    @Test
    void aSecondRestoreNamesTheEpochThatWorks() throws Exception {
        try (var servers = new ThreeServers(directory, "")) {
            Zxid _ = writeAndBackUp(servers);
            servers.stop();
            ThreeServers.IDS.forEach(id -> assertRestores(servers, id));
            servers.start().stop();
            for (Path files : List.of(servers.data(1).resolve("version-2"), servers.log(1))) {
                LocalFiles.deleteAll(files);
            }

            assertThat(refusal(servers, 2)).contains("version-2 has reached epoch 100", "--epoch 2000");
            servers.launch(3);
            assertThat(refusal(servers, 1)).contains("the running server 3 has reached epoch 100", "--epoch 2000");
            servers.stop();

            assertRestores(servers, 3, "--epoch", 2000);
            servers.launch(3);
            assertThat(refusal(servers, 1)).contains("server 3 has reached epoch 2000", "--epoch 2000");
            assertRestores(servers, 1, "--epoch", 2000);
            assertRestores(servers, 2, "--epoch", 2000);
            assertServesTheBackup(servers);
        }
    }

    private void recoverFirst(ThreeServers servers) throws Exception {
        Zxid _ = writeAndBackUp(servers);
        servers.stop();
        String _ =
                CommandRun.of(new RecoverCommand(), servers.config(1), "--yes").succeeded();
    }

    @Test
    void theOnlyVoterOfARecoveryGetsItsFormerMembersFirst() throws Exception {
        try (var servers = new ThreeServers(directory, "")) {
            recoverFirst(servers);
            Path config = servers.config(1).toRealPath();
            Path copy = Path.of(config + ".before-recovery-100100");

            assertThat(refusal(servers, 1, "--epoch", 101_000)).contains("only vote", "mv " + copy + " " + config);
            Files.move(copy, config, StandardCopyOption.REPLACE_EXISTING);

            assertThat(refusal(servers, 1)).contains("--epoch 101000");
            ThreeServers.IDS.forEach(id -> assertRestores(servers, id, "--epoch", 101_000));
            assertServesTheBackup(servers);
        }
    }

    @Test
    void theWeightsOfARecoveryAreDeletedFirst() throws Exception {
        try (var servers = new ThreeServers(directory, "reconfigEnabled=true\n")) {
            recoverFirst(servers);
            Path list = Path.of(servers.config(1) + ".dynamic."
                    + Long.toHexString(Zxid.startOf(100_100).value()));
            LocalFiles.deleteAll(servers.data(1).resolve("version-2"));

            assertThat(refusal(servers, 1)).contains("only vote", "weight.* in " + list.getFileName());
            Files.writeString(list, Files.readString(list).replaceAll("(?m)^(group|weight)\\..*", ""));

            assertThat(refusal(servers, 1)).contains("member list has reached epoch 100100", "--epoch 101000");
            ThreeServers.IDS.forEach(id -> assertRestores(servers, id, "--epoch", 101_000));
            assertServesTheBackup(servers);
        }
    }
}
