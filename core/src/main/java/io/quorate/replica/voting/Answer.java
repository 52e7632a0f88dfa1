package io.quorate.replica.voting;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.ElectionNotification;
import io.quorate.protocol.peer.HistorySummary;
import io.quorate.protocol.peer.Holding;
import io.quorate.protocol.peer.Lineage;
import io.quorate.protocol.peer.PeerReport;
import io.quorate.protocol.peer.Progress;
import io.quorate.protocol.peer.Vote;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What one server has on its disk, and how that relates to another server's.
///
/// @param isZooKeeper whether the server reports no lineage, and follows none of the rules
/// @param epochs how the latest epochs of its history began
public record Answer(
        ServerId server,
        HistorySummary history,
        Lineage lineage,
        boolean isZooKeeper,
        List<Progress.EpochStart> epochs) {

    /// Null if the report has no history.
    public static @Nullable Answer of(ServerId server, PeerReport report) {
        HistorySummary history = report.history();
        Lineage lineage = report.lineage();
        Progress progress = report.progress();
        return history == null || lineage == null
                ? null
                : new Answer(server, history, lineage, false, progress == null ? List.of() : progress.epochs());
    }

    /// Null if the notification shows no history.
    public static @Nullable Answer of(ServerId server, ElectionNotification notification) {
        Answer reported = of(server, notification.report());
        Vote vote = notification.vote();
        return reported != null || vote.zxid().equals(Zxid.UNKNOWN)
                ? reported
                : ofZooKeeper(server, vote.peerEpoch(), vote.zxid());
    }

    static Answer ofZooKeeper(ServerId server, long epoch, Zxid last) {
        return new Answer(server, HistorySummary.ofVote(epoch, last), Lineage.NONE, true, List.of());
    }

    /// A ZooKeeper server whose own vote was missed. Its history is unknown, and it would give it up for `candidate`.
    static Answer ofEcho(ServerId server, Answer candidate) {
        var unknown = new HistorySummary(
                HistorySummary.Condition.GIVEN_UP,
                0,
                Zxid.ZERO,
                Zxid.ZERO,
                false,
                candidate.history.written(),
                0,
                Holding.upTo(Zxid.ZERO));
        return new Answer(server, unknown, Lineage.NONE, true, List.of());
    }

    /// Without the details that change while the server tries to lead.
    Answer asCandidate() {
        HistorySummary end = HistorySummary.ofVote(history.epoch(), history.last());
        Lineage steady = lineage.awaitsFirstLeader() ? lineage : lineage.withOrigin(lineage.origin(), 0);
        return new Answer(server, end, steady, isZooKeeper, epochs);
    }

    /// False for a server that fits every history.
    public boolean hasHistory() {
        return switch (history.condition()) {
            case INTACT, OUTDATED -> history.hasTxns() || history.epoch() > 0;
            case INCOMPLETE -> history.hasTxns();
            case DAMAGED -> history.hasTxns() || lineage.id() != 0;
            case GIVEN_UP -> false;
        };
    }

    /// Whether a client has written to the history, or an operator has chosen it.
    public boolean isUsed() {
        return hasHistory() && (history.written() || lineage.isChosen());
    }

    public boolean isForeignTo(Answer other) {
        // Without txns, no id is final: a first leader may fail before a quorum has its id.
        if (!hasHistory() || !other.hasHistory() || (!history.hasTxns() && !other.history.hasTxns())) {
            return false;
        }
        if (lineage.awaitsFirstLeader() && other.lineage.awaitsFirstLeader() && lineage.beganLike(other.lineage)) {
            return false;
        }
        if (isZooKeeper || other.isZooKeeper) {
            return !mayBeOnZooKeeper(other) || !other.mayBeOnZooKeeper(this);
        }
        return replaces(other)
                || other.replaces(this)
                || (lineage.id() != other.lineage.id() && !mayBeUnnamedOn(other) && !other.mayBeUnnamedOn(this));
    }

    /// Whether this server has just the state with which `leader` has begun, such as the same restored backup. With a
    /// later epoch it would unseat that leader.
    boolean lagsBehind(Answer leader) {
        return lineage.beganLike(leader.lineage)
                && history.last().equals(lineage.ancestry().partedAt())
                && history.epoch() <= leader.history.epoch();
    }

    /// ZooKeeper shows only its epoch. That of a restore or a recovery is far above the earlier ones, and epoch 0 is
    /// that of a standalone ZooKeeper.
    private boolean mayBeOnZooKeeper(Answer zooKeeper) {
        return switch (lineage.origin()) {
            case SHARED -> true;
            case RESTORE, RECOVERY ->
                zooKeeper.history.epoch() >= history.last().epoch();
            case STANDALONE, SEED, ONLY_VOTER, APART -> lineage.hasHadZooKeeper() || history.epoch() == 0;
        };
    }

    /// A directory lacks the id if ZooKeeper has filled it, or if its roster was lost.
    private boolean mayBeUnnamedOn(Answer other) {
        return other.lineage.id() == 0 && (lineage.hasHadZooKeeper() || !Collections.disjoint(epochs, other.epochs));
    }

    boolean replaces(Answer other) {
        return other.hasHistory() && lineage.replaces(other.lineage, other.history.epoch());
    }

    /// Whether only the operator may make this server take the history of `leader`. Damaged files serve no client,
    /// and are kept in any case.
    boolean staysApartFrom(Answer leader) {
        return isUsed() && !history.isDamaged() && isForeignTo(leader) && !leader.replaces(this) && !lagsBehind(leader);
    }
}
