package io.quorate.replica.leader;

import io.quorate.model.Zxid;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.peer.SnapshotPart;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.Settings;
import io.quorate.replica.state.History;
import io.quorate.replica.state.Membership;
import io.quorate.replica.state.Outbox;
import io.quorate.replica.state.ReplicaClock;
import io.quorate.replica.state.ServerContext;
import io.quorate.tree.Tree;
import io.quorate.zab.quorum.EnsembleConfig;
import io.quorate.zab.synchronization.RecentTxns;
import io.quorate.zab.synchronization.SyncPlan;
import java.util.Collection;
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
    private final Collection<Learner> learners;
    private final LearnerSyncThrottler turns;
    private final UnfinishedSnapshots unfinished = new UnfinishedSnapshots();
    private final Consumer<Learner> brought;
    private final Consumer<Learner> again;
    private final Consumer<Learner> drop;

    /// @param brought called when a learner has been sent all applied txns; must send the pending txns immediately
    /// @param again called when a learner needs a different plan, which the next call of `start` chooses
    public LearnerSynchronizer(
            ServerContext context,
            Collection<Learner> learners,
            Consumer<Learner> brought,
            Consumer<Learner> again,
            Consumer<Learner> drop) {
        settings = context.settings();
        history = context.history();
        membership = context.membership();
        clock = context.clock();
        outbox = context.outbox();
        this.learners = learners;
        this.brought = brought;
        this.again = again;
        this.drop = drop;
        turns = new LearnerSyncThrottler(settings.peers().syncs(), learners);
    }

    /// Starts to synchronize the learner.
    ///
    /// @return false if the learner is throttled; nothing has been sent in that case
    public boolean begin(Learner learner) {
        SyncPlan plan = turns.plan(learner, history);
        if (!turns.admits(learner, plan)) {
            return false;
        }
        carryOut(learner, plan);
        return true;
    }

    private void carryOut(Learner learner, SyncPlan plan) {
        Tree tree = history.tree();
        Zxid last = tree.zxid();
        switch (plan) {
            case SyncPlan.Diff(Zxid upTo, var missing) -> {
                send(learner, new PeerMessage.Diff(upTo));
                sendCommitted(learner, missing);
                learner.how("diff of %d txns".formatted(missing.size()));
                bring(learner, upTo);
            }
            case SyncPlan.Trunc(Zxid to, var missing) -> {
                send(learner, new PeerMessage.Trunc(to));
                sendCommitted(learner, missing);
                learner.how("trunc to %s and %d txns".formatted(to, missing.size()));
                bring(learner, last);
            }
            case SyncPlan.Survey() -> {
                learner.reading(Learner.Stage.SURVEYED, learner.lastZxid(), clock.nowNanos());
                outbox.emit(new Effect.SurveyLog(
                        learner.link(), learner.lastZxid(), last, turns.mostLogBytes(learner, tree)));
            }
            case SyncPlan.Replay(Zxid from, boolean cuts) -> {
                send(learner, cuts ? new PeerMessage.Trunc(from) : new PeerMessage.Diff(last));
                learner.how((cuts ? "trunc to %s and the later txns" : "diff of the txns after %s").formatted(from)
                        + " in the log files");
                sendLog(learner, from, last);
            }
            case SyncPlan.Snap() -> {
                Tree begun = unfinished.begunFor(learner);
                if (begun != null && (remembersAllAfter(begun.zxid()) || turns.readsLogAfter(begun.zxid()))) {
                    resume(learner, begun);
                } else {
                    sendSnapshot(learner, wholeState(), SnapshotPart.NONE);
                    learner.how(learner.how().isEmpty() ? "snap" : "snap because " + learner.how());
                    bring(learner, last);
                }
            }
        }
    }

    /// Resumes an interrupted transfer, which is equivalent to a slow one. The older tree cannot undo txns that
    /// the learner has acknowledged, because a learner discards its partial snapshot when it is synchronized in
    /// another way.
    private void resume(Learner learner, Tree begun) {
        sendSnapshot(learner, begun, learner.held());
        learner.how("snap, resumed after %d bytes".formatted(learner.held().bytes()));
        sendAfter(learner, begun.zxid());
    }

    private void sendSnapshot(Learner learner, Tree tree, SnapshotPart held) {
        send(learner, new PeerMessage.Snap(tree.zxid(), held));
        outbox.emit(new Effect.SendSnapshot(learner.link(), tree, held));
        learner.sendingSnapshot();
        if (!learner.isZooKeepers()) {
            unfinished.add(learner, tree, clock.nowNanos());
        }
    }

    private void bring(Learner learner, Zxid base) {
        learner.synchronising(base);
        brought.accept(learner);
    }

    /// The tree to send. It contains the last proposed configuration, even if that is not active yet, because the
    /// learner would also know this configuration if it had received the reconfig txn.
    private Tree wholeState() {
        Tree tree = history.tree();
        EnsembleConfig newest = membership.configurations().newest();
        Zxid proposed = new Zxid(newest.version());
        return membership.configurations().isChanging() && !proposed.isEpochStart() && proposed.isAtMost(tree.zxid())
                ? tree.withConfig(newest.text(), newest.version(), clock.wallMillis())
                : tree;
    }

    private void sendCommitted(Learner learner, List<LoggedTxn> txns) {
        for (LoggedTxn txn : txns) {
            send(learner, new PeerMessage.Proposal(txn));
            send(learner, new PeerMessage.Commit(txn.zxid()));
        }
    }

    /// Ends the synchronization. The learner must make the history durable and then acknowledge NEWLEADER.
    public void sendNewLeader(Learner learner, long epoch, EnsembleConfig config) {
        send(learner, new PeerMessage.NewLeader(Zxid.startOf(epoch), config.text()));
        if (learner.server() != null) {
            outbox.emit(new Effect.Synchronised(learner.server(), learner.how(), learner.base()));
        }
    }

    // ---- from the log files

    /// @param learner null if the learner has disconnected in the meantime
    public void read(@Nullable Learner learner, Event.OfLog event) {
        if (learner == null) {
            return;
        }
        boolean surveyed = learner.stage() == Learner.Stage.SURVEYED;
        boolean catchesUp = learner.stage() == Learner.Stage.CATCHING_UP;
        switch (event) {
            case Event.LogSurveyed place when surveyed -> surveyed(learner, place);
            case Event.LogUnproven(var ignored, String why) when surveyed -> lookElsewhere(learner, why);
            case Event.LogUnproven(var ignored, String why)
            when catchesUp -> {
                // The learner will reconnect, with some or none of the txns that it was sent.
                turns.unproven(learner, learner.base());
                outbox.warn("Closed the link to server %s while sending it the missed txns: %s"
                        .formatted(learner.server(), why));
                drop.accept(learner);
            }
            case Event.LogSent ignored when catchesUp -> sendAfter(learner, learner.base());
            case Event.OfLog ignored -> {
                // The result is outdated: another plan has been chosen.
            }
        }
    }

    private void surveyed(Learner learner, Event.LogSurveyed place) {
        SyncPlan plan = SyncPlan.placed(learner.lastZxid(), place.before(), place.next(), !learner.isZooKeepers());
        if (plan instanceof SyncPlan.Snap) {
            lookElsewhere(learner, "the learner has uncommitted txns after %s".formatted(place.before()));
        } else {
            carryOut(learner, plan);
        }
    }

    private void lookElsewhere(Learner learner, String why) {
        turns.unproven(learner, learner.lastZxid());
        learner.how(why);
        learner.reached(Learner.Stage.PROMISED);
        again.accept(learner);
    }

    /// A learner waits `initLimit` for the first packet. If the log search takes more than half of that, the
    /// learner gets a snapshot. A backup waits without limit and is pinged in the meantime.
    public void timePassed() {
        unfinished.expire(learners, clock.nowNanos());
        long late = clock.nowNanos() - clock.ticksNanos(settings.initLimitTicks()) / 2;
        for (Learner learner : List.copyOf(learners)) {
            if (learner.stage() != Learner.Stage.SURVEYED || !learner.isSilentSince(late)) {
                continue;
            }
            if (learner.isBackup()) {
                learner.moved(clock.nowNanos());
                send(learner, new PeerMessage.LeaderPing(history.lastLogged()));
            } else {
                lookElsewhere(learner, "the log files took too long to read");
            }
        }
    }

    private void sendLog(Learner learner, Zxid from, Zxid upTo) {
        learner.reading(Learner.Stage.CATCHING_UP, upTo, clock.nowNanos());
        outbox.emit(new Effect.SendLog(learner.link(), from, upTo));
    }

    /// Sends the txns after `sent`: from the cache, which ends the synchronization, or in another round from the log.
    private void sendAfter(Learner learner, Zxid sent) {
        Zxid last = history.tree().zxid();
        if (remembersAllAfter(sent)) {
            sendCommitted(learner, history.recent().after(sent));
            bring(learner, last);
        } else {
            sendLog(learner, sent, last);
        }
    }

    private boolean remembersAllAfter(Zxid sent) {
        RecentTxns recent = history.recent();
        Zxid last = history.tree().zxid();
        return sent.equals(last) || (!recent.isEmpty() && recent.first().isAtMost(sent));
    }

    private void send(Learner learner, PeerMessage.FromLeader message) {
        outbox.emit(new Effect.Send(learner.link(), message));
    }
}
