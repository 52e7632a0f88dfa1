package io.quorate.runtime.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.admin.FixedServerStats;
import io.quorate.metrics.Distribution;
import io.quorate.metrics.Measurements;
import io.quorate.metrics.MergedPathStats;
import io.quorate.metrics.Metric;
import io.quorate.model.Acl;
import io.quorate.model.ErrorCode;
import io.quorate.model.EventType;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.ServerMessage;
import io.quorate.protocol.client.WatchEvents;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.peer.ServerState;
import io.quorate.protocol.txn.Txn;
import io.quorate.protocol.txn.TxnHeader;
import io.quorate.replica.MemoryUse;
import io.quorate.replica.Rejoining;
import io.quorate.replica.Status;
import io.quorate.tree.PastDigests;
import io.quorate.tree.Tree;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/// Takes a server through election, synchronization and broadcast, with a manual clock.
final class ReplicaMetricsTest {
    private final Measurements measured = new Measurements();
    private long nanos = 1;
    private final ReplicaMetrics replicaMetrics = new ReplicaMetrics(measured, () -> nanos);

    private void become(ServerState state, boolean serving, Zxid zxid) {
        replicaMetrics.onStatus(new Status(
                state,
                "",
                serving,
                false,
                false,
                null,
                null,
                zxid.epoch(),
                zxid,
                new Status.Counts(0, 0, 0, 0, 0, 0, 0, 0, 0),
                new Status.Learners(0, 0, 0, Map.of()),
                0,
                FixedServerStats.LEADER.config(),
                PastDigests.none(Zxid.ZERO),
                false,
                List.of(),
                Rejoining.NONE,
                MemoryUse.UNKNOWN,
                false));
    }

    private void pass(int millis) {
        nanos += TimeUnit.MILLISECONDS.toNanos(millis);
    }

    private long sumMillis(Metric metric) {
        return measured.distributionOf(metric).sum() / 1000;
    }

    @Test
    void measuresTheTimeFromLookingToServing() {
        become(ServerState.LOOKING, false, Zxid.ZERO);
        pass(200);
        become(ServerState.FOLLOWING, false, Zxid.ZERO);
        pass(30);
        become(ServerState.FOLLOWING, true, Zxid.ZERO);
        assertThat(measured.countOf(Metric.LOOKING_COUNT)).isEqualTo(1);
        assertThat(sumMillis(Metric.ELECTION_TIME)).isEqualTo(200);
        assertThat(sumMillis(Metric.FOLLOWER_SYNC_TIME)).isEqualTo(30);
        assertThat(sumMillis(Metric.UNAVAILABLE_TIME)).isEqualTo(230);
        assertThat(measured.distributionOf(Metric.LEADER_UNAVAILABLE_TIME).count())
                .isZero();
    }

    @Test
    void timesOneTxnAtATimeButCountsAll() {
        become(ServerState.LEADING, true, Zxid.startOf(1));
        replicaMetrics.proposed(Zxid.of(1, 1));
        replicaMetrics.endBatch();
        pass(2);
        replicaMetrics.proposed(Zxid.of(1, 2));
        replicaMetrics.endBatch();
        pass(3);
        become(ServerState.LEADING, true, Zxid.of(1, 2));
        replicaMetrics.proposed(Zxid.of(1, 3));
        replicaMetrics.endBatch();
        pass(1);
        become(ServerState.LEADING, true, Zxid.of(1, 3));
        assertThat(measured.countOf(Metric.PROPOSAL_COUNT)).isEqualTo(3);
        assertThat(measured.countOf(Metric.COMMIT_COUNT)).isEqualTo(3);
        assertThat(measured.distributionOf(Metric.PROPOSAL_LATENCY).count()).isEqualTo(2);
        assertThat(sumMillis(Metric.PROPOSAL_LATENCY)).isEqualTo(6);
    }

    @Test
    void aFollowersTxnsAreCountedAsSuch() {
        become(ServerState.FOLLOWING, true, Zxid.startOf(1));
        replicaMetrics.proposed(Zxid.of(1, 1));
        replicaMetrics.endBatch();
        become(ServerState.FOLLOWING, true, Zxid.of(1, 1));
        assertThat(measured.countOf(Metric.LEARNER_PROPOSAL_RECEIVED_COUNT)).isEqualTo(1);
        assertThat(measured.countOf(Metric.LEARNER_COMMIT_RECEIVED_COUNT)).isEqualTo(1);
        assertThat(measured.countOf(Metric.PROPOSAL_COUNT)).isZero();
    }

    @Test
    void itCountsZnodesWithATtlAlsoAfterASnapshotWasLoaded() {
        Txn creation = new Txn.Create(OpCode.CREATE_TTL, "/brief", null, Acl.OPEN, false, 1, 9);
        Txn deletion = new Txn.Delete(OpCode.DELETE_CONTAINER, "/brief");
        for (int loaded = 1; loaded <= 2; loaded++) {
            Tree with = Tree.initial().apply(header(1), creation).tree();
            replicaMetrics.onTree(with);
            replicaMetrics.onTree(with.apply(header(2), deletion).tree());
            assertThat(measured.countOf(Metric.TTL_NODE_CREATED_COUNT)).isEqualTo(loaded);
            assertThat(measured.countOf(Metric.TTL_NODE_DELETED_COUNT)).isEqualTo(loaded);
            replicaMetrics.onTree(Tree.initial());
        }
    }

    private static TxnHeader header(long zxid) {
        return new TxnHeader(new SessionId(5), 1, new Zxid(zxid), 1);
    }

    @Test
    void afterAHandOverTheTimeCountsFromTheEndOfTheFormerRole() {
        become(ServerState.LOOKING, false, Zxid.ZERO);
        become(ServerState.FOLLOWING, true, Zxid.ZERO);
        pass(60_000);
        become(ServerState.FOLLOWING, false, Zxid.ZERO);
        pass(30);
        become(ServerState.FOLLOWING, true, Zxid.ZERO);
        assertThat(sumMillis(Metric.UNAVAILABLE_TIME)).isEqualTo(30);
        assertThat(sumMillis(Metric.FOLLOWER_SYNC_TIME)).isEqualTo(30);
    }

    @Test
    void itCountsTheWatchersOfEachEvent() {
        var created = new ServerMessage.Notification(EventType.CREATED, "/a", Zxid.of(1, 1));
        var deleted = new ServerMessage.Notification(EventType.DELETED, "/a", Zxid.of(1, 2));
        WatchEvents events = new WatchEvents();
        events.add(created);
        events.add(deleted);
        List.of(0, 0, 0, 1).forEach(events::countReceiver);
        replicaMetrics.fired(events);
        assertThat(measured.distributionOf(Metric.NODE_CREATED_WATCH_COUNT).max())
                .isEqualTo(3);
        assertThat(measured.distributionOf(Metric.NODE_DELETED_WATCH_COUNT).max())
                .isEqualTo(1);
    }

    @Test
    void countsTheBytesThatTxnsWrite() {
        replicaMetrics.written(new Txn.SetData(OpCode.SET_DATA, "/app/a", new byte[10], 1));
        replicaMetrics.written(new Txn.CloseSession(List.of("/app/lock", "/other")));
        replicaMetrics.written(
                new Txn.Multi(List.of(new Txn.Delete(OpCode.DELETE, "/app/a"), new Txn.Check("/app", 1))));
        replicaMetrics.written(
                new Txn.Multi(List.of(new Txn.Delete(OpCode.DELETE, "/app/a"), new Txn.Failed(ErrorCode.NO_NODE))));
        Distribution app =
                new MergedPathStats(List.of(measured.writes())).namespaces().getOrDefault("app", Distribution.EMPTY);
        assertThat(app.count()).isEqualTo(3);
        assertThat(app.sum()).isEqualTo(16 + 9 + 6);
    }

    @Test
    void countsDiffAndSnapSyncs() {
        replicaMetrics.sent(new PeerMessage.Snap(Zxid.of(1, 1)));
        replicaMetrics.sent(new PeerMessage.Diff(Zxid.of(1, 1)));
        replicaMetrics.sent(new PeerMessage.Commit(Zxid.of(1, 1)));
        assertThat(measured.countOf(Metric.SNAP_COUNT)).isEqualTo(1);
        assertThat(measured.countOf(Metric.DIFF_COUNT)).isEqualTo(1);
    }
}
