package io.quorate.replica.synchronization;

import io.quorate.model.Zxid;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.peer.SnapshotPart;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.Settings;
import io.quorate.replica.context.ServerContext;
import io.quorate.replica.history.History;
import io.quorate.replica.membership.Membership;
import io.quorate.replica.step.Outbox;
import io.quorate.replica.step.ReplicaClock;
import io.quorate.tree.Tree;
import io.quorate.zab.quorum.EnsembleConfig;
import io.quorate.zab.synchronization.RecentTxns;
import io.quorate.zab.synchronization.SyncPlan;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Brings learners up to this server's applied state: from the txn cache, from the log files, or with a snapshot.
///
/// Other threads stream the log files at the learner's speed, while new txns are committed. The log is therefore
/// sent in rounds, until the txn cache covers the rest. Only then does the learner receive new proposals, so they
/// do not queue up behind a long transfer.
public final class LearnerSynchronizer {
    private final Settings settings;
    private final History history;
    private final Membership membership;
    private final ReplicaClock clock;
    private final Outbox outbox;
    private final ConnectedLearners learners;
    private final LearnerSyncThrottler throttler;
    private final UnfinishedSnapshots unfinished;
    private final Consumer<Learner> onCaughtUp;
    private final Consumer<Learner> retry;

    /// @param onCaughtUp called when a learner has been sent all applied txns; must send the pending txns immediately
    /// @param retry called when a learner needs a different plan, which the next call of `start` chooses
    public LearnerSynchronizer(
            ServerContext context, ConnectedLearners learners, Consumer<Learner> onCaughtUp, Consumer<Learner> retry) {
        settings = context.settings();
        history = context.history();
        membership = context.membership();
        clock = context.clock();
        outbox = context.outbox();
        this.learners = learners;
        this.onCaughtUp = onCaughtUp;
        this.retry = retry;
        unfinished = new UnfinishedSnapshots(history, settings.guards().heapLimit());
        throttler = new LearnerSyncThrottler(settings.peers().syncs(), settings.maxMissedTxnBytes(), learners.all());
    }

    /// Starts to synchronize the learner.
    ///
    /// @return false if the learner is throttled; nothing has been sent in that case
    public boolean start(Learner learner) {
        SyncPlan plan = throttler.plan(learner, history);
        if (!throttler.mayStart(learner, plan)) {
            return false;
        }
        execute(learner, plan);
        return true;
    }

    /// Whether the learner would only be sent further txns.
    public boolean keepsHistory(Learner learner) {
        return throttler.plan(learner, history) instanceof SyncPlan.Diff;
    }

    private void execute(Learner learner, SyncPlan plan) {
        Tree tree = history.tree();
        Zxid last = tree.zxid();
        switch (plan) {
            case SyncPlan.Diff(Zxid upTo, var missing) -> {
                learner.send(new PeerMessage.Diff(upTo));
                sendCommitted(learner, missing);
                learner.syncDescription("diff of %d txns".formatted(missing.size()));
                finish(learner, upTo);
            }
            case SyncPlan.Trunc(Zxid to, var missing) -> {
                learner.send(new PeerMessage.Trunc(to));
                sendCommitted(learner, missing);
                learner.syncDescription("trunc to %s and %d txns".formatted(to, missing.size()));
                finish(learner, last);
            }
            case SyncPlan.SearchLog() -> {
                learner.startReadingLog(Learner.Stage.SEARCHING_LOG, learner.lastZxid(), clock.nowNanos());
                outbox.emit(new Effect.SearchLog(
                        learner.link(),
                        learner.lastZxid(),
                        history.appliedAndDurable(),
                        throttler.maxLogBytes(learner, tree)));
            }
            case SyncPlan.Replay(Zxid from, boolean truncates) -> {
                learner.send(truncates ? new PeerMessage.Trunc(from) : new PeerMessage.Diff(last));
                learner.syncDescription(
                        (truncates ? "trunc to %s and the later txns" : "diff of the txns after %s").formatted(from)
                                + " in the log files");
                sendLog(learner, from);
            }
            case SyncPlan.Snap() -> {
                Tree interrupted = unfinished.resumableTreeFor(learner);
                if (interrupted != null
                        && (cacheHasAllAfter(interrupted.zxid()) || throttler.mayReadLogAfter(interrupted.zxid()))) {
                    resume(learner, interrupted);
                } else {
                    sendSnapshot(learner, snapshotTree(), SnapshotPart.NONE);
                    learner.syncDescription(
                            learner.syncDescription().isEmpty() ? "snap" : "snap because " + learner.syncDescription());
                    finish(learner, last);
                }
            }
        }
    }

    /// Resumes an interrupted transfer: sends the rest of the older tree, then the txns after it. The older tree
    /// cannot undo txns that the learner has acknowledged, because a learner discards its partial snapshot when
    /// it is synchronized in another way.
    private void resume(Learner learner, Tree interrupted) {
        sendSnapshot(learner, interrupted, learner.partialSnapshot());
        learner.syncDescription("snap, resumed after %d bytes"
                .formatted(learner.partialSnapshot().bytes()));
        sendAfter(learner, interrupted.zxid());
    }

    private void sendSnapshot(Learner learner, Tree tree, SnapshotPart alreadyReceived) {
        learner.send(new PeerMessage.Snap(tree.zxid(), alreadyReceived));
        outbox.emit(new Effect.SendSnapshot(learner.link(), tree.seal(), alreadyReceived));
        if (learner.supportsFailover() && settings.failover().holdsClients()) {
            learner.send(new PeerMessage.LastMove(history.lastMove()));
        }
        learner.markSnapshotSent();
        if (!learner.runsZooKeeper()) {
            unfinished.add(learner, tree, clock.nowNanos());
        }
    }

    private void finish(Learner learner, Zxid syncedZxid) {
        learner.markSynchronizing(syncedZxid);
        onCaughtUp.accept(learner);
    }

    /// The tree to send. It contains the last proposed configuration, even if that is not active yet, because the
    /// learner would also know this configuration if it had received the reconfig txn.
    private Tree snapshotTree() {
        Tree tree = history.tree();
        EnsembleConfig newest = membership.configurations().newest();
        Zxid proposed = new Zxid(newest.version());
        return membership.configurations().isChanging() && !proposed.isEpochStart() && proposed.isAtMost(tree.zxid())
                ? tree.withConfig(newest.text(), newest.version(), clock.wallMillis())
                : tree;
    }

    private void sendCommitted(Learner learner, List<LoggedTxn> txns) {
        for (LoggedTxn txn : txns) {
            learner.send(new PeerMessage.Proposal(txn));
            learner.send(new PeerMessage.Commit(txn.zxid()));
        }
    }

    /// Ends the synchronization. The learner must make the history durable and then acknowledge NEWLEADER.
    public void sendNewLeader(Learner learner, long epoch, EnsembleConfig config) {
        learner.send(new PeerMessage.NewLeader(Zxid.startOf(epoch), config.text()));
        if (learner.server() != null) {
            outbox.emit(
                    new Effect.LearnerSynchronized(learner.server(), learner.syncDescription(), learner.syncedZxid()));
        }
    }

    // ---- from the log files

    /// @param learner null if the learner has disconnected in the meantime
    public void onLogRead(@Nullable Learner learner, Event.LogReadEvent event) {
        if (learner == null) {
            return;
        }
        boolean searching = learner.stage() == Learner.Stage.SEARCHING_LOG;
        boolean catchingUp = learner.stage() == Learner.Stage.CATCHING_UP;
        switch (event) {
            case Event.LogPositionFound position when searching -> onLogPositionFound(learner, position);
            case Event.LogUnavailable(var ignored, String reason) when searching -> fallBackToSnapshot(learner, reason);
            case Event.LogUnavailable(var ignored, String reason)
            when catchingUp -> {
                // The learner will reconnect, with some or none of the txns that it was sent.
                throttler.markLogUnavailable(learner, learner.syncedZxid());
                outbox.warn("Closed the link to server %s while sending it the missed txns: %s"
                        .formatted(learner.server(), reason));
                learners.drop(learner);
            }
            case Event.LogSent ignored when catchingUp -> sendAfter(learner, learner.syncedZxid());
            case Event.LogReadEvent ignored -> {
                // The result is outdated: another plan has been chosen.
            }
        }
    }

    private void onLogPositionFound(Learner learner, Event.LogPositionFound position) {
        SyncPlan plan = learner.beganLastEpochAfter(position.before())
                ? new SyncPlan.Replay(position.before(), true)
                : SyncPlan.chooseBetween(
                        learner.lastZxid(), position.before(), position.next(), !learner.runsZooKeeper());
        if (plan instanceof SyncPlan.Snap) {
            fallBackToSnapshot(learner, "the learner has uncommitted txns after %s".formatted(position.before()));
        } else {
            execute(learner, plan);
        }
    }

    private void fallBackToSnapshot(Learner learner, String reason) {
        throttler.markLogUnavailable(learner, learner.lastZxid());
        learner.syncDescription(reason);
        learner.setStage(Learner.Stage.EPOCH_ACCEPTED);
        retry.accept(learner);
    }

    /// A learner waits `initLimit` for the first packet. If the log search takes more than half of that, the
    /// learner gets a snapshot. A backup waits without limit and is pinged in the meantime.
    public void onTick() {
        unfinished.expire(learners.all(), clock.nowNanos());
        Learner evicted = unfinished.evictIfTooLarge(learners.all());
        if (evicted != null) {
            outbox.warn(
                    "Closed the link to server %s: too much has changed since its snapshot began to keep that in memory"
                            .formatted(evicted.server()));
            learners.drop(evicted);
        }
        long cutoffNanos = clock.nowNanos() - clock.ticksNanos(settings.initLimitTicks()) / 2;
        for (Learner learner : List.copyOf(learners.all())) {
            if (learner.stage() != Learner.Stage.SEARCHING_LOG || !learner.isInactiveSince(cutoffNanos)) {
                continue;
            }
            if (learner.isBackup()) {
                learner.onTransferProgress(clock.nowNanos());
                learner.send(new PeerMessage.LeaderPing(history.lastLogged()));
            } else {
                fallBackToSnapshot(learner, "the log files took too long to read");
            }
        }
    }

    private void sendLog(Learner learner, Zxid from) {
        Zxid upTo = history.appliedAndDurable();
        learner.startReadingLog(Learner.Stage.CATCHING_UP, upTo, clock.nowNanos());
        outbox.emit(new Effect.SendLog(learner.link(), from, upTo));
    }

    /// Sends the txns after `sent`: from the cache, which ends the synchronization, or in another round from the log.
    private void sendAfter(Learner learner, Zxid sent) {
        Zxid last = history.tree().zxid();
        if (cacheHasAllAfter(sent)) {
            sendCommitted(learner, history.recent().after(sent));
            finish(learner, last);
        } else {
            sendLog(learner, sent);
        }
    }

    private boolean cacheHasAllAfter(Zxid sent) {
        RecentTxns recent = history.recent();
        return history.appliedAndDurable().isAtMost(sent)
                || (!recent.isEmpty() && recent.first().isAtMost(sent));
    }
}
