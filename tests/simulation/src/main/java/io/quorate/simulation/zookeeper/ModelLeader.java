package io.quorate.simulation.zookeeper;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.peer.ServerState;
import io.quorate.protocol.peer.SnapshotPart;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.LinkId;
import io.quorate.simulation.world.ZooKeeperBug;
import io.quorate.simulation.zookeeper.ModelLearner.Stage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Predicate;

/// The leader role of the model: runs discovery and synchronization, then delegates to {@link ModelBroadcast}.
final class ModelLeader implements ModelRole {
    private static final int PROTOCOL = 0x10000;

    private enum Phase {
        DISCOVERY,
        PROMISING,
        PROMISED,
        BEGINNING,
        SYNCHRONIZATION,
        BROADCAST
    }

    private final ModelServer server;
    private final ModelHistory history;
    private final Map<LinkId, ModelLearner> learners = new LinkedHashMap<>();
    private final Map<ServerId, Long> acceptedEpochs = new HashMap<>();
    private final TreeSet<ServerId> promised = new TreeSet<>();
    private final TreeSet<ServerId> synced = new TreeSet<>();
    private final ModelBroadcast broadcast;
    private final ModelRequestQueue requests;
    private Phase phase = Phase.DISCOVERY;
    private boolean failed;
    private long epoch;
    private long phaseEndsAtNanos;

    ModelLeader(ModelServer server) {
        this.server = server;
        this.history = server.history();
        this.broadcast = new ModelBroadcast(server, learners.values(), this::drop);
        this.requests = new ModelRequestQueue(server, broadcast::onMessage);
    }

    int learners() {
        return learners.size();
    }

    int activeLearners() {
        return (int) learners.values().stream()
                .filter(learner -> learner.stage == Stage.ACTIVE)
                .count();
    }

    @Override
    public void enter() {
        server.emit(new Effect.StateChanged(ServerState.LEADING, "leading - discovery"));
        server.emit(new Effect.AcceptLearners(true));
        if (server.has(ZooKeeperBug.KEEPS_TRUNCATED_SNAPSHOTS)) {
            server.emit(new Effect.TakeSnapshot(history.tree()));
        }
        acceptedEpochs.put(server.id(), history.acceptedEpoch());
        begin(Phase.DISCOVERY);
    }

    private void begin(Phase next) {
        phase = next;
        phaseEndsAtNanos =
                server.nowNanos() + server.ticksNanos(server.setting().initLimitTicks());
    }

    @Override
    public boolean step(Event event) {
        switch (event) {
            case Event.LearnerConnected(LinkId link) -> learners.put(link, new ModelLearner(link, server.nowNanos()));
            case Event.FromLearner(LinkId link, PeerMessage.FromLearner message) -> {
                ModelLearner learner = learners.get(link);
                if (learner != null) {
                    learner.lastContactNanos = server.nowNanos();
                    onMessage(learner, message);
                }
            }
            case Event.TransferProgress(LinkId link) -> {
                ModelLearner learner = learners.get(link);
                if (learner != null) {
                    onTransferProgress(learner);
                }
            }
            case Event.LinkLost(LinkId link) -> forget(link);
            case Event.EpochsSaved _ -> epochSaved();
            case Event.Tick _ -> {
                if (phase != Phase.BROADCAST) {
                    failed |= server.nowNanos() >= phaseEndsAtNanos;
                } else {
                    requests.onTick();
                    failed |= !broadcast.timePassed();
                }
            }
            default -> {
                // Not for a leader.
            }
        }
        if (phase == Phase.BROADCAST && !failed) {
            broadcast.advance();
            activate();
        }
        return !failed;
    }

    /// Restarts the timeout while a learner is loading. A real ZooKeeper gives up after `initLimit`, so its
    /// ensemble would never recover if loading takes longer.
    private void onTransferProgress(ModelLearner learner) {
        learner.lastContactNanos = server.nowNanos();
        if (phase == Phase.SYNCHRONIZATION && learner.stage == Stage.SYNCHRONIZING) {
            begin(phase);
        }
    }

    private void onMessage(ModelLearner learner, PeerMessage.FromLearner message) {
        switch (message) {
            case PeerMessage.LearnerInfo info -> onLearnerInfo(learner, info);
            case PeerMessage.AckEpoch ack -> promised(learner, ack);
            case PeerMessage.Ack(Zxid zxid) -> acknowledged(learner, zxid);
            case PeerMessage.HandOverRequest _,
                    PeerMessage.Renew _,
                    PeerMessage.FormerExpiries _,
                    PeerMessage.Unrecognized _ -> {
                // Ignored, as in ZooKeeper.
            }
            case PeerMessage.Revalidate _, PeerMessage.Forward _ -> {
                if (phase == Phase.BROADCAST) {
                    if (message instanceof PeerMessage.Revalidate revalidate) {
                        broadcast.touch(revalidate.session());
                    }
                    requests.add(learner, message);
                }
            }
            case PeerMessage.LearnerPing _ -> {
                if (phase == Phase.BROADCAST) {
                    broadcast.onMessage(learner, message);
                }
            }
        }
    }

    // ---- discovery

    private void onLearnerInfo(ModelLearner learner, PeerMessage.LearnerInfo info) {
        learners.values().stream()
                .filter(other -> info.server().equals(other.server))
                .toList()
                .forEach(this::drop);
        learner.server = info.server();
        learner.stage = Stage.INTRODUCED;
        acceptedEpochs.put(info.server(), info.acceptedEpoch());
        if (phase == Phase.DISCOVERY && server.config().isQuorum(acceptedEpochs.keySet())) {
            epoch = acceptedEpochs.values().stream()
                            .mapToLong(Long::longValue)
                            .max()
                            .orElse(0)
                    + 1;
            begin(Phase.PROMISING);
            history.saveEpochs(epoch, history.currentEpoch());
        } else if (phase.compareTo(Phase.PROMISED) >= 0) {
            if (info.acceptedEpoch() > epoch) {
                failed = true;
            } else {
                sendLeaderInfo(learner);
            }
        }
    }

    private void sendLeaderInfo(ModelLearner learner) {
        learner.stage = Stage.INVITED;
        send(learner, new PeerMessage.LeaderInfo(epoch, PROTOCOL));
    }

    private void epochSaved() {
        if (phase == Phase.PROMISING) {
            begin(Phase.PROMISED);
            promised.add(server.id());
            each(learner -> learner.stage == Stage.INTRODUCED).forEach(this::sendLeaderInfo);
        } else if (phase == Phase.BEGINNING) {
            begin(Phase.SYNCHRONIZATION);
            server.emit(new Effect.StateChanged(ServerState.LEADING, "leading - synchronization"));
            synced.add(server.id());
            each(learner -> learner.stage == Stage.PROMISED).forEach(this::synchronize);
        }
    }

    private void promised(ModelLearner learner, PeerMessage.AckEpoch ack) {
        ServerId id = learner.server;
        if (id == null || learner.stage != Stage.INVITED) {
            drop(learner);
            return;
        }
        if (ack.currentEpoch().isPresent()) {
            long current = ack.currentEpoch().getAsLong();
            long own = history.currentEpoch();
            boolean ahead = phase == Phase.PROMISED
                    && (current > own || (current == own && ack.lastZxid().isAfter(history.last())));
            if (ahead) {
                drop(learner);
                return;
            }
            promised.add(id);
        }
        learner.last = ack.lastZxid();
        learner.stage = Stage.PROMISED;
        if (phase == Phase.PROMISED && server.config().isQuorum(promised)) {
            begin(Phase.BEGINNING);
            history.saveEpochs(history.acceptedEpoch(), epoch);
        } else if (phase.compareTo(Phase.SYNCHRONIZATION) >= 0) {
            synchronize(learner);
        }
    }

    // ---- synchronization

    private void synchronize(ModelLearner learner) {
        ModelSync sync = ModelSync.choose(learner.last, history, server.disk());
        learner.base = sync.begin() instanceof PeerMessage.Diff(Zxid upTo)
                ? upTo
                : history.tree().zxid();
        send(learner, sync.begin());
        if (sync.begin() instanceof PeerMessage.Snap) {
            server.emit(new Effect.SendSnapshot(learner.link, history.tree(), SnapshotPart.NONE));
        }
        for (LoggedTxn txn : sync.txns()) {
            send(learner, new PeerMessage.Proposal(txn));
            send(learner, new PeerMessage.Commit(txn.zxid()));
        }
        learner.stage = Stage.SYNCHRONIZING;
        history.pending().stream()
                .filter(txn -> txn.zxid().isAfter(learner.base))
                .forEach(txn -> send(learner, new PeerMessage.Proposal(txn)));
        send(
                learner,
                new PeerMessage.NewLeader(Zxid.startOf(epoch), server.config().text()));
    }

    private void acknowledged(ModelLearner learner, Zxid zxid) {
        ServerId id = learner.server;
        if (!zxid.isEpochStart()) {
            learner.acknowledged = zxid;
        } else if (learner.stage == Stage.SYNCHRONIZING && id != null) {
            learner.stage = Stage.SYNCHRONIZED;
            learner.acknowledged = learner.base;
            synced.add(id);
            if (phase == Phase.SYNCHRONIZATION && server.config().isQuorum(synced)) {
                establish();
            }
        }
    }

    private void establish() {
        phase = Phase.BROADCAST;
        server.markSynchronized();
        server.election().adopt(epoch);
        server.updateConfigZnode();
        broadcast.begin(epoch);
        server.emit(new Effect.StateChanged(ServerState.LEADING, "leading - broadcast"));
        broadcast.closeDeadSessions();
    }

    private void activate() {
        each(learner -> learner.stage == Stage.SYNCHRONIZED && learner.base.isAtMost(broadcast.committed()))
                .forEach(learner -> {
                    learner.stage = Stage.ACTIVE;
                    send(learner, new PeerMessage.UpToDate());
                });
    }

    // ---- learners

    private List<ModelLearner> each(Predicate<ModelLearner> which) {
        return new ArrayList<>(learners.values()).stream().filter(which).toList();
    }

    private void drop(ModelLearner learner) {
        server.emit(new Effect.CloseLink(learner.link));
        forget(learner.link);
    }

    private void forget(LinkId link) {
        ModelLearner gone = learners.remove(link);
        if (gone != null) {
            requests.onLinkLost(gone);
        }
        if (gone != null && gone.server != null && phase != Phase.BROADCAST) {
            synced.remove(gone.server);
        }
    }

    private void send(ModelLearner learner, PeerMessage.FromLeader message) {
        server.emit(new Effect.SendToPeer(learner.link, message));
    }

    @Override
    public void leave() {
        learners.keySet().forEach(link -> server.emit(new Effect.CloseLink(link)));
        learners.clear();
        server.emit(new Effect.AcceptLearners(false));
    }

    @Override
    public long wakeAtNanos() {
        return phase == Phase.BROADCAST ? Math.min(broadcast.wakeAtNanos(), requests.wakeAtNanos()) : phaseEndsAtNanos;
    }

    @Override
    public String phase() {
        return switch (phase) {
            case DISCOVERY, PROMISING, PROMISED, BEGINNING -> "discovery";
            case SYNCHRONIZATION -> "synchronization";
            case BROADCAST -> "broadcast";
        };
    }
}
