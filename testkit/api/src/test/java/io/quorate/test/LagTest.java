package io.quorate.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// A follower that lags shows where an application needs a `sync`.
@Timeout(60)
@Execution(ExecutionMode.CONCURRENT)
final class LagTest {
    @ZkTest(servers = 3)
    void everyReadIsStaleWithoutASyncAndNoneWithIt(Zk zk) throws Exception {
        try (var writer = new StockClient(zk.connectString(zk.leader()));
                var reader = new StockClient(zk.connectString(zk.follower()))) {
            zk.lag(zk.follower());
            for (int i = 0; i < 50; i++) {
                writer.create("/" + i, CreateMode.PERSISTENT);
                assertThat(reader.exists("/" + i)).isFalse();
                reader.zooKeeper.sync("/");
                assertThat(reader.exists("/" + i)).isTrue();
            }
        }
    }

    @ZkTest(servers = 3, keepConnections = true)
    void aWriteANewSessionAndAReconnectCatchUp(Zk zk) throws Exception {
        String follower = zk.connectString(zk.follower());
        zk.lag(zk.follower());
        try (var writer = new StockClient(zk.connectString(zk.leader()));
                var reader = new StockClient(follower)) {
            writer.create("/a", CreateMode.PERSISTENT);
            assertThat(reader.exists("/a")).isFalse();
            reader.create("/a/own", CreateMode.PERSISTENT);
            assertThat(reader.exists("/a")).isTrue();

            writer.create("/b", CreateMode.PERSISTENT);
            try (var late = new StockClient(follower)) {
                assertThat(late.exists("/b")).isTrue();
            }

            writer.create("/c", CreateMode.PERSISTENT);
            zk.drop(reader.session());
            reader.awaitState(KeeperState.SyncConnected);
            assertThat(reader.exists("/c")).isTrue();
        }
    }

    @ZkTest(servers = 3, keepConnections = true)
    void aLaggingFollowerFormsAQuorumAndMissesAnExpiryUntilHeal(Zk zk) throws Exception {
        zk.kill(zk.follower());
        try (var holder = new StockClient(zk.connectString(zk.leader()));
                var reader = new StockClient(zk.connectString(zk.follower()))) {
            holder.create("/lock", CreateMode.EPHEMERAL);
            zk.lag(zk.follower());

            zk.expire(holder.session());
            zk.advance(Duration.ofMinutes(1));
            assertThat(reader.zooKeeper.exists("/lock", true)).isNotNull();

            zk.heal();
            assertThat(reader.next().getType()).isEqualTo(EventType.NodeDeleted);
        }
    }

    @ZkTest(servers = 5, keepConnections = true)
    void aFollowerKeepsItsClientsAndLagsAgainUnderTheNextLeader(Zk zk) throws Exception {
        int follower = zk.follower();
        try (var reader = new StockClient(zk.connectString(follower))) {
            zk.freeze();
            zk.lag(follower);
            reader.zooKeeper.exists("/before", true);
            createAtTheLeader(zk, "/before");

            zk.kill(zk.leader());

            assertThat(reader.next().getType()).isEqualTo(EventType.NodeCreated);
            assertThat(zk.follower()).isEqualTo(follower);
            createAtTheLeader(zk, "/after");
            assertThat(reader.exists("/after")).isFalse();
            zk.expire(reader.session());
            assertThat(zk.serverOf(reader.session())).isZero();
        }
    }

    private static void createAtTheLeader(Zk zk, String path) throws Exception {
        try (var writer = new StockClient(zk.connectString(zk.leader()))) {
            writer.create(path, CreateMode.PERSISTENT);
        }
    }

    @ZkTest
    void onlyAFollowerCanLag(Zk zk) {
        assertThatThrownBy(zk::follower).hasMessage("there is no follower; start several servers");
        assertThatThrownBy(() -> zk.lag(1)).hasMessage("server 1 is the leader; only a follower can lag");
        assertThatThrownBy(() -> zk.lag(2)).hasMessage("there is no server 2; expected 1 to 1");
    }
}
