package io.quorate.ensemble;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.command.CommandRun;
import io.quorate.command.ThreeServers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// With real servers, the default whitelist, and stock clients that know only server 1.
@Timeout(180)
final class RebalanceCommandTest {
    private final List<ZooKeeper> clients = new ArrayList<>();
    private final List<String> disconnected = new CopyOnWriteArrayList<>();
    private final Semaphore reconnects = new Semaphore(0);

    private ZooKeeper connect(ThreeServers servers, String name) throws Exception {
        ZooKeeper client = servers.connect(1);
        clients.add(client);
        client.register(event -> {
            if (event.getState() == KeeperState.Disconnected) {
                disconnected.add(name);
            } else if (event.getState() == KeeperState.SyncConnected) {
                reconnects.release();
            }
        });
        return client;
    }

    private CommandRun rebalance(ThreeServers servers, Object... options) {
        return CommandRun.of(
                new RebalanceCommand(reconnects::acquire),
                Stream.concat(Stream.of("--server", servers.connectString()), Stream.of(options))
                        .toArray());
    }

    @Test
    void onlyAnOperatorClosesConnectionsAndOwnersAndLocalSessionsAreSpared(@TempDir Path directory) throws Exception {
        String settings = "localSessionsEnabled=true\nlocalSessionsUpgradingEnabled=true\n"
                + "DigestAuthenticationProvider.superDigest="
                + DigestAuthenticationProvider.generateDigest("super:secret");
        try (ThreeServers servers = new ThreeServers(directory, settings)
                        .withDefaultAccess()
                        .start()
                        .awaitInSync();
                AutoCloseable _ = this::closeClients) {
            String admins = String.join(
                    ",",
                    ThreeServers.IDS.stream()
                            .map(id -> "127.0.0.1:" + servers.adminPort(id))
                            .toList());
            connect(servers, "local");
            connect(servers, "another local");
            ZooKeeper owner = connect(servers, "owner");
            owner.create("/lock", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);

            assertThat(rebalance(servers, "--all").failed(1)).contains("does not know you as the super user");
            assertThat(rebalance(servers, "--auth", "super:secret").out())
                    .contains("3 at server 1, 0 at server 2", "1 client with ephemeral", "2 clients with local");
            assertThat(disconnected).isEmpty();

            assertThat(rebalance(servers, "--all", "--admin", admins).failed(1))
                    .startsWith("Not allowed: a rebalance needs");
            owner.addAuthInfo("digest", "alice:wonder".getBytes(StandardCharsets.UTF_8));
            owner.setACL("/", ZooDefs.Ids.CREATOR_ALL_ACL, -1);
            CommandRun forced = rebalance(servers, "--all", "--admin", admins, "--auth", "alice:wonder");
            assertThat(forced.exitCode()).isOne();
            assertThat(forced.out()).as(forced.err()).contains("remain uneven", "At server 1, 1 client came back");
            assertThat(disconnected).containsExactly("owner");
            assertThat(owner.exists("/lock", false)).isNotNull();

            assertThat(rebalance(servers, "--rate", 0).failed(2)).contains("expected 1 to 1000");
            servers.stop(servers.leader() == 3 ? 2 : 3);
            assertThat(rebalance(servers).failed(1)).contains("Wait until all servers serve");
        }
    }

    private void closeClients() throws InterruptedException {
        for (ZooKeeper client : clients) {
            client.close();
        }
    }
}
