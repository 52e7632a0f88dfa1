package io.quorate.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.ErrorCode;
import io.quorate.model.OpCode;
import io.quorate.model.ServerId;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.ServerMessage;
import io.quorate.protocol.peer.ServerState;
import io.quorate.zab.quorum.ConfigLines;
import io.quorate.zab.quorum.EnsembleConfig;
import io.quorate.zab.quorum.MalformedConfigException;
import java.util.Random;
import org.junit.jupiter.api.Test;

/// Ensembles with observers, groups and weights.
class ObserversTest {
    private TestEnsemble ensemble = new TestEnsemble(3, new Random(7));

    @Test
    void observersServeClientsAndDoNotVote() throws MalformedConfigException {
        begin("""
                server.1=h1:2881:3881
                server.2=h2:2881:3881
                server.3=h3:2881:3881
                server.4=h4:2881:3881:observer
                server.5=h5:2881:3881:observer
                """);
        settle();
        assertThat(leader()).isEqualTo(3);
        assertThat(ensemble.server(5).running().status().state()).isEqualTo(ServerState.OBSERVING);
        TestClient client = connected("c", 5);
        client.create();
        assertThat(ensemble.runUntil(() -> client.acknowledged.size() == 1, 5)).isTrue();
        ensemble.run(300);
        assertThat(ensemble.servers.values().stream()
                        .map(server -> server.disk.recover().tree().digest())
                        .distinct())
                .hasSize(1);
    }

    @Test
    void observersAreNoPartOfAQuorum() throws MalformedConfigException {
        begin("""
                server.1=h1:2881:3881
                server.2=h2:2881:3881
                server.3=h3:2881:3881
                server.4=h4:2881:3881:observer
                server.5=h5:2881:3881:observer
                """);
        settle();
        ensemble.crash(1);
        ensemble.crash(2);
        assertThat(ensemble.runUntil(() -> ensemble.leader() == null, 20)).isTrue();
        ensemble.run(5_000);
        assertThat(ensemble.leader()).isNull();
        ensemble.start(1);
        settleWithout(2);
        assertThat(ensemble.server(4).running().status().state()).isEqualTo(ServerState.OBSERVING);
    }

    @Test
    void restartedObserverCatchesUp() throws MalformedConfigException {
        for (int recent : new int[] {1, 500}) {
            begin("""
                    server.1=h1:2881:3881
                    server.2=h2:2881:3881
                    server.3=h3:2881:3881
                    server.4=h4:2881:3881:observer
                    """);
            ensemble.recentTxns = recent;
            settle();
            ensemble.crash(4);
            TestClient client = connected("c", 1);
            for (int i = 0; i < 20; i++) {
                client.create();
            }
            assertThat(ensemble.runUntil(() -> client.acknowledged.size() == 20, 5))
                    .isTrue();
            ensemble.start(4);
            settle();
            client.create();
            assertThat(ensemble.runUntil(
                            () -> ensemble.server(4)
                                    .disk
                                    .recover()
                                    .tree()
                                    .digest()
                                    .equals(ensemble.server(3)
                                            .disk
                                            .recover()
                                            .tree()
                                            .digest()),
                            5))
                    .isTrue();
        }
    }

    /// For example, a former voter that crashed while it started an epoch. It could not follow a leader of a
    /// lower epoch.
    @Test
    void leaderStepsDownForAnObserverWithAHigherAcceptedEpoch() throws MalformedConfigException {
        begin("""
                server.1=h1:2881:3881
                server.2=h2:2881:3881
                server.3=h3:2881:3881
                server.4=h4:2881:3881:observer
                """);
        settle();
        ensemble.crash(4);
        ensemble.server(4).disk.submit(new Effect.SaveEpochs(1_000, 0));
        Event _ = ensemble.server(4).disk.executeNext(1);
        ensemble.start(4);
        assertThat(ensemble.runUntil(() -> ensemble.allServe() && ensemble.leaders.containsKey(1_001L), 20))
                .as(String.join("\n", ensemble.trace))
                .isTrue();
    }

    @Test
    void readAfterSyncOnAnObserverSeesEarlierWrites() throws MalformedConfigException {
        begin("""
                server.1=h1:2881:3881
                server.2=h2:2881:3881
                server.3=h3:2881:3881
                server.4=h4:2881:3881:observer
                """);
        settle();
        TestClient writer = connected("w", 1);
        TestClient reader = connected("r", 4);
        writer.create("/a", 0);
        assertThat(ensemble.runUntil(() -> writer.inFlight() == 0, 5)).isTrue();
        reader.send(new Request.PathOnly(OpCode.SYNC, "/a"));
        int read = reader.send(new Request.Watchable(OpCode.GET_DATA, "/a", false));
        ensemble.run(500);
        assertThat(reader.received)
                .anySatisfy(message -> assertThat(message).isInstanceOfSatisfying(ServerMessage.Reply.class, reply -> {
                    assertThat(reply.xid()).isEqualTo(read);
                    assertThat(reply.error()).isEqualTo(ErrorCode.OK);
                }));
    }

    @Test
    void majorityOfGroupsIsAQuorum() throws MalformedConfigException {
        begin("""
                server.1=h1:2881:3881
                server.2=h2:2881:3881
                server.3=h3:2881:3881
                server.4=h4:2881:3881
                server.5=h5:2881:3881
                server.6=h6:2881:3881
                server.7=h7:2881:3881
                server.8=h8:2881:3881
                server.9=h9:2881:3881
                group.1=1:2:3
                group.2=4:5:6
                group.3=7:8:9
                """);
        settle();
        // Two servers in each of two groups form a quorum, although they are only four of nine.
        for (long down : new long[] {3, 6, 7, 8, 9}) {
            ensemble.crash(down);
        }
        assertThat(ensemble.runUntil(() -> leader() == 5, 60)).isTrue();
        TestClient client = connected("c", 5);
        client.create();
        assertThat(ensemble.runUntil(() -> client.acknowledged.size() == 1, 5)).isTrue();
        ensemble.crash(4);
        assertThat(ensemble.runUntil(() -> ensemble.leader() == null, 20)).isTrue();
    }

    @Test
    void serverWithoutWeightNeverLeads() throws MalformedConfigException {
        begin("""
                server.1=h1:2881:3881
                server.2=h2:2881:3881
                server.3=h3:2881:3881
                server.4=h4:2881:3881
                group.1=1:2:3:4
                weight.4=0
                """);
        settle();
        assertThat(leader()).isEqualTo(3);
        ensemble.crash(3);
        assertThat(ensemble.runUntil(() -> leader() == 2, 60)).isTrue();
    }

    private void begin(String lines) throws MalformedConfigException {
        EnsembleConfig config = ConfigLines.parse(lines);
        ensemble = new TestEnsemble(config, new Random(11));
        ensemble.startAll();
    }

    private void settle() {
        assertThat(ensemble.runUntil(ensemble::allServe, 60))
                .as("all serve:\n%s", String.join("\n", ensemble.trace))
                .isTrue();
    }

    private void settleWithout(long down) {
        assertThat(ensemble.runUntil(
                        () -> ensemble.servers.values().stream()
                                .allMatch(server -> server.id.equals(new ServerId(down))
                                        || (server.replica != null
                                                && server.replica.status().serving())),
                        60))
                .as("all but %d serve:\n%s", down, String.join("\n", ensemble.trace))
                .isTrue();
    }

    private long leader() {
        TestEnsemble.Server leader = ensemble.leader();
        return leader == null ? -1 : leader.id.value();
    }

    private TestClient connected(String name, long to) {
        TestClient client = ensemble.client(name);
        client.connect(ensemble.server(to));
        assertThat(ensemble.runUntil(client::isConnected, 5)).isTrue();
        return client;
    }
}
