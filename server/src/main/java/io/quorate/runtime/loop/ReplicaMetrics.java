package io.quorate.runtime.loop;

import io.quorate.metrics.Measurements;
import io.quorate.metrics.Metric;
import io.quorate.metrics.TxnTimes.Stage;
import io.quorate.model.EventType;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.WatchEvents;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.peer.ServerState;
import io.quorate.protocol.txn.Txn;
import io.quorate.replica.Status;
import io.quorate.tree.Tree;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Derives metrics from the replica's status and effects. Only the replica thread uses it.
///
/// To save clock readings, it times only one txn at a time. Concurrent txns have similar latencies.
public final class ReplicaMetrics {
    private final Measurements measurements;
    private final LongSupplier nanoClock;

    private @Nullable Status last;
    private long lookingSinceNanos;
    private long followingSinceNanos;

    /// The last epoch in which this server handed over.
    private long handOverEpoch = -1;

    private long ttlsCreated;
    private long ttlsDeleted;

    /// The txn that is being timed; null if there is none.
    private @Nullable Zxid timed;

    private long timedSinceNanos;

    /// The zxid of the last txn that was passed to the log, and the number of such txns in this batch.
    private long lastLogged;

    private int loggedTxns;

    public ReplicaMetrics(Measurements measurements, LongSupplier nanoClock) {
        this.measurements = measurements;
        this.nanoClock = nanoClock;
        lookingSinceNanos = nanoClock.getAsLong();
    }

    // ---- status

    /// Called after each batch.
    void onStatus(Status now) {
        Status before = last;
        last = now;
        if (before == null || before.state() != now.state() || before.isActive() != now.isActive()) {
            onStateChange(before, now);
        }
        if (before != null && before.isActive() && !before.zxid().equals(now.zxid())) {
            committed(before.zxid(), now);
        }
    }

    private void onStateChange(@Nullable Status before, Status now) {
        long nanos = nanoClock.getAsLong();
        ServerState state = now.state();
        timed = null;
        if (before != null
                && (before.isActive() || (before.state() == ServerState.LEADING && state != before.state()))) {
            // After a handover, the next role begins without an election.
            lookingSinceNanos = nanos;
            followingSinceNanos = nanos;
        }
        if (before != null && before.holding() && now.isActive()) {
            // Held writes are answered from the txns of the synchronization.
            measurements.txnTimes().reached(Stage.COMMITTED, now.zxid().value());
        }
        if (before == null || before.state() != state) {
            if (state == ServerState.LOOKING) {
                lookingSinceNanos = nanos;
                measurements.count(Metric.LOOKING_COUNT);
            } else if (before != null && before.state() == ServerState.LOOKING) {
                measurements.recordDuration(Metric.ELECTION_TIME, nanos - lookingSinceNanos);
                followingSinceNanos = nanos;
            }
        }
        if (now.isActive() && !now.standalone()) {
            measurements.recordDuration(Metric.UNAVAILABLE_TIME, nanos - lookingSinceNanos);
            switch (state) {
                case LEADING -> measurements.recordDuration(Metric.LEADER_UNAVAILABLE_TIME, nanos - lookingSinceNanos);
                case FOLLOWING -> measurements.recordDuration(Metric.FOLLOWER_SYNC_TIME, nanos - followingSinceNanos);
                case OBSERVING -> measurements.recordDuration(Metric.OBSERVER_SYNC_TIME, nanos - followingSinceNanos);
                case LOOKING -> {}
            }
        }
    }

    private void committed(Zxid before, Status now) {
        Zxid zxid = now.zxid();
        long txns = before.epoch() == zxid.epoch() ? zxid.counter() - before.counter() : zxid.counter();
        boolean leads = now.state() == ServerState.LEADING;
        measurements.count(leads ? Metric.COMMIT_COUNT : Metric.LEARNER_COMMIT_RECEIVED_COUNT, txns);
        measurements.txnTimes().reached(Stage.COMMITTED, zxid.value());
        if (timed != null && timed.isAtMost(zxid)) {
            long nanos = nanoClock.getAsLong() - timedSinceNanos;
            timed = null;
            measurements.recordDuration(Metric.PROPOSAL_LATENCY, nanos);
            measurements.recordDuration(Metric.QUORUM_ACK_LATENCY, nanos);
        }
    }

    /// Called after each batch.
    void onTree(Tree tree) {
        if (tree.ttlsCreated() != ttlsCreated) {
            measurements.count(Metric.TTL_NODE_CREATED_COUNT, increase(ttlsCreated, tree.ttlsCreated()));
            ttlsCreated = tree.ttlsCreated();
        }
        if (tree.ttlsDeleted() != ttlsDeleted) {
            measurements.count(Metric.TTL_NODE_DELETED_COUNT, increase(ttlsDeleted, tree.ttlsDeleted()));
            ttlsDeleted = tree.ttlsDeleted();
        }
    }

    /// The counters restart at 0 when the tree is loaded from a snapshot.
    private static long increase(long before, long now) {
        return now < before ? now : now - before;
    }

    // ---- effects

    /// Records that a txn was passed to the log and, on a leader, proposed to the followers.
    void proposed(Zxid zxid) {
        lastLogged = zxid.value();
        loggedTxns++;
        if (!leads()) {
            timed = null;
        } else if (timed == null) {
            timed = zxid;
            timedSinceNanos = nanoClock.getAsLong();
        }
    }

    private boolean leads() {
        return last != null && last.state() == ServerState.LEADING;
    }

    /// Records the size of a write as ZooKeeper does: the path plus the new data.
    void written(Txn txn) {
        switch (txn) {
            case Txn.SetData change -> written(change.path(), change.data());
            case Txn.Create create -> written(create.path(), create.data());
            case Txn.Delete deletion -> written(deletion.path(), null);
            case Txn.Multi multi -> writtenUnlessFailed(multi.txns());
            case Txn.CloseSession(var ephemerals) -> {
                if (ephemerals != null) {
                    ephemerals.forEach(path -> written(path, null));
                }
            }
            case Txn.SetAcl ignored -> {}
            case Txn.Check ignored -> {}
            case Txn.CreateSession ignored -> {}
            case Txn.Failed ignored -> {}
        }
    }

    private void writtenUnlessFailed(List<Txn> txns) {
        for (Txn txn : txns) {
            if (txn instanceof Txn.Failed) {
                return;
            }
        }
        txns.forEach(this::written);
    }

    private void written(String path, byte @Nullable [] data) {
        measurements.writes().add(path, path.length() + (data == null ? 0 : data.length));
    }

    void sent(PeerMessage message) {
        if (message instanceof PeerMessage.Snap) {
            measurements.count(Metric.SNAP_COUNT);
        } else if (message instanceof PeerMessage.Diff) {
            measurements.count(Metric.DIFF_COUNT);
        } else if (message instanceof PeerMessage.HandOver && last != null && last.epoch() != handOverEpoch) {
            // Every learner gets the message.
            handOverEpoch = last.epoch();
            measurements.count(Metric.HANDOVER_COUNT);
        }
    }

    void fired(WatchEvents events) {
        for (int i = 0; i < events.size(); i++) {
            measurements.add(watchers(events.get(i).type()), events.receivers(i));
        }
    }

    /// Called after the last effect of a batch.
    void endBatch() {
        if (loggedTxns > 0) {
            measurements.count(leads() ? Metric.PROPOSAL_COUNT : Metric.LEARNER_PROPOSAL_RECEIVED_COUNT, loggedTxns);
            measurements.txnTimes().reached(Stage.LOGGED, lastLogged);
            loggedTxns = 0;
        }
    }

    private static Metric watchers(EventType type) {
        return switch (type) {
            case CREATED -> Metric.NODE_CREATED_WATCH_COUNT;
            case DELETED -> Metric.NODE_DELETED_WATCH_COUNT;
            case DATA_CHANGED -> Metric.NODE_CHANGED_WATCH_COUNT;
            case CHILDREN_CHANGED -> Metric.NODE_CHILDREN_WATCH_COUNT;
        };
    }

    // ---- batches

    void recordBatch(int events, long nanos) {
        measurements.add(Metric.PREP_PROCESSOR_QUEUE_SIZE, events);
        measurements.recordDuration(Metric.PREP_PROCESS_TIME, nanos);
    }
}
