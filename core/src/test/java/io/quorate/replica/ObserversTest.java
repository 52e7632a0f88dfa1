package io.quorate.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.ErrorCode;
import io.quorate.protocol.client.Requests;
import io.quorate.protocol.peer.ServerState;
import io.quorate.protocol.txn.TxnDigest;
import io.quorate.zab.quorum.ConfigLines;
import io.quorate.zab.quorum.EnsembleConfig;
import io.quorate.zab.quorum.MalformedConfigException;
import io.quorate.zab.quorum.TestConfigs;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/// Ensembles with observers, groups and weights.
class ObserversTest {
    private TestEnsemble ensemble = new TestEnsemble(3, 7);

    @Test
    void observersServeClientsAndDoNotVote() {
        begin(TestConfigs.withObservers(3, 2));
        assertThat(ensemble.leaderId()).isEqualTo(3);
        assertThat(ensemble.status(5).state()).isEqualTo(ServerState.OBSERVING);
        TestClient client = ensemble.connectedClient("c", 5);
        ensemble.createMany(client, 1);
        ensemble.run(300);
        assertThat(TestEnsemble.agree(ensemble.servers.keySet(), this::digestOnDisk))
                .isTrue();
    }

    @Test
    void observersAreNoPartOfAQuorum() {
        begin(TestConfigs.withObservers(3, 2));
        ensemble.crash(1, 2);
        ensemble.await(() -> ensemble.leader() == null, 20);
        ensemble.run(5_000);
        assertThat(ensemble.leader()).isNull();
        ensemble.start(1);
        ensemble.await(() -> LongStream.of(1, 3, 4, 5).allMatch(ensemble::serves), 60);
        assertThat(ensemble.status(4).state()).isEqualTo(ServerState.OBSERVING);
    }

    @Test
    void restartedObserverCatchesUp() {
        for (int recent : new int[] {1, 500}) {
            ensemble = new TestEnsemble(TestConfigs.withObservers(3, 1), 11);
            ensemble.recentTxns = recent;
            ensemble.startServing();
            ensemble.crash(4);
            TestClient client = ensemble.connectedClient("c", 1);
            ensemble.createMany(client, 20);
            ensemble.start(4);
            ensemble.await(ensemble::allServe, 60);
            client.create();
            ensemble.await(() -> digestOnDisk(4).equals(digestOnDisk(3)), 5);
        }
    }

    /// For example, a former voter that crashed while it started an epoch. It could not follow a leader of a
    /// lower epoch.
    @Test
    void leaderStepsDownForAnObserverWithAHigherAcceptedEpoch() {
        begin(TestConfigs.withObservers(3, 1));
        ensemble.crash(4);
        ensemble.server(4).disk.submit(new Effect.SaveEpochs(1_000, 0));
        Event _ = ensemble.server(4).disk.executeNext(1);
        ensemble.start(4);
        ensemble.await(() -> ensemble.allServe() && ensemble.leaders.containsKey(1_001L), 20);
    }

    @Test
    void readAfterSyncOnAnObserverSeesEarlierWrites() {
        begin(TestConfigs.withObservers(3, 1));
        TestClient writer = ensemble.connectedClient("w", 1);
        TestClient reader = ensemble.connectedClient("r", 4);
        ensemble.create(writer, "/a", 0);
        reader.send(Requests.sync("/a"));
        int read = reader.send(Requests.getData("/a", false));
        ensemble.run(500);
        assertThat(reader.replyTo(read).orElseThrow().error()).isEqualTo(ErrorCode.OK);
    }

    @Test
    void majorityOfGroupsIsAQuorum() throws MalformedConfigException {
        begin(ConfigLines.parse(TestConfigs.participants(9).lines() + """
                group.1=1:2:3
                group.2=4:5:6
                group.3=7:8:9
                """));
        // Two servers in each of two groups form a quorum, although they are only four of nine.
        ensemble.crash(3, 6, 7, 8, 9);
        ensemble.await(() -> ensemble.leads(5), 60);
        TestClient client = ensemble.connectedClient("c", 5);
        ensemble.createMany(client, 1);
        ensemble.crash(4);
        ensemble.await(() -> ensemble.leader() == null, 20);
    }

    @Test
    void serverWithoutWeightNeverLeads() throws MalformedConfigException {
        begin(ConfigLines.parse(TestConfigs.participants(4).lines() + """
                group.1=1:2:3:4
                weight.4=0
                """));
        assertThat(ensemble.leaderId()).isEqualTo(3);
        ensemble.crash(3);
        ensemble.await(() -> ensemble.leads(2), 60);
    }

    private TxnDigest digestOnDisk(long id) {
        return ensemble.treeOnDisk(id).digest();
    }

    private void begin(EnsembleConfig config) {
        ensemble = new TestEnsemble(config, 11);
        ensemble.startServing();
    }
}
