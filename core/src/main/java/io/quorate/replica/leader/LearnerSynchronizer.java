package io.quorate.replica.leader;

import io.quorate.model.Zxid;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.peer.SnapshotPart;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.state.ServerContext;
import io.quorate.tree.Tree;
import io.quorate.zab.quorum.EnsembleConfig;
import io.quorate.zab.synchronization.RecentTxns;
import io.quorate.zab.synchronization.SyncPlan;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// How learners are brought into step with what this server has applied: by what memory holds, by what the log files
/// hold, or by a snapshot.
///
/// Others read the log files, and that takes as long as the learner takes. Meanwhile the history goes on. So it is sent
/// in rounds, until memory reaches back to the end of the last one; only then is the learner told of what is new.
/// Nothing gathers behind what is being sent, however long that is.
public final class LearnerSynchronizer {
    private final ServerContext self;
    private final Collection<Learner> learners;
    private final LearnerSyncThrottler turns;
    private final UnfinishedSnapshots unfinished = new UnfinishedSnapshots();
    private final Consumer<Learner> brought;
    private final Consumer<Learner> again;
    private final Consumer<Learner> drop;

    /// @param brought is given each learner that has been sent all that is applied here, to be told the rest at once
    /// @param again is given each for which another way has to be found: {@link #begin} finds it
    public LearnerSynchronizer(
            ServerContext self,
            Collection<Learner> learners,
            Consumer<Learner> brought,
            Consumer<Learner> again,
            Consumer<Learner> drop) {
        this.self = self;
        this.learners = learners;
        this.brought = brought;
        this.again = again;
        this.drop = drop;
        turns = new LearnerSyncThrottler(self.settings().peers().syncs(), learners);
    }

    /// Begins to send what the learner's history lacks, or has too much.
    ///
    /// @return false if it is not its turn; then nothing has happened
    public boolean begin(Learner learner) {
        SyncPlan plan = turns.plan(learner, self.history());
        if (!turns.admits(learner, plan)) {
            return false;
        }
        carryOut(learner, plan);
        return true;
    }

    private void carryOut(Learner learner, SyncPlan plan) {
        Tree tree = self.history().tree();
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
                learner.reading(Learner.Stage.SURVEYED, learner.lastZxid(), self.nowNanos());
                self.emit(new Effect.SurveyLog(
                        learner.link(), learner.lastZxid(), last, turns.mostLogBytes(learner, tree)));
            }
            case SyncPlan.Replay(Zxid from, boolean cuts) -> {
                send(learner, cuts ? new PeerMessage.Trunc(from) : new PeerMessage.Diff(last));
                learner.how((cuts ? "trunc to %s and what follows it" : "diff of what follows %s").formatted(from)
                        + " in the log files");
                sendLog(learner, from, last);
            }
            case SyncPlan.Snap() -> {
                Tree begun = unfinished.begunFor(learner);
                if (begun != null && (remembersAllAfter(begun.zxid()) || turns.readsLogAfter(begun.zxid()))) {
                    resume(learner, begun);
                } else {
                    sendSnapshot(learner, wholeState(), SnapshotPart.NONE);
                    learner.how(learner.how().isEmpty() ? "snap" : "snap since " + learner.how());
                    bring(learner, last);
                }
            }
        }
    }

    /// The older tree takes nothing from the learner that it has acknowledged: it drops its part as soon as anybody
    /// sends it other history. So this is no different from a slow transfer.
    private void resume(Learner learner, Tree begun) {
        sendSnapshot(learner, begun, learner.held());
        learner.how("snap, resumed after %d bytes".formatted(learner.held().bytes()));
        sendAfter(learner, begun.zxid());
    }

    private void sendSnapshot(Learner learner, Tree tree, SnapshotPart held) {
        send(learner, new PeerMessage.Snap(tree.zxid(), held));
        self.emit(new Effect.SendSnapshot(learner.link(), tree, held));
        learner.sendingSnapshot();
        if (!learner.isZooKeepers()) {
            unfinished.add(learner, tree, self.nowNanos());
        }
    }

    private void bring(Learner learner, Zxid base) {
        learner.synchronising(base);
        brought.accept(learner);
    }

    /// With the configuration that was proposed last in it, also while another one is in force here: the learner must
    /// know of it with the history, as it would if the txn had come.
    private Tree wholeState() {
        Tree tree = self.history().tree();
        EnsembleConfig newest = self.configurations().newest();
        Zxid proposed = new Zxid(newest.version());
        return self.configurations().isChanging() && !proposed.isEpochStart() && proposed.isAtMost(tree.zxid())
                ? tree.withConfig(newest.text(), newest.version(), self.wallMillis())
                : tree;
    }

    private void sendCommitted(Learner learner, List<LoggedTxn> txns) {
        for (LoggedTxn txn : txns) {
            send(learner, new PeerMessage.Proposal(txn));
            send(learner, new PeerMessage.Commit(txn.zxid()));
        }
    }

    /// The history is complete: the learner is to make it durable, and to say so.
    public void sendNewLeader(Learner learner, long epoch, EnsembleConfig config) {
        send(learner, new PeerMessage.NewLeader(Zxid.startOf(epoch), config.text()));
        if (learner.server() != null) {
            self.emit(new Effect.Synchronised(learner.server(), learner.how(), learner.base()));
        }
    }

    // ---- from the log files

    /// @param learner null if it has gone meanwhile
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
                // It will come again with some of what it was sent, or with nothing of it.
                turns.unproven(learner, learner.base());
                self.warn("Closed the link to server %s, which was being sent what it missed: %s"
                        .formatted(learner.server(), why));
                drop.accept(learner);
            }
            case Event.LogSent ignored when catchesUp -> sendAfter(learner, learner.base());
            case Event.OfLog ignored -> {
                // Too late: another way has been found.
            }
        }
    }

    private void surveyed(Learner learner, Event.LogSurveyed place) {
        SyncPlan plan = SyncPlan.placed(learner.lastZxid(), place.before(), place.next(), !learner.isZooKeepers());
        if (plan instanceof SyncPlan.Snap) {
            lookElsewhere(learner, "it has txns after %s that nobody else has".formatted(place.before()));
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

    /// A learner waits `initLimit` for the first word. If it is not served within half of that, it gets a snapshot.
    /// A backup waits as long as it takes, and is pinged meanwhile.
    public void timePassed() {
        unfinished.expire(learners, self.nowNanos());
        long late = self.nowNanos() - self.ticksNanos(self.settings().initLimitTicks()) / 2;
        for (Learner learner : List.copyOf(learners)) {
            if (learner.stage() != Learner.Stage.SURVEYED || !learner.isSilentSince(late)) {
                continue;
            }
            if (learner.isBackup()) {
                learner.moved(self.nowNanos());
                send(learner, new PeerMessage.LeaderPing(self.history().lastLogged()));
            } else {
                lookElsewhere(learner, "the log files took too long to read");
            }
        }
    }

    private void sendLog(Learner learner, Zxid from, Zxid upTo) {
        learner.reading(Learner.Stage.CATCHING_UP, upTo, self.nowNanos());
        self.emit(new Effect.SendLog(learner.link(), from, upTo));
    }

    /// The next round, or the last one.
    private void sendAfter(Learner learner, Zxid sent) {
        Zxid last = self.history().tree().zxid();
        if (remembersAllAfter(sent)) {
            sendCommitted(learner, self.history().recent().after(sent));
            bring(learner, last);
        } else {
            sendLog(learner, sent, last);
        }
    }

    private boolean remembersAllAfter(Zxid sent) {
        RecentTxns recent = self.history().recent();
        Zxid last = self.history().tree().zxid();
        return sent.equals(last) || (!recent.isEmpty() && recent.first().isAtMost(sent));
    }

    private void send(Learner learner, PeerMessage.FromLeader message) {
        self.emit(new Effect.Send(learner.link(), message));
    }
}
