package io.quorate.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.client.Client;
import io.quorate.client.ClientSettings;
import io.quorate.client.ConnectString;
import io.quorate.model.Acl;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Uses the test kit as an application's tests would, with ZooKeeper's Java client.
@Timeout(60)
@Execution(ExecutionMode.CONCURRENT)
final class ZkEnsembleTest {
    private static final long SEED = 1;

    @Test
    void servesWhenStartReturns() throws Exception {
        try (Zk ensemble = Zk.start(1, SEED);
                StockClient client = new StockClient(ensemble.connectString())) {
            client.create("/a", CreateMode.PERSISTENT);
            assertThat(client.zooKeeper.getChildren("/", true)).containsExactlyInAnyOrder("a", "zookeeper");
            client.create("/b", CreateMode.PERSISTENT);
            assertThat(client.nextChange().getType()).isEqualTo(EventType.NodeChildrenChanged);
            assertThat(ensemble.leader()).isEqualTo(1);
        }
    }

    @ZkTest(servers = 3, seed = SEED)
    void servesQuoratesOwnClient(Zk ensemble) throws Exception {
        ClientSettings settings = ClientSettings.of(ConnectString.parse(ensemble.connectString()));
        try (Client client = Client.open(settings, event -> {})) {
            Client.await(client.create("/a", null, Acl.OPEN, io.quorate.client.CreateMode.PERSISTENT, 0));
            assertThat(Client.await(client.getAllChildren("/")).names()).containsExactly("a", "zookeeper");
        }
    }

    @ZkTest(servers = 3, seed = SEED)
    void answersFourLetterWords(Zk ensemble) throws Exception {
        try (StockClient client = new StockClient(ensemble.connectString(1))) {
            assertThat(fourLetterWord(ensemble, "ruok")).isEqualTo("imok");
            assertThat(fourLetterWord(ensemble, "srvr"))
                    .startsWith("Zookeeper version: 3.")
                    .contains("Mode: follower\n");
            assertThat(fourLetterWord(ensemble, "stat")).contains("Clients:\n /127.0.0.1:");
            assertThat(fourLetterWord(ensemble, "cons")).contains("sid=0x" + Long.toHexString(client.session()));
            assertThat(fourLetterWord(ensemble, "mntr")).contains("zk_server_state\tfollower\n");
            assertThat(fourLetterWord(ensemble, "conf")).contains("clientPort=", "server.3=");
            assertThat(fourLetterWord(ensemble, "dump")).contains("Sessions");
            assertThat(fourLetterWord(ensemble, "stmk")).contains("not in the whitelist");
            assertThat(fourLetterWord(ensemble, "what")).isEmpty();
        }
    }

    private static String fourLetterWord(Zk ensemble, String word) throws IOException {
        return StockClient.fourLetterWord(ensemble.connectString(1), word);
    }

    @Test
    void largeRequestsAndRepliesArriveWhole() throws Exception {
        byte[] data = new byte[1_000_000];
        data[999_999] = 1;
        try (Zk ensemble = Zk.start(1, SEED);
                StockClient client = new StockClient(ensemble.connectString())) {
            client.zooKeeper.create("/a", data, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            assertThat(client.zooKeeper.getData("/a", false, null)).isEqualTo(data);
        }
    }

    @ZkTest(servers = 3, seed = SEED)
    void anExpiredSessionEndsWithItsEphemeralZnodes(Zk ensemble) throws Exception {
        try (StockClient owner = new StockClient(ensemble.connectString());
                StockClient other = new StockClient(ensemble.connectString())) {
            owner.create("/lock", CreateMode.EPHEMERAL);
            assertThat(other.zooKeeper.exists("/lock", true)).isNotNull();
            ensemble.expire(owner.session());
            assertThat(other.nextChange().getType()).isEqualTo(EventType.NodeDeleted);
            owner.awaitState(KeeperState.Expired);
        }
    }

    @ZkTest(servers = 3, seed = SEED)
    void aDisconnectedSessionCanBeExpired(Zk ensemble) throws Exception {
        try (StockClient client = new StockClient(ensemble.connectString())) {
            client.create("/lock", CreateMode.EPHEMERAL);
            long session = client.session();
            ensemble.cut();
            ensemble.drop(session);
            ensemble.expire(session);
            ensemble.heal();
            client.awaitState(KeeperState.Expired);
        }
    }

    @ZkTest(seed = SEED)
    void aDroppedClientResumesItsSession(Zk ensemble) throws Exception {
        try (StockClient client = new StockClient(ensemble.connectString())) {
            client.create("/lock", CreateMode.EPHEMERAL);
            long session = client.session();
            ensemble.drop(session);
            client.awaitState(KeeperState.Disconnected);
            client.awaitState(KeeperState.SyncConnected);
            assertThat(client.session()).isEqualTo(session);
            assertThat(client.exists("/lock")).isTrue();
        }
    }

    @ZkTest(servers = 3, seed = SEED)
    void anotherServerLeadsWhenTheLeaderIsKilledEvenWithAFrozenClock(Zk ensemble) throws Exception {
        ensemble.freeze();
        try (StockClient client = new StockClient(ensemble.connectString())) {
            client.create("/a", CreateMode.PERSISTENT);
            int leader = ensemble.leader();
            ensemble.kill(leader);
            ensemble.restart(leader);
            assertThat(ensemble.leader()).isNotIn(0, leader);
            try (StockClient late = new StockClient(ensemble.connectString(leader))) {
                assertThat(late.exists("/a")).isTrue();
                late.create("/b", CreateMode.PERSISTENT);
            }
        }
    }

    @ZkTest(servers = 3, seed = SEED)
    void aLeaderWithoutAQuorumLosesItsClients(Zk ensemble) throws Exception {
        int leader = ensemble.leader();
        try (StockClient client = new StockClient(ensemble.connectString(leader))) {
            ensemble.partition(leader);
            client.awaitState(KeeperState.Disconnected);
            ensemble.heal();
            client.awaitState(KeeperState.SyncConnected);
            client.create("/a", CreateMode.PERSISTENT);
        }
        assertThat(ensemble.leader()).isNotIn(0, leader);
    }

    @ZkTest(servers = 7, seed = SEED)
    void anEnsembleOfSevenServesWithFour(Zk ensemble) throws Exception {
        for (int server : List.of(1, 2, 3)) {
            ensemble.kill(server);
        }
        try (StockClient client = new StockClient(ensemble.connectString(4))) {
            client.create("/a", CreateMode.PERSISTENT);
        }
    }

    @ZkTest(servers = 3, seed = SEED)
    void znodesSurviveARestartAtTheSamePorts(Zk ensemble) throws Exception {
        try (StockClient client = new StockClient(ensemble.connectString())) {
            String address = ensemble.connectString();
            client.create("/a", CreateMode.PERSISTENT);
            ensemble.restart();
            assertThat(ensemble.connectString()).isEqualTo(address);
            client.awaitState(KeeperState.Disconnected);
            client.awaitState(KeeperState.SyncConnected);
            assertThat(client.exists("/a")).isTrue();
        }
    }

    @ZkTest(servers = 3, seed = SEED)
    void resetRemovesSessionsAndZnodes(Zk ensemble) throws Exception {
        try (StockClient client = new StockClient(ensemble.connectString())) {
            client.create("/a", CreateMode.PERSISTENT);
            ensemble.kill(1);
            ensemble.reset();
            client.awaitState(KeeperState.Expired);
            try (StockClient next = new StockClient(ensemble.connectString(1))) {
                assertThat(next.zooKeeper.getChildren("/", false)).containsExactly("zookeeper");
                next.create("/a", CreateMode.PERSISTENT);
            }
        }
    }

    @ZkTest(seed = SEED)
    void advanceExpiresTheSessionOfAnUnreachableClient(Zk ensemble) throws Exception {
        try (StockClient client = new StockClient(ensemble.connectString())) {
            ensemble.cut();
            ensemble.advance(Duration.ofSeconds(30));
            ensemble.heal();
            client.awaitState(KeeperState.Expired);
        }
    }

    @ZkTest(seed = SEED)
    void aWriteWithALostReplyTakesEffect(Zk ensemble) throws Exception {
        try (StockClient client = new StockClient(ensemble.connectString())) {
            ensemble.lose(1);
            assertThatThrownBy(() -> client.create("/a", CreateMode.PERSISTENT))
                    .isInstanceOf(KeeperException.ConnectionLossException.class);
            ensemble.heal();
            client.awaitState(KeeperState.SyncConnected);
            assertThat(client.exists("/a")).isTrue();
        }
    }

    @ZkTest(seed = SEED)
    void repliesAreDelayedByTheServersClock(Zk ensemble) throws Exception {
        try (StockClient client = new StockClient(ensemble.connectString())) {
            ensemble.delay(Duration.ofHours(1));
            var reply = new CompletableFuture<Integer>();
            client.zooKeeper.exists("/", false, (code, path, context, stat) -> reply.complete(code), null);
            client.zooKeeper.sync("/", null, null);
            assertThat(reply).isNotDone();
            while (!reply.isDone()) {
                ensemble.advance(Duration.ofHours(1));
                Thread.onSpinWait();
            }
            assertThat(reply).isCompletedWithValue(0);
            // Otherwise closing the client would wait for the delayed reply to closeSession.
            ensemble.heal();
        }
    }

    @Test
    void invalidCallsAreExplained() {
        try (Zk ensemble = Zk.start(3, SEED)) {
            assertThatThrownBy(() -> ensemble.kill(4)).hasMessage("there is no server 4; expected 1 to 3");
            assertThatThrownBy(() -> ensemble.expire(5)).hasMessage("there is no session 0x5");
            assertThatThrownBy(() -> ensemble.drop(5)).hasMessage("no client is connected with session 0x5");
            ensemble.kill(1);
            ensemble.kill(2);
            assertThatThrownBy(() -> ensemble.expire(5)).hasMessage("session 0x5 cannot expire: there is no leader");
        }
        assertThatThrownBy(() -> Zk.start(8, SEED)).hasMessage("invalid number of servers: 8; expected 1 to 7");
    }
}
