package io.quorate.runtime;

import static io.quorate.Loopback.exchange;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Loopback;
import io.quorate.harness.Eventually;
import io.quorate.harness.Ports;
import io.quorate.protocol.peer.ServerState;
import io.quorate.runtime.configuration.InvalidConfigException;
import io.quorate.runtime.configuration.TestConfigs;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import javax.management.ObjectName;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Runs in-process servers on real directories and ports, with ZooKeeper's client.
@Timeout(120)
final class ServerTest {
    private static final int SESSION_MILLIS = 60_000;
    private static final String TIMING = "tickTime=200\nmaxSessionTimeout=" + SESSION_MILLIS + "\n";

    @TempDir
    Path directory;

    @AutoClose
    private final InProcessServers servers = new InProcessServers();

    @Test
    void standaloneServerKeepsDataAcrossRestart() throws Exception {
        Server server = start("");
        asClient(server.clientPort(), client -> {
            client.create("/a", bytes("1"), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            client.setData("/a", bytes("2"), 0);
        });
        server.close();

        Server again = start("");
        asClient(again.clientPort(), client -> {
            assertThat(client.getData("/a", false, null)).isEqualTo(bytes("2"));
        });
    }

    @Test
    void standaloneServerAnswersFourLetterWords() throws Exception {
        Server server = start("4lw.commands.whitelist=ruok,conf\n");

        assertThat(exchange(server.clientPort(), "srvr"))
                .startsWith("Zookeeper version: 3.9.6-quorate-")
                .contains("\nMode: standalone\n", "\nZxid: 0x", "\nNode count: 5\n");
        assertThat(exchange(server.clientPort(), "ruok")).isEqualTo("imok");
        assertThat(exchange(server.clientPort(), "conf")).contains("clientPort=" + server.clientPort() + "\n");
        // Like `echo stmk | nc`, which sends no mask.
        assertThat(exchange(server.clientPort(), "stmk"))
                .isEqualTo("stmk is not executed because it is not in the whitelist.\n");
    }

    /// As in ZooKeeper 3.10, a failed read is counted and a failed write is not.
    @Test
    void operationsAreCounted() throws Exception {
        Server server = start("4lw.commands.whitelist=mntr\n");
        asClient(server.clientPort(), client -> {
            client.create("/a", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            assertThatThrownBy(() -> client.create("/a", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT))
                    .isInstanceOf(KeeperException.NodeExistsException.class);
            assertThatThrownBy(() -> client.getData("/b", false, null))
                    .isInstanceOf(KeeperException.NoNodeException.class);
        });
        assertThat(exchange(server.clientPort(), "mntr"))
                .contains(
                        "\nzk_op_count_create\t1\n",
                        "\nzk_op_count_get_data\t1\n",
                        "\nzk_op_count_create_session\t1\n",
                        "\nzk_op_count_close_session\t1\n",
                        "\nzk_op_count_total\t4\n");
    }

    @Test
    void operatorsEndConnectionsAndSessionsByJmx() throws Exception {
        Server server = start("");
        BlockingQueue<Watcher.Event.KeeperState> states = new LinkedBlockingQueue<>();
        ZooKeeper client = new ZooKeeper(
                "127.0.0.1:" + server.clientPort(), SESSION_MILLIS, event -> states.add(event.getState()));
        try {
            assertThat(states.take()).isEqualTo(Watcher.Event.KeeperState.SyncConnected);
            ObjectName bean = new ObjectName("org.apache.ZooKeeperService:name0=StandaloneServer_port"
                    + server.clientPort() + ",name1=Connections,name2=127.0.0.1,name3=0x"
                    + Long.toHexString(client.getSessionId()));
            invoke(bean, "terminateConnection");
            assertThat(states.take()).isEqualTo(Watcher.Event.KeeperState.Disconnected);
            assertThat(states.take()).isEqualTo(Watcher.Event.KeeperState.SyncConnected);

            invoke(bean, "terminateSession");
            assertThat(states.take()).isEqualTo(Watcher.Event.KeeperState.Disconnected);
            assertThat(states.take()).isEqualTo(Watcher.Event.KeeperState.Expired);
        } finally {
            client.close();
        }
    }

    /// Retries, because the bean of a connection is registered and unregistered only once a second.
    private static void invoke(ObjectName bean, String operation) {
        Eventually.passes(
                operation,
                () -> ManagementFactory.getPlatformMBeanServer().invoke(bean, operation, new Object[0], new String[0]));
    }

    /// Scripts wait for the client port and then send HTTP requests.
    @Test
    void adminPortOpensBeforeClientPort() throws Exception {
        int clientPort = Ports.reserve();
        int webPort = Ports.reserve();
        AtomicBoolean open = new AtomicBoolean();
        Thread script = Thread.ofPlatform().start(() -> {
            spinUntil(() -> Loopback.accepts(clientPort));
            open.set(Loopback.accepts(webPort));
        });
        var _ = start("clientPort=" + clientPort + "\nadmin.serverPort=" + webPort + "\n");
        script.join();
        assertThat(open).isTrue();
    }

    @Test
    void runningServerReloadsItsFile() throws Exception {
        Server server = start("4lw.commands.whitelist=conf\n");
        String common = InProcessServers.DEFAULTS + TIMING;

        TestConfigs.write(directory, common + "4lw.commands.whitelist=conf,ruok\nmaxClientCnxns=700\nsnapCount=9\n");
        Eventually.holds(
                "the file is reloaded",
                () -> exchange(server.clientPort(), "ruok").equals("imok"));
        Eventually.holds(
                "the file is reloaded",
                () -> exchange(server.clientPort(), "conf").contains("\nmaxClientCnxns=700\n"));
        assertThat(exchange(server.clientPort(), "conf"))
                .contains("\n4lw.commands.whitelist=conf,ruok\n")
                .doesNotContain("snapCount");
    }

    @Test
    void threeServersElectALeaderAndFailOver() throws Exception {
        try (var ensemble = new InProcessEnsemble(directory)) {
            List<Server> members = ensemble.followers().stream()
                    .map(InProcessEnsemble.Member::server)
                    .toList();
            assertThat(members).hasSize(2);
            asClient(members.get(0).clientPort(), client -> {
                client.create("/a", bytes("1"), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            });
            asClient(members.get(1).clientPort(), client -> {
                client.sync("/a", (_, _, _) -> {}, null);
                assertThat(client.getData("/a", false, null)).isEqualTo(bytes("1"));
            });

            ensemble.leader().server().close();
            Eventually.holds(
                    "a new leader serves",
                    () -> members.stream().anyMatch(server -> server.status().state() == ServerState.LEADING)
                            && members.stream()
                                    .allMatch(server -> server.status().serving()));
            asClient(members.get(0).clientPort(), client -> {
                client.setData("/a", bytes("2"), 0);
                assertThat(client.getData("/a", false, null)).isEqualTo(bytes("2"));
            });
        }
    }

    private Server start(String settings) throws IOException, InvalidConfigException {
        return servers.startServing(directory, TIMING + settings);
    }

    private interface Session {
        void use(ZooKeeper client) throws Exception;
    }

    private static void asClient(int port, Session session) throws Exception {
        CountDownLatch connected = new CountDownLatch(1);
        ZooKeeper client = new ZooKeeper("127.0.0.1:" + port, SESSION_MILLIS, event -> {
            if (event.getState() == Watcher.Event.KeeperState.SyncConnected) {
                connected.countDown();
            }
        });
        try {
            assertThat(connected.await(1, TimeUnit.MINUTES)).as("connected").isTrue();
            session.use(client);
        } finally {
            client.close();
        }
    }

    /// Polls without a pause, for tests that check the order of two events.
    private static void spinUntil(BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            Thread.onSpinWait();
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
