package io.quorate.acceptance.membership;

import static io.quorate.acceptance.harness.KeeperAssertions.assertFails;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.harness.Variants;
import io.quorate.harness.Eventually;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.ZooKeeper.States;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A server without a leader serves read-only clients, and those clients return to a read-write server.
final class ReadOnlyModeTest extends OnTestbed {
    private static final int TIMEOUT_MILLIS = 20_000;

    private static Map<String, String> settings(boolean localSessions) {
        return Map.of(
                "readonlymode.enabled",
                "true",
                "localSessionsEnabled",
                Boolean.toString(localSessions),
                "localSessionsUpgradingEnabled",
                Boolean.toString(localSessions),
                "syncLimit",
                "2");
    }

    private static void awaitState(StockClient client, States state) {
        Eventually.holds("the client is " + state, () -> client.zk().getState() == state);
    }

    private static void awaitReadOnly(Member member) {
        Eventually.holds(
                member + " serves read-only clients", () -> member.ask("isro").equals("ro"));
    }

    static List<Boolean> localSessions() {
        return Variants.of(List.of(false), List.of(true));
    }

    @ParameterizedTest
    @MethodSource("localSessions")
    void readOnlyClientsAreServedWithoutALeader(boolean localSessions) throws Exception {
        Ensemble ensemble =
                testbed.ensemble(3, Flavor.QUORATE, settings(localSessions)).start();
        Member left = ensemble.member(1);
        try (StockClient writer = StockClient.readOnlyAllowed(left.address(), TIMEOUT_MILLIS)) {
            awaitState(writer, States.CONNECTED);
            writer.create("/kept", new byte[] {1});
            writer.create("/mine", CreateMode.EPHEMERAL);
            ensemble.member(2).kill();
            ensemble.member(3).kill();
            awaitReadOnly(left);
            // The client changes its state only at its next attempt to connect.
            awaitState(writer, States.CONNECTING);
            assertThat(left.ask("srvr"))
                    .contains("READ-ONLY mode; serving only read-only clients\n", "Mode: read-only\n");
            try (StockClient reader = StockClient.readOnlyAllowed(left.address(), TIMEOUT_MILLIS);
                    StockClient demanding = StockClient.readWrite(left.address(), TIMEOUT_MILLIS)) {
                awaitState(reader, States.CONNECTEDREADONLY);
                readsAndNothingElse(reader);
                String _ = testbed.script("zkCli.sh", "-server", left.address(), "-r", "get", "/kept")
                        .run()
                        .succeeded();
                assertThat(demanding.zk().getState()).isEqualTo(States.CONNECTING);
                assertThat(writer.zk().getState())
                        .as("its session may live or not")
                        .isEqualTo(States.CONNECTING);

                ensemble.member(2).start();
                awaitState(reader, States.CONNECTED);
                reader.create("/later", CreateMode.EPHEMERAL);
                awaitState(demanding, States.CONNECTED);
                awaitState(writer, States.CONNECTED);
                writer.assertOwns("/mine");
                assertThat(writer.events().states()).doesNotContain(KeeperState.Expired);
            }
        }
    }

    private static void readsAndNothingElse(StockClient reader) throws Exception {
        ZooKeeper zk = reader.zk();
        assertThat(zk.getData("/kept", true, null)).containsExactly(1);
        assertThat(zk.getChildren("/", false)).contains("kept", "mine");
        assertFails(Code.NOTREADONLY, () -> reader.create("/new"));
        assertFails(Code.NOTREADONLY, () -> reader.create("/new", CreateMode.EPHEMERAL));
        assertFails(Code.NOTREADONLY, () -> zk.setData("/kept", new byte[0], -1));
        assertFails(Code.NOTREADONLY, () -> zk.delete("/kept", -1));
    }

    @Test
    void aReaderMovesToAServerThatHasALeaderAsSoonAsItFindsOne() throws Exception {

        Ensemble ensemble = testbed.proxiedEnsemble(3, settings(true)).start();
        Member lonely = ensemble.followers().getFirst();
        ensemble.proxies().partition(List.of(lonely), ensemble.allExcept(lonely));
        awaitReadOnly(lonely);
        try (StockClient reader = StockClient.readOnlyAllowed(lonely.address(), TIMEOUT_MILLIS)) {
            awaitState(reader, States.CONNECTEDREADONLY);
            reader.zk().updateServerList(ensemble.connectString());
            awaitState(reader, States.CONNECTED);
            reader.create("/there");
            assertThat(lonely.ask("isro")).isEqualTo("ro");
        }
        ensemble.proxies().heal();
        Eventually.holds(
                "the server has rejoined the quorum", () -> lonely.ask("isro").equals("rw"));
    }
}
