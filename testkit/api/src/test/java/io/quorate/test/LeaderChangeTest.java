package io.quorate.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.test.curator.InstanceSpec;
import io.quorate.test.curator.TestingCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// A change of leader disconnects all clients, unless the test asks to keep the connections.
@Timeout(60)
@Execution(ExecutionMode.CONCURRENT)
final class LeaderChangeTest {
    enum Loss {
        KILL,
        STOP,
        PARTITION;

        void applyTo(Zk zk, int server) {
            switch (this) {
                case KILL -> zk.kill(server);
                case STOP -> zk.stop(server);
                case PARTITION -> zk.partition(server);
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void byDefaultTheClientsOfFollowersAreDisconnected(Loss loss) throws Exception {
        try (Zk zk = Zk.start(3);
                var client = new StockClient(zk.connectString(zk.follower()))) {
            loss.applyTo(zk, zk.leader());
            assertThat(client.next().getState()).isEqualTo(KeeperState.Disconnected);
        }
    }

    @Test
    void curatorsClusterKillsAndRestartsTheServerOfAClient() throws Exception {
        try (var cluster = new TestingCluster(3)) {
            cluster.start();
            try (var client = new StockClient(cluster.zk().connectString(2))) {
                InstanceSpec server = Objects.requireNonNull(cluster.findConnectionInstance(client.zooKeeper));
                assertThat(cluster.killServer(server)).isTrue();
                client.awaitState(KeeperState.Disconnected);
                assertThat(cluster.restartServer(server)).isTrue();
                client.awaitState(KeeperState.SyncConnected);
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void onRequestTheClientsOfFollowersStayConnected(Loss loss) throws Exception {
        try (Zk zk = Zk.builder().servers(3).keepConnections().start()) {
            assertConnectionSurvives(zk, () -> loss.applyTo(zk, zk.leader()));
        }
    }

    @ZkTest(servers = 3, settings = "maxClientHoldMillis=4000")
    void theKeyKeepsConnectionsToo(Zk zk) throws Exception {
        assertConnectionSurvives(zk, () -> zk.kill(zk.leader()));
    }

    @ZkTest(servers = 3, keepConnections = true, settings = "maxClientHoldMillis=0")
    void theKeyTakesPrecedence(Zk zk) throws Exception {
        try (var client = new StockClient(zk.connectString(zk.follower()))) {
            zk.kill(zk.leader());

            client.awaitState(KeeperState.Disconnected);
        }
    }

    @Test
    void curatorsClusterKeepsConnectionsWithACustomProperty() throws Exception {
        List<InstanceSpec> specs = IntStream.rangeClosed(1, 3)
                .mapToObj(id ->
                        new InstanceSpec(null, -1, -1, -1, true, id, -1, -1, Map.of("maxClientHoldMillis", "5000")))
                .toList();
        try (var cluster = new TestingCluster(specs)) {
            cluster.start();
            assertConnectionSurvives(
                    cluster.zk(), cluster.getServers().get(cluster.zk().leader() - 1)::stop);
        }
    }

    private interface Change {
        void run() throws Exception;
    }

    /// A disconnect would be the client's next event, before that of its watch.
    private static void assertConnectionSurvives(Zk zk, Change change) throws Exception {
        int leader = zk.leader();
        try (var client = new StockClient(zk.connectString(zk.follower()))) {
            client.zooKeeper.exists("/a", true);

            change.run();

            assertThat(zk.leader()).isNotIn(0, leader);
            client.create("/a", CreateMode.EPHEMERAL);
            assertThat(client.next().getType()).isEqualTo(EventType.NodeCreated);
        }
    }

    @ZkTest(servers = 3, keepConnections = true)
    void aWriteInFlightHappensOnceWhenTheLeaderIsKilled(Zk zk) throws Exception {
        int follower = zk.follower();
        try (var client = new StockClient(zk.connectString(follower))) {
            zk.freeze();
            zk.slowDisk(Duration.ofMillis(100));
            var created = client.createAsync("/a", CreateMode.PERSISTENT_SEQUENTIAL);
            StockClient.awaitInFlight(zk.connectString(follower), 1);

            zk.kill(zk.leader());
            zk.heal();

            assertThat(created.get()).isEqualTo("/a0000000000");
            assertThat(client.zooKeeper.getChildren("/", false)).containsOnly("a0000000000", "zookeeper");
        }
    }

    @ZkTest(servers = 3, keepConnections = true)
    void aLeaderThatStopsAnswersWhatItHasRead(Zk zk) throws Exception {
        int leader = zk.leader();
        try (var client = new StockClient(zk.connectString(leader))) {
            zk.freeze();
            zk.slowDisk(Duration.ofMillis(100));
            var created = client.createAsync("/a", CreateMode.PERSISTENT);
            StockClient.awaitInFlight(zk.connectString(leader), 1);

            zk.stop(leader);

            assertThat(created.get()).isEqualTo("/a");
            client.awaitState(KeeperState.Disconnected);
            zk.heal();
        }
    }

    @ZkTest(servers = 3, keepConnections = true)
    void aHeldWriteSucceedsWhenThePartitionHeals(Zk zk) throws Exception {
        int follower = zk.follower();
        try (var client = new StockClient(zk.connectString(follower))) {
            zk.freeze();
            zk.partition(follower);
            var held = client.createAsync("/a", CreateMode.PERSISTENT);
            zk.advance(Duration.ofSeconds(3));
            zk.heal();

            assertThat(held.get()).isEqualTo("/a");
        }
    }

    @ZkTest(servers = 3, keepConnections = true)
    void clientsAreHeldForFiveSecondsOfTheServersClock(Zk zk) throws Exception {
        int follower = zk.follower();
        try (var client = new StockClient(zk.connectString(follower))) {
            zk.freeze();
            zk.partition(follower);
            zk.advance(Duration.ofMillis(4999));
            assertThat(zk.serverOf(client.session())).isEqualTo(follower);
            zk.advance(Duration.ofMillis(1));
            assertThat(zk.serverOf(client.session())).isZero();
            assertThat(client.next().getState()).isEqualTo(KeeperState.Disconnected);
            zk.heal();
        }
    }

    @ZkTest(servers = 3, keepConnections = true)
    void aHeldSessionCanBeExpiredWithoutDisturbingOthers(Zk zk) throws Exception {
        int follower = zk.follower();
        try (var owner = new StockClient(zk.connectString(follower));
                var other = new StockClient(zk.connectString(follower))) {
            owner.create("/lock", CreateMode.EPHEMERAL);
            zk.freeze();
            zk.partition(follower);

            zk.expire(owner.session());

            assertThat(zk.serverOf(other.session())).isEqualTo(follower);
            zk.heal();
            other.zooKeeper.sync("/");
            assertThat(other.exists("/lock")).isFalse();
        }
    }
}
