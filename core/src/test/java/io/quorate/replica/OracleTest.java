package io.quorate.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.client.Requests;
import io.quorate.protocol.peer.ServerState;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// Two servers and an oracle that may permit one of them to continue alone.
class OracleTest {
    private TestEnsemble ensemble = new TestEnsemble(2, 5);

    @Test
    void leaderContinuesAloneIfPermitted() {
        permit(false, true);
        ensemble.startServing();
        TestClient client = ensemble.connectedClient("c", 2);
        long epoch = ensemble.server(2).disk.recover().currentEpoch();
        ensemble.crash(1);
        ensemble.createMany(client, 3);
        ensemble.call(client, Requests.sync("/"));
        ensemble.run(800);
        ensemble.createMany(client, 1);
        assertThat(ensemble.server(2).disk.recover().currentEpoch())
                .as("no election")
                .isEqualTo(epoch);
        ensemble.start(1);
        ensemble.awaitAllServing();
        assertThat(ensemble.server(2).disk.recover().currentEpoch()).isEqualTo(epoch);
        ensemble.run(300);
        assertThat(ensemble.treeOnDisk(1).digest())
                .isEqualTo(ensemble.treeOnDisk(2).digest());
    }

    @Test
    void followerLeadsAloneIfPermitted() {
        permit(true, false);
        ensemble.startServing();
        assertThat(ensemble.leaderId()).isEqualTo(2);
        ensemble.crash(2);
        ensemble.await(() -> ensemble.leads(1), 20);
        TestClient client = ensemble.connectedClient("c", 1);
        ensemble.createMany(client, 1);
        ensemble.start(2);
        ensemble.awaitAllServing();
        assertThat(ensemble.leaderId()).as("the restarted server follows").isEqualTo(1);
    }

    @Test
    void restoredServerLeadsAloneIfPermitted() {
        restoreServer1(true);
        ensemble.crash(2);

        ensemble.start(1);

        ensemble.await(() -> ensemble.leads(1), 20);
    }

    @Test
    void restoredServerDoesNotUnseatALoneLeader() {
        restoreServer1(false);
        long epoch = ensemble.server(2).disk.recover().currentEpoch();

        ensemble.start(1);
        ensemble.run(3000);
        assertThat(ensemble.status(1).serving()).isFalse();
        ensemble.server(1).post(new Event.RejoinRequested());
        ensemble.awaitAllServing();

        assertThat(ensemble.server(1).disk.recover().currentEpoch()).isEqualTo(epoch);
    }

    private void restoreServer1(boolean isPermitted) {
        ensemble.guards = new GuardSettings(true, 0);
        permit(isPermitted, !isPermitted);
        ensemble.startServing();
        ensemble.createMany(ensemble.connectedClient("c", 2), 1);
        ensemble.crash(1);
        ensemble.server(1).disk.restore();
    }

    @Test
    void serverWithoutPermissionDoesNotLeadAlone() {
        permit(false, false);
        ensemble.startServing();
        ensemble.crash(1);
        ensemble.await(() -> ensemble.leader() == null, 20);
        ensemble.run(5_000);
        assertThat(ensemble.leader()).isNull();
    }

    @Test
    void permissionEndsIfRevokedOrNotRenewed() {
        for (Map<Long, Boolean> later : List.of(Map.of(1L, false, 2L, false), Map.<Long, Boolean>of())) {
            ensemble = new TestEnsemble(2, 5);
            permit(false, true);
            ensemble.startServing();
            ensemble.crash(1);
            ensemble.run(1_000);
            assertThat(ensemble.leaderId()).isEqualTo(2);
            ensemble.oracle.clear();
            ensemble.oracle.putAll(later);
            ensemble.await(() -> ensemble.leader() == null, 1);
        }
    }

    @Test
    void commitsNeedBothServersWhileBothAreSynchronized() {
        permit(false, true);
        ensemble.startServing();
        TestClient client = ensemble.connectedClient("c", 2);
        ensemble.stuckDisks.add(1L);
        client.create();
        ensemble.run(200);
        assertThat(client.acknowledged).isEmpty();
        ensemble.stuckDisks.clear();
        ensemble.await(() -> client.acknowledged.size() == 1, 5);
    }

    @Test
    void serversThatLeadAloneUseDifferentEpochs() {
        permit(true, true);
        ensemble.startServing();
        ensemble.isolate(1);
        // The oracle wrongly permits both servers.
        ensemble.await(
                () -> ensemble.allServe()
                        && ensemble.leads(1)
                        && ensemble.status(2).state() == ServerState.LEADING,
                20);
        ensemble.restart(1, 2);
        // TestEnsemble fails if two servers lead in the same epoch.
        ensemble.run(5_000);
        permit(false, false);
        ensemble.heal();
        ensemble.await(ensemble::allServe, 60);
    }

    @Test
    void ensembleOfThreeIgnoresTheOracle() {
        ensemble = new TestEnsemble(3, 5);
        permit(true, true, true);
        ensemble.startServing();
        ensemble.crash(1, 2);
        ensemble.run(5_000);
        assertThat(ensemble.leader()).isNull();
    }

    private void permit(boolean... mayLeadAlone) {
        for (int i = 0; i < mayLeadAlone.length; i++) {
            ensemble.oracle.put(i + 1L, mayLeadAlone[i]);
        }
    }
}
