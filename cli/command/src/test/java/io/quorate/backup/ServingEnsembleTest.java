package io.quorate.backup;

import static org.apache.zookeeper.CreateMode.PERSISTENT;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.command.CommandRun;
import io.quorate.command.LocalFiles;
import io.quorate.command.ThreeServers;
import io.quorate.model.Zxid;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// What `quorate restore` says while other servers run.
@Tag("long")
@Timeout(300)
final class ServingEnsembleTest {
    private static final String WARNING = "The ensemble is serving (server 2, server 3)";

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

    /// Returns the warnings.
    private String restore(ThreeServers servers, int id, Object moment) throws IOException {
        LocalFiles.deleteAll(servers.data(id).resolve("version-2"));
        LocalFiles.deleteAll(servers.log(id));
        CommandRun run = Tool.restore(directory.resolve("backup"), "--at", moment, "--config", servers.config(id));
        assertThat(run.succeeded()).contains("Restored the state");
        return run.err();
    }

    @Test
    void aRestoreOfAMinorityIsWrittenWithAWarning() throws Exception {
        try (var servers = new ThreeServers(directory, "")) {
            Zxid _ = writeAndBackUp(servers);
            servers.stop(1);
            servers.awaitInSync();

            assertThat(restore(servers, 1, "end"))
                    .contains(WARNING, "discard", "empty data directory", "stop all servers");
            assertThat(Tool.load(servers.data(1), servers.log(1)).find("/app")).isNotNull();
            Files.delete(servers.data(1).resolve("myid"));
            assertThat(restore(servers, 1, "end")).contains(WARNING);

            servers.stop(2);
            assertThat(restore(servers, 2, "end")).isEmpty();
        }
    }

    @Test
    void aCloneGetsAWarningOnlyForAnotherMoment() throws Exception {
        try (var production = new ThreeServers(directory.resolve("production"), "");
                var staging = new ThreeServers(directory.resolve("staging"), "")) {
            Zxid earlier = writeAndBackUp(production);
            for (int id = 2; id <= 3; id++) {
                assertThat(restore(staging, id, "end")).isEmpty();
                staging.launch(id);
            }
            staging.awaitInSync();

            assertThat(restore(staging, 1, "end")).isEmpty();
            assertThat(restore(staging, 1, earlier)).contains(WARNING);
        }
    }

    @Test
    void newServersWithoutWritesCauseNoWarning() throws Exception {
        try (var production = new ThreeServers(directory.resolve("production"), "");
                var staging = new ThreeServers(directory.resolve("staging"), "")) {
            Zxid _ = writeAndBackUp(production);
            staging.launch(2);
            staging.launch(3);
            staging.awaitInSync();

            assertThat(restore(staging, 1, "end")).isEmpty();
        }
    }
}
