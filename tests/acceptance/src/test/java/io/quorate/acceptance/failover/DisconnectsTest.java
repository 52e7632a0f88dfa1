package io.quorate.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.KeeperAssertions;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.RawSession;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.harness.Eventually;
import io.quorate.harness.TcpProxy;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The cases in which a server without a leader does disconnect its clients.
final class DisconnectsTest extends OnTestbed {
    private final Loads loads = new Loads(testbed);

    /// The client has no timeout of its own, and `maxClientHoldMillis` is longer than the test waits.
    @Test
    void withoutAMajorityPingsGetNoReplyAndTheSessionTimeoutEndsTheHold() throws Exception {
        Ensemble ensemble = testbed.ensemble(3, Load.settings(Map.of())).start();
        Member left = ensemble.member(1);
        RawSession session = testbed.closing(new RawSession(left, 9_000));
        session.ping();

        ensemble.allExcept(left).forEach(Member::kill);
        Eventually.holds(left + " has no leader", () -> left.mode().isEmpty());

        assertTimeoutPreemptively(
                Eventually.TIMEOUT, () -> assertThatThrownBy(session::ping).isInstanceOf(IOException.class));
    }

    @Test
    @Tag("long")
    void aServerGoesReadOnlyAfterTheHold() throws Exception {
        Ensemble ensemble = testbed.ensemble(
                        3, Load.settings(Map.of("maxClientHoldMillis", "1500", "readonlymode.enabled", "true")))
                .start();
        Member left = ensemble.member(1);
        StockClient writer = loads.connect(left);
        writer.create("/kept", new byte[] {1});

        ensemble.allExcept(left).forEach(Member::kill);

        writer.awaitEvent(KeeperState.Disconnected);
        StockClient reader = testbed.closing(StockClient.readOnlyAllowed(left.address(), Load.SESSION_MILLIS));
        reader.awaitEvent(KeeperState.ConnectedReadOnly);
        assertThat(reader.zk().getData("/kept", false, null)).containsExactly(1);
        KeeperAssertions.assertFails(Code.NOTREADONLY, () -> reader.create("/new"));
        ensemble.member(2).start();
        Eventually.passes("the session continues", () -> writer.zk().sync("/"));
    }

    @Test
    @Tag("long")
    void theClientOfAServerThatIsCutOffReachesAnotherServerWithItsSession() throws Exception {
        Ensemble ensemble = testbed.proxiedEnsemble(3, Load.settings(Map.of())).start();
        Member cutOff = ensemble.followers().getFirst();
        TcpProxy other = ensemble.proxies().toClients(ensemble.leader());
        other.disconnect();
        StockClient client = testbed.closing(StockClient.connect(cutOff.address() + "," + other.address(), 18_000));
        client.create("/mine", CreateMode.EPHEMERAL);
        other.heal();

        ensemble.proxies().partition(List.of(cutOff), ensemble.allExcept(cutOff));

        KeeperAssertions.assertFails(Code.CONNECTIONLOSS, () -> client.create("/late"));
        Eventually.passes("the session continues", () -> client.assertOwns("/mine"));
        ensemble.proxies().heal();
        ensemble.awaitServing();
        StockClient reader = loads.connect(cutOff);
        reader.zk().sync("/");
        assertThat(reader.zk().getChildren("/", false)).contains("mine").doesNotContain("late");
    }

    @Test
    void withoutAHoldEachChangeOfLeaderDisconnectsEachClient() throws Exception {
        Ensemble ensemble = testbed.ensemble(
                        3, Load.settings(Map.of("maxClientHoldMillis", "0", "leaderTimeoutMillis", "0")))
                .start();
        List<StockClient> clients =
                ensemble.members().stream().map(loads::connect).toList();

        Ensemble.handOverTo(ensemble.followers().getFirst());

        for (StockClient client : clients) {
            client.awaitEvent(KeeperState.Disconnected);
            Eventually.passes("the session continues", () -> client.zk().sync("/"));
        }
        try (StockClient moved = clients.getFirst().attachAt(ensemble.member(2))) {
            Eventually.passes("the session moves", () -> moved.zk().sync("/"));
        }
        assertThat(SessionMovesTest.loggedMoves(ensemble.member(2))).isZero();
    }

    @Test
    void aSnapshotDisconnectsAClientWithAWatchButNoIdleClient() throws Exception {
        Ensemble ensemble = testbed.ensemble(3, Load.settings(Map.of("forceSnapshotSync", "true")))
                .start();
        Ensemble.handOverTo(ensemble.member(3));
        Member follower = ensemble.member(1);
        StockClient idle = loads.connect(follower);
        StockClient watching = loads.connect(follower);
        assertThat(watching.zk().exists("/later", true)).isNull();

        Ensemble.handOverTo(ensemble.member(2));

        watching.awaitEvent(KeeperState.Disconnected);
        idle.create("/later");
        WriterLoad.assertUndisturbed(idle);
        Eventually.holds(
                "the restored watch fires", () -> watching.events().ofZnodes().equals(List.of("NodeCreated /later")));
    }
}
