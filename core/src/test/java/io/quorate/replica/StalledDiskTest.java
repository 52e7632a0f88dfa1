package io.quorate.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.ErrorCode;
import io.quorate.model.ServerId;
import io.quorate.model.ZnodePath;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Requests;
import io.quorate.protocol.peer.ElectionNotification;
import io.quorate.protocol.peer.ServerState;
import io.quorate.protocol.peer.Vote;
import io.quorate.zab.quorum.TestConfigs;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A disk stalls while a write is pending.
final class StalledDiskTest {
    private static final int SYNC_LIMIT_MILLIS = 5 * TestEnsemble.TICK_MILLIS;

    /// The time that the write needs to reach the server.
    private static final int SLACK_MILLIS = 20;

    private TestEnsemble ensemble = new TestEnsemble(3, 1);
    private TestClient client = ensemble.client("c");

    /// As in ZooKeeper. Server 3 leads, and 4 observes.
    @ParameterizedTest
    @CsvSource({"3, 60000", "4, 60000", "1, 9000"})
    void clientsNoticeNothingWhileTheOthersCommit(long server, int stallMillis) {
        LockstepEnsemble lockstep = new LockstepEnsemble(TestConfigs.withObservers(3, 1));
        lockstep.begin();
        TestClient writer = lockstep.open(server, 4000);
        lockstep.stuckDisks.add(server);

        for (int writes = 1; writes <= stallMillis / 1000; writes++) {
            writer.create();
            lockstep.settle();
            assertThat(writer.acknowledged).hasSize(writes);
            lockstep.pass(1000);
        }

        assertThat(writer.isConnected()).isTrue();
        assertThat(lockstep.leaders).hasSize(1);
        assertThat(lockstep.server(server).running().isDiskStalled()).isEqualTo(stallMillis > 10_000);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 3})
    void aProbeFailsUntilTheDiskHasWritten(long server) {
        LockstepEnsemble lockstep = new LockstepEnsemble(3);
        lockstep.begin();
        lockstep.stuckDisks.add(server);
        TestClient prober = lockstep.open(server);
        Request probe = Requests.sync(ZnodePath.DISK_PROBE);

        assertThat(lockstep.call(prober, probe).error()).isEqualTo(ErrorCode.NO_NODE);
        lockstep.pass(3000);
        assertThat(lockstep.call(prober, probe).error()).isEqualTo(ErrorCode.NO_NODE);
        lockstep.stuckDisks.clear();
        lockstep.settle();
        assertThat(lockstep.call(prober, probe).error()).isEqualTo(ErrorCode.OK);
    }

    /// The txns that the leader's files lack come from its cache, however small that is.
    @Test
    void aFollowerCatchesUpWithALeaderWhoseDiskHangs() {
        LockstepEnsemble lockstep = new LockstepEnsemble(5);
        lockstep.recentTxns = 2;
        lockstep.peers = PeerLimits.DEFAULT.with(new SyncLimits(false, 10, 100, 1, 1000));
        TestClient writer = lockstep.beginWithClientAt(5);
        lockstep.kill(1);
        writer.createMany(10);
        lockstep.settle();
        lockstep.stuckDisks.add(5L);
        writer.createMany(10);
        lockstep.settle();

        lockstep.startUntilServing(1);

        assertThat(lockstep.lastSynchronization(1)).isEqualTo("diff and 20 txns");
        assertThat(lockstep.tree(1).digest()).isEqualTo(lockstep.tree(5).digest());
    }

    /// The cache shrinks to its limit when the disk has written, here without a further write.
    @ParameterizedTest
    @ValueSource(ints = {1900, 100_000})
    void aFollowerCatchesUpWithALeaderWhoseDiskHasHung(int valueBytes) {
        LockstepEnsemble lockstep = new LockstepEnsemble(5);
        lockstep.recentTxns = 2;
        lockstep.maxBacklogBytes = Integer.MAX_VALUE;
        lockstep.peers = PeerLimits.DEFAULT.with(new SyncLimits(false, 10, 100, 1, 1000));
        TestClient writer = lockstep.beginWithClientAt(5);
        lockstep.kill(1);
        lockstep.stuckDisks.add(5L);
        for (int i = 0; i < 100; i++) {
            lockstep.call(writer, new Request.SetData("/", new byte[valueBytes], -1));
        }
        lockstep.stuckDisks.clear();
        lockstep.settle();

        lockstep.startUntilServing(1);

        assertThat(lockstep.lastSynchronization(1)).isEqualTo("diff and 100 txns");
        assertThat(lockstep.tree(1).digest()).isEqualTo(lockstep.tree(5).digest());
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 3})
    void aLeaderWithAStalledDiskOutlastsAPause(long paused) {
        LockstepEnsemble lockstep = new LockstepEnsemble(3);
        lockstep.failover = FailoverSettings.DEFAULT;
        TestClient writer = lockstep.beginWithClientAt(2);
        lockstep.stuckDisks.add(3L);
        writer.create();
        lockstep.pass(12_000);

        lockstep.server(paused).freeze();
        lockstep.pass(4_000);
        lockstep.server(paused).thaw();
        lockstep.pass(1_000);

        assertThat(lockstep.leads(3)).isTrue();
        assertThat(lockstep.leaders).hasSize(1);
    }

    /// The follower that it cannot reach may form a quorum with the other one.
    @Test
    void aLeaderThatNeedsItsDiskForAQuorumGivesUp() {
        LockstepEnsemble lockstep = new LockstepEnsemble(3);
        TestClient writer = lockstep.beginWithClientAt(1);
        lockstep.partition(3, 2);
        lockstep.stuckDisks.add(3L);
        writer.create();

        lockstep.passUntil(() -> lockstep.leads(1) || lockstep.leads(2));

        assertThat(lockstep.explanations(3)).contains("its disk does not complete writes");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
    void aLeaderFarBehindGivesUpAndStaysOutOfElectionsUntilItsDiskIsBack(int seed) {
        ensemble = new TestEnsemble(3, seed);
        ensemble.maxBacklogBytes = 0;
        startWithClientAt(1);
        long leader = ensemble.leaderId();

        stallAndWrite(leader);
        assertThat(ensemble.status(leader).serving()).isFalse();
        assertThat(ensemble.status(leader).leader()).isNull();
        ensemble.trace.clear();
        ensemble.run(5_000);
        assertThat(ensemble.leaderId()).isNotEqualTo(leader);
        assertThat(ensemble.status(leader).state()).isEqualTo(ServerState.LOOKING);
        assertThat(ensemble.trace).noneMatch(line -> line.contains("follows " + leader));

        resume();
    }

    /// The former leader's last state was LEADING. Together with a follower that has not noticed the failure yet,
    /// that would look like a quorum.
    @Test
    void aFormerLeaderDoesNotClaimToLead() {
        ensemble.maxBacklogBytes = 0;
        startWithClientAt(1);
        long leader = ensemble.leaderId();
        stallAndWrite(leader);

        Effects effects = new Effects();
        ensemble.server(leader).running().step(new Event.NotificationReceived(new ServerId(1), looking(1)), effects);

        assertThat(effects.drain()).noneMatch(Effect.SendNotification.class::isInstance);
    }

    @ParameterizedTest
    @CsvSource({"2, 1000000", "4, 0"})
    void aFollowerStopsServingAndSoDoesAnObserverFarBehind(long learner, long maxBacklogBytes) {
        ensemble = new TestEnsemble(TestConfigs.withObservers(3, 1), 1);
        ensemble.maxBacklogBytes = maxBacklogBytes;
        startWithClientAt(1);
        long epoch = ensemble.status(1).epoch();

        stallAndWrite(learner);
        assertThat(ensemble.status(learner).serving()).isFalse();

        resume();
        assertThat(ensemble.status(1).epoch()).isEqualTo(epoch);
    }

    @Test
    void aStandaloneServerReportsTheStallAndGoesOnAnsweringReads() {
        ensemble = new TestEnsemble(1, 1);
        startWithClientAt(1);
        TestClient reader = ensemble.connectedClient("reader", 1);

        stallAndWrite(1);
        ensemble.run(10_000);

        assertThat(ensemble.server(1).running().isDiskStalled()).isTrue();
        int xid = reader.exists("/");
        ensemble.run(SLACK_MILLIS);
        assertThat(reader.replyTo(xid)).isPresent();
        resume();
        assertThat(reader.connects).isEqualTo(1);
    }

    /// Back-pressure would soon keep the pings from it, and it would expire the sessions.
    @Test
    void aStandaloneServerWithABacklogStopsServingAndKeepsItsSessions() {
        ensemble = new TestEnsemble(1, 1);
        ensemble.maxBacklogBytes = 100_000;
        startWithClientAt(1);

        ensemble.stuckDisks.add(1L);
        client.createMany(1000);
        stallAndWrite(1);
        assertThat(ensemble.status(1).serving()).isFalse();
        ensemble.run(10_000);

        resume();
        assertThat(ensemble.tree(1).sessions().get(client.session)).isNotNull();
    }

    /// The leader falls further and further behind its followers, but each flush completes within `syncLimit`.
    @Test
    void aSlowDiskCausesNoElection() {
        startWithClientAt(1);
        TestEnsemble.Server leader = ensemble.server(ensemble.leaderId());
        long epoch = ensemble.status(1).epoch();
        ensemble.stuckDisks.add(leader.id.value());

        for (int i = 0; i < 20; i++) {
            client.create();
            client.create();
            ensemble.run(SYNC_LIMIT_MILLIS - TestEnsemble.TICK_MILLIS);
            leader.post(Objects.requireNonNull(leader.disk.executeNext(1)));
        }

        assertThat(client.acknowledged).hasSize(40);
        assertThat(ensemble.allServe()).isTrue();
        assertThat(ensemble.status(1).epoch()).isEqualTo(epoch);
    }

    /// The leader answers no client during a restore, so its followers must not wait for it without end.
    @Test
    void aLeaderWhoseDiskHangsInARestoreIsReplaced() {
        startWithClientAt(1);
        long leader = ensemble.leaderId();

        restoreOnStuckDisk(leader);
        ensemble.run(SYNC_LIMIT_MILLIS + SLACK_MILLIS);

        assertThat(ensemble.server(leader).running().isDiskStalled()).isTrue();
        ensemble.await(() -> ensemble.serves(1) && ensemble.leaderId() != leader, 10);
        ensemble.stuckDisks.clear();
        ensemble.awaitAllServing();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aSlowInstallationIsNotAStallWhileItMakesProgress(int servers) {
        ensemble = new TestEnsemble(servers, 1);
        startWithClientAt(1);
        TestEnsemble.Server leader = ensemble.server(ensemble.leaderId());

        restoreOnStuckDisk(leader.id.value());
        for (int i = 0; i < 20; i++) {
            ensemble.run(SYNC_LIMIT_MILLIS - TestEnsemble.TICK_MILLIS);
            assertThat(leader.running().isDiskStalled()).isFalse();
            assertThat(leader.running().status().state()).isEqualTo(ServerState.LEADING);
            leader.post(new Event.LogFlushed(leader.disk.last()));
        }

        ensemble.run(SYNC_LIMIT_MILLIS + SLACK_MILLIS);
        assertThat(leader.running().isDiskStalled()).isTrue();
    }

    private void restoreOnStuckDisk(long server) {
        ensemble.stuckDisks.add(server);
        ensemble.server(server).post(new Event.RestoreRequested(ensemble.tree(server)));
    }

    /// After a pause, the tick arrives before the disk's completion.
    @Test
    void aPauseOfTheProcessIsNotAStall() {
        ensemble = new TestEnsemble(1, 1);
        startWithClientAt(1);

        client.create();
        ensemble.sleep(10 * SYNC_LIMIT_MILLIS);
        ensemble.run(SLACK_MILLIS);

        assertThat(client.acknowledged).hasSize(1);
    }

    private void startWithClientAt(long server) {
        ensemble.startServing();
        client = ensemble.connectedClient("c", server);
        ensemble.run(SLACK_MILLIS);
    }

    private void stallAndWrite(long server) {
        ensemble.stuckDisks.add(server);
        client.create("/written", 0);
        ensemble.run(SYNC_LIMIT_MILLIS + SLACK_MILLIS);
    }

    private void resume() {
        ensemble.stuckDisks.clear();
        ensemble.run(SLACK_MILLIS);
        ensemble.awaitAllServing();
        assertThat(ensemble.servers.values())
                .allMatch(server -> server.running().tree().find("/written") != null);
    }

    private static ElectionNotification looking(long server) {
        return new ElectionNotification(ServerState.LOOKING, new Vote(new ServerId(server), Zxid.ZERO, 9, 1), 2, "");
    }
}
