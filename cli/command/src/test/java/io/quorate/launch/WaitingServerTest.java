package io.quorate.launch;

import static org.apache.zookeeper.CreateMode.PERSISTENT;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.command.CommandRun;
import io.quorate.command.ThreeServers;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A real server that has acknowledged a write alone, beside its serving ensemble.
@Tag("long")
@Timeout(120)
final class WaitingServerTest {

    @Test
    void statusSaysHowToEndTheWait(@TempDir Path directory) throws Exception {
        try (ThreeServers servers = new ThreeServers(directory, "").start()) {
            create(servers, "/shared");
            servers.stop(1);
            String members = Files.readString(servers.config(1));
            Files.writeString(servers.config(1), members.replaceAll("(?m)^server\\..*", ""));
            servers.launch(1);
            create(servers, "/alone");
            servers.stop(1);
            Files.writeString(servers.config(1), members);

            servers.launch(1);

            servers.await(() -> status(servers).err().contains("Choose which data to keep"));
            assertThat(status(servers).out()).contains("LOOKING", "LEADING");
        }
    }

    private static CommandRun status(ThreeServers servers) {
        return CommandRun.of(new StatusCommand(), "--all", "--server", servers.connectString());
    }

    private static void create(ThreeServers servers, String path) throws Exception {
        servers.await(() -> servers.status(1).serving());
        ZooKeeper client = servers.connect(1);
        String _ = client.create(path, null, OPEN_ACL_UNSAFE, PERSISTENT);
        client.close();
    }
}
