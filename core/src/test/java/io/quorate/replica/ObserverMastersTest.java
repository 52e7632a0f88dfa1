package io.quorate.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.ErrorCode;
import io.quorate.model.OpCode;
import io.quorate.model.ServerId;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.ServerMessage;
import io.quorate.protocol.peer.ServerState;
import io.quorate.zab.quorum.ConfigLines;
import io.quorate.zab.quorum.MalformedConfigException;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// Ensembles in which observers connect to followers.
class ObserverMastersTest {
    private static final String LINES = """
            server.1=h1:2881:3881
            server.2=h2:2881:3881
            server.3=h3:2881:3881
            server.4=h4:2881:3881:observer
            server.5=h5:2881:3881:observer
            """;

    private TestEnsemble ensemble = new TestEnsemble(3, new Random(7));

    @Test
    void observersConnectToFollowersNotToTheLeader() throws MalformedConfigException {
        for (int seed = 0; seed < 20; seed++) {
            begin(LINES, seed);
            assertThat(masterOf(4)).isNotEqualTo(leader());
            assertThat(masterOf(5)).isNotEqualTo(leader());
            assertThat(ensemble.server(4).running().status().state()).isEqualTo(ServerState.OBSERVING);
            assertThat(ensemble.server(leader()).running().status().learners().observers())
                    .isZero();
            assertThat(ensemble.server(masterOf(4))
                            .running()
                            .status()
                            .learners()
                            .observers())
                    .isPositive();
        }
    }

    @Test
    void writesThroughAnObserverReachAllServers() throws MalformedConfigException {
        begin(LINES, 1);
        TestClient client = connected("c", 4);
        for (int i = 0; i < 20; i++) {
            client.create();
        }
        assertThat(ensemble.runUntil(() -> client.acknowledged.size() == 20, 5)).isTrue();
        assertThat(ensemble.runUntil(this::haveSameState, 5)).isTrue();
    }

    @Test
    void restartedObserverCatchesUp() throws MalformedConfigException {
        for (int recent : new int[] {1, 500}) {
            begin(LINES, recent, recent);
            ensemble.crash(4);
            TestClient client = connected("c", 5);
            for (int i = 0; i < 20; i++) {
                client.create();
            }
            assertThat(ensemble.runUntil(() -> client.acknowledged.size() == 20, 5))
                    .isTrue();
            ensemble.start(4);
            settle();
            client.create();
            assertThat(ensemble.runUntil(() -> client.acknowledged.size() == 21 && haveSameState(), 5))
                    .isTrue();
        }
    }

    @Test
    void observersOfAMasterThatDiesGoToAnother() throws MalformedConfigException {
        for (int seed = 0; seed < 10; seed++) {
            begin(LINES, seed);
            long first = masterOf(4);
            ensemble.crash(first);
            assertThat(ensemble.runUntil(() -> serves(4) && masterOf(4) != first && serves(5), 30))
                    .as("seed %d:\n%s", seed, String.join("\n", ensemble.trace))
                    .isTrue();
            TestClient client = connected("c", 4);
            client.create();
            assertThat(ensemble.runUntil(() -> client.acknowledged.size() == 1, 5))
                    .isTrue();
        }
    }

    @Test
    void observersConnectToTheLeaderIfItIsTheOnlyVoter() throws MalformedConfigException {
        begin("""
                server.1=h1:2881:3881
                server.4=h4:2881:3881:observer
                """, 1);
        assertThat(masterOf(4)).isEqualTo(1);
    }

    @Test
    void readAfterSyncOnAnObserverSeesEarlierWrites() throws MalformedConfigException {
        for (int seed = 0; seed < 20; seed++) {
            begin(LINES, seed);
            TestClient writer = connected("w", leader());
            TestClient reader = connected("r", 4);
            TestClient neighbour = connected("n", masterOf(4));
            neighbour.send(new Request.PathOnly(OpCode.SYNC, "/a"));
            writer.create("/a", 0);
            assertThat(ensemble.runUntil(() -> writer.inFlight() == 0, 5)).isTrue();
            reader.send(new Request.PathOnly(OpCode.SYNC, "/a"));
            int read = reader.send(new Request.Watchable(OpCode.GET_DATA, "/a", false));
            assertThat(ensemble.runUntil(() -> answerTo(reader, read) != null, 5))
                    .isTrue();
            assertThat(answerTo(reader, read)).isEqualTo(ErrorCode.OK);
        }
    }

    @Test
    void sessionsMoveBetweenObserversAndTheirMaster() throws MalformedConfigException {
        begin(LINES, 3);
        TestClient client = connected("c", 4);
        int written = 0;
        for (long next : new long[] {masterOf(4), 4, 5, leader(), 5, masterOf(5), 4}) {
            // A server rejects a client that has seen a newer zxid.
            assertThat(ensemble.runUntil(this::haveSameState, 5)).isTrue();
            client.connect(ensemble.server(next));
            assertThat(ensemble.runUntil(() -> hasHandshakes(client), 5)).isTrue();
            client.create();
            int expected = ++written;
            assertThat(ensemble.runUntil(() -> client.acknowledged.size() == expected, 5))
                    .as("a write through server %d", next)
                    .isTrue();
        }
        assertThat(client.expired).isZero();
    }

    @Test
    void writeThroughThePreviousObserverIsDropped() throws MalformedConfigException {
        begin("""
                server.1=h1:2881:3881
                server.2=h2:2881:3881
                server.4=h4:2881:3881:observer
                server.5=h5:2881:3881:observer
                """, 1);
        // There is only one follower, so both observers connect to it.
        assertThat(masterOf(4)).isEqualTo(masterOf(5));
        TestClient client = connected("c", 4);
        TestClient shadow = new TestClient("shadow");
        shadow.takeOver(client);
        assertThat(ensemble.runUntil(this::haveSameState, 5)).isTrue();
        client.connect(ensemble.server(5));
        assertThat(ensemble.runUntil(() -> hasHandshakes(client), 5)).isTrue();
        shadow.create("/late", 0);
        client.create();
        assertThat(ensemble.runUntil(() -> client.acknowledged.size() == 1 && haveSameState(), 5))
                .isTrue();
        assertThat(ensemble.server(4).running().tree().find("/late")).isNull();
    }

    /// A client tries in vain to resume the first observer's local session on another observer. Meanwhile the
    /// master holds back the session's writes, but not its syncs.
    @Test
    void syncThatOvertakesAHeldWriteIsAnswered() throws MalformedConfigException {
        for (int seed = 0; seed < 50; seed++) {
            begin("""
                    server.1=h1:2881:3881
                    server.2=h2:2881:3881
                    server.4=h4:2881:3881:observer
                    server.5=h5:2881:3881:observer
                    """, seed, 500, NewSessions.LOCAL);
            TestClient client = connected("c", 4);
            TestClient elsewhere = new TestClient("elsewhere");
            elsewhere.takeOver(client);
            elsewhere.connect(ensemble.server(5));
            for (int steps = seed % 5; steps > 0; steps--) {
                ensemble.step();
            }
            client.create();
            int sync = client.send(new Request.PathOnly(OpCode.SYNC, "/"));
            assertThat(ensemble.runUntil(() -> client.inFlight() == 0 && answerTo(client, sync) != null, 5))
                    .as("seed %d:\n%s", seed, String.join("\n", ensemble.trace))
                    .isTrue();
        }
    }

    @Test
    void pingsAtAnObserverKeepTheSessionAlive() throws MalformedConfigException {
        begin(LINES, 5);
        TestClient client = connected("c", 4);
        for (int i = 0; i < 30; i++) {
            client.ping();
            ensemble.run(200);
        }
        client.create();
        assertThat(ensemble.runUntil(() -> client.acknowledged.size() == 1, 5)).isTrue();
        assertThat(client.expired).isZero();
    }

    private static List<ServerMessage> handshakes(TestClient client) {
        return client.received.stream()
                .filter(ServerMessage.Handshake.class::isInstance)
                .toList();
    }

    /// Whether each of the client's connect requests has been answered.
    private static boolean hasHandshakes(TestClient client) {
        return handshakes(client).size() == client.connects;
    }

    private static @Nullable ErrorCode answerTo(TestClient client, int xid) {
        return client.received.stream()
                .filter(message -> message instanceof ServerMessage.Reply reply && reply.xid() == xid)
                .map(message -> ((ServerMessage.Reply) message).error())
                .findFirst()
                .orElse(null);
    }

    private void begin(String lines, int seed) throws MalformedConfigException {
        begin(lines, seed, 500);
    }

    private void begin(String lines, int seed, int recentTxns) throws MalformedConfigException {
        begin(lines, seed, recentTxns, NewSessions.GLOBAL);
    }

    private void begin(String lines, int seed, int recentTxns, NewSessions kind) throws MalformedConfigException {
        ensemble = new TestEnsemble(ConfigLines.parse(lines), new Random(seed));
        ensemble.recentTxns = recentTxns;
        ensemble.service = new ServiceSettings(true, false, 0, kind, false);
        ensemble.membership = new MembershipSettings(false, false, new ObserverSettings(200, true, 0));
        ensemble.startAll();
        settle();
    }

    private void settle() {
        assertThat(ensemble.runUntil(ensemble::allServe, 60))
                .as("all serve:\n%s", String.join("\n", ensemble.trace))
                .isTrue();
    }

    private boolean serves(long server) {
        return ensemble.server(server).running().status().serving();
    }

    private boolean haveSameState() {
        return ensemble.servers.values().stream()
                        .map(server -> server.running().tree().zxid() + " "
                                + server.running().tree().digest())
                        .distinct()
                        .count()
                == 1;
    }

    private long leader() {
        return Objects.requireNonNull(ensemble.leader()).id.value();
    }

    private long masterOf(long observer) {
        ServerId master = ensemble.server(observer).running().status().master();
        return Objects.requireNonNull(master).value();
    }

    private TestClient connected(String name, long to) {
        TestClient client = new TestClient(name);
        ensemble.onSendToClient = ensemble.onSendToClient.andThen(say -> {
            if (client.usesConnection(say.connection())) {
                client.onMessage(say.message());
            }
        });
        client.connect(ensemble.server(to));
        assertThat(ensemble.runUntil(client::isConnected, 5)).isTrue();
        return client;
    }
}
