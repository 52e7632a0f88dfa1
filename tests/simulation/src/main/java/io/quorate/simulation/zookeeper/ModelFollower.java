package io.quorate.simulation.zookeeper;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.peer.ServerState;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.LinkId;
import io.quorate.simulation.world.ZooKeeperBug;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.OptionalLong;

/// The follower role of the model. Applies committed txns at once, and acknowledges txns when they are durable.
final class ModelFollower implements ModelRole {
    private static final int PROTOCOL = 0x10000;

    private enum Phase {
        CONNECTING,
        DISCOVERY,
        PROMISING,
        PROMISED,
        SYNCHRONIZATION,
        ADOPTING,
        ADOPTED,
        BROADCAST
    }

    private final ModelServer server;
    private final ModelHistory history;
    private final ServerId leader;
    private final LinkId link;
    private final ArrayDeque<Zxid> unacknowledged = new ArrayDeque<>();
    private final ArrayDeque<PeerMessage.FromLeader> held = new ArrayDeque<>();
    private Phase phase = Phase.CONNECTING;
    private boolean truncating;
    private boolean wasTruncated;
    private boolean epochSaveRequested;
    private boolean failed;
    private long epoch;
    private Zxid initial = Zxid.ZERO;
    private Zxid committed = Zxid.ZERO;
    private long deadlineNanos;

    ModelFollower(ModelServer server, ServerId leader) {
        this.server = server;
        this.history = server.history();
        this.leader = leader;
        this.link = new LinkId(server.nextLink());
    }

    @Override
    public void enter() {
        changed("discovery");
        int ticks = server.setting().initLimitTicks();
        deadlineNanos = server.nowNanos() + server.ticksNanos(ticks);
        server.emit(new Effect.ConnectToLeader(
                link, leader, (long) ticks * server.setting().tickMillis()));
    }

    private void changed(String detail) {
        server.emit(new Effect.StateChanged(ServerState.FOLLOWING, "following - " + detail));
    }

    @Override
    public boolean step(Event event) {
        switch (event) {
            case Event.LeaderConnected(LinkId of) when of.equals(link) -> sendLearnerInfo();
            case Event.FromLeader(LinkId of, PeerMessage.FromLeader message)
            when of.equals(link) -> {
                restartTimeout();
                if (truncating) {
                    held.add(message);
                } else {
                    onMessage(message);
                }
            }
            case Event.SnapshotReceived(LinkId of, var tree)
            when of.equals(link) -> {
                history.install(tree);
                committed = tree.zxid();
            }
            case Event.TransferProgress(LinkId of) when of.equals(link) -> restartTimeout();
            case Event.LinkLost(LinkId of) when of.equals(link) -> failed = true;
            case Event.Tick _ -> failed |= server.nowNanos() >= deadlineNanos;
            case Event.EpochsSaved _ -> epochSaved();
            case Event.LogTruncated _ -> resumeAfterTruncation();
            case Event.TruncationRefused _ -> {
                server.requireSnapshot();
                failed = true;
            }
            default -> {
                // Not for a follower.
            }
        }
        if (!failed) {
            progress();
        }
        return !failed;
    }

    private void restartTimeout() {
        int ticks = phase == Phase.BROADCAST
                ? server.setting().syncLimitTicks()
                : server.setting().initLimitTicks();
        deadlineNanos = server.nowNanos() + server.ticksNanos(ticks);
    }

    private void sendLearnerInfo() {
        phase = Phase.DISCOVERY;
        send(new PeerMessage.LearnerInfo(
                false,
                history.acceptedEpoch(),
                server.id(),
                PROTOCOL,
                server.config().version()));
    }

    private void onMessage(PeerMessage.FromLeader message) {
        switch (message) {
            case PeerMessage.LeaderInfo info -> acceptEpoch(info.newEpoch());
            case PeerMessage.Diff _ -> beginSynchronization("diff");
            case PeerMessage.Snap _ -> beginSynchronization("snap");
            case PeerMessage.Trunc(Zxid end) -> {
                beginSynchronization("trunc");
                truncating = true;
                wasTruncated = true;
                history.truncate(end);
            }
            case PeerMessage.Proposal(LoggedTxn txn) -> proposed(txn);
            case PeerMessage.Commit(Zxid zxid) -> commit(zxid);
            case PeerMessage.CommitAndActivate(Zxid zxid, ServerId _) -> commit(zxid);
            case PeerMessage.NewLeader _ -> complete();
            case PeerMessage.UpToDate _ -> serve();
            case PeerMessage.LeaderPing(Zxid zxid) -> {
                if (phase == Phase.BROADCAST) {
                    send(new PeerMessage.LearnerPing(zxid, Map.of()));
                }
            }
            case PeerMessage.Revalidated _,
                    PeerMessage.Synced _,
                    PeerMessage.Inform _,
                    PeerMessage.InformAndActivate _,
                    PeerMessage.HandOver _,
                    PeerMessage.HandOverRefused _,
                    PeerMessage.InSync _,
                    PeerMessage.LastMove _,
                    PeerMessage.Renewed _,
                    PeerMessage.Flushed _,
                    PeerMessage.Expiries _,
                    PeerMessage.Unrecognized _ -> {
                // Replies to client requests or messages for observers; the model has no use for either.
            }
        }
    }

    private void acceptEpoch(long newEpoch) {
        epoch = newEpoch;
        if (epoch < history.acceptedEpoch()) {
            failed = true;
        } else if (epoch == history.acceptedEpoch()) {
            acknowledgeEpoch(OptionalLong.empty());
        } else {
            phase = Phase.PROMISING;
            history.saveEpochs(epoch, history.currentEpoch());
        }
    }

    private void acknowledgeEpoch(OptionalLong current) {
        phase = Phase.PROMISED;
        send(
                server.needsSnapshot()
                        ? new PeerMessage.AckEpoch(Zxid.ZERO, OptionalLong.empty())
                        : new PeerMessage.AckEpoch(history.last(), current));
    }

    private void epochSaved() {
        if (phase == Phase.PROMISING) {
            acknowledgeEpoch(OptionalLong.of(history.currentEpoch()));
        } else if (phase == Phase.ADOPTING) {
            phase = Phase.ADOPTED;
            server.markSynchronized();
            send(new PeerMessage.Ack(Zxid.startOf(epoch)));
        }
    }

    private void beginSynchronization(String how) {
        phase = Phase.SYNCHRONIZATION;
        committed = history.tree().zxid();
        changed("synchronization - " + how);
    }

    private void resumeAfterTruncation() {
        truncating = false;
        committed = history.last();
        while (!held.isEmpty() && !failed && !truncating) {
            onMessage(held.removeFirst());
        }
    }

    private boolean logsLate() {
        return wasTruncated && phase == Phase.SYNCHRONIZATION && server.has(ZooKeeperBug.LOGS_LATE_AFTER_TRUNC);
    }

    private void proposed(LoggedTxn txn) {
        Zxid last = history.last();
        if (txn.zxid().isAtMost(last) && phase == Phase.SYNCHRONIZATION) {
            return;
        }
        if (txn.zxid().epoch() == last.epoch() && !txn.zxid().follows(last)) {
            // The model detects gaps only within an epoch.
            failed = true;
        } else if (logsLate()) {
            history.remember(txn);
        } else {
            history.append(txn);
            unacknowledged.add(txn.zxid());
        }
    }

    private void commit(Zxid zxid) {
        if (zxid.isAfter(history.last())) {
            failed = true;
        } else if (zxid.isAfter(committed)) {
            committed = zxid;
            history.commit(zxid, _ -> {});
        }
    }

    private void complete() {
        if (logsLate()) {
            // Uncommitted proposals cannot go into a snapshot, so the model gives up if it has any.
            failed = !history.pending().isEmpty();
            if (failed) {
                return;
            }
            history.installOwn();
        }
        phase = Phase.ADOPTING;
        initial = history.last();
        while (!unacknowledged.isEmpty() && unacknowledged.getFirst().isAtMost(committed)) {
            unacknowledged.removeFirst();
        }
    }

    private void serve() {
        phase = Phase.BROADCAST;
        deadlineNanos = server.nowNanos() + server.ticksNanos(server.setting().syncLimitTicks());
        server.election().adopt(epoch);
        send(new PeerMessage.Ack(Zxid.startOf(epoch)));
        changed("broadcast");
    }

    private void progress() {
        if (phase == Phase.ADOPTING && !epochSaveRequested && initial.isAtMost(history.durable())) {
            epochSaveRequested = true;
            history.saveEpochs(Math.max(epoch, history.acceptedEpoch()), epoch);
        }
        while (phase == Phase.BROADCAST
                && !unacknowledged.isEmpty()
                && unacknowledged.getFirst().isAtMost(history.durable())) {
            send(new PeerMessage.Ack(unacknowledged.removeFirst()));
        }
    }

    private void send(PeerMessage.FromLearner message) {
        server.emit(new Effect.SendToPeer(link, message));
    }

    @Override
    public void leave() {
        server.emit(new Effect.CloseLink(link));
        if (logsLate() && !truncating) {
            server.reportBug(ZooKeeperBug.LOGS_LATE_AFTER_TRUNC);
            history.pretendLogged();
        }
    }

    @Override
    public long wakeAtNanos() {
        return deadlineNanos;
    }

    @Override
    public String phase() {
        return switch (phase) {
            case CONNECTING, DISCOVERY, PROMISING, PROMISED -> "discovery";
            case SYNCHRONIZATION, ADOPTING, ADOPTED -> "synchronization";
            case BROADCAST -> "broadcast";
        };
    }
}
