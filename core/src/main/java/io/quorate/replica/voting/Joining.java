package io.quorate.replica.voting;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.HistorySummary;
import io.quorate.replica.Effect;
import io.quorate.replica.Rejoin;
import io.quorate.replica.Settings;
import io.quorate.replica.state.Membership;
import io.quorate.replica.state.Outbox;
import io.quorate.replica.state.PeerReports;
import io.quorate.zab.election.Election;

/// What a server saves while it takes a leader's history. The package's description has the order of the steps.
public final class Joining {
    private final ServerId self;
    private final boolean usesObserverMasters;
    private final VotingRight right;
    private final Lineage lineage;
    private final Marks marks;
    private final Rollbacks rollbacks;
    private final PeerReports reports;
    private final Membership membership;
    private final Election election;
    private final Outbox outbox;
    private final Runnable publish;

    /// @param publish saves the roster, and updates this server's report
    Joining(
            Settings settings,
            VotingRight right,
            Lineage lineage,
            Marks marks,
            Rollbacks rollbacks,
            PeerReports reports,
            Membership membership,
            Election election,
            Outbox outbox,
            Runnable publish) {
        self = settings.self();
        usesObserverMasters = settings.membership().observers().masters();
        this.right = right;
        this.lineage = lineage;
        this.marks = marks;
        this.rollbacks = rollbacks;
        this.reports = reports;
        this.membership = membership;
        this.election = election;
        this.outbox = outbox;
        this.publish = publish;
    }

    /// A leader has admitted this server, which is about to write to its disk.
    ///
    /// @param historyId from LEADERINFO
    public void onAdmitted(long historyId) {
        lineage.setLeadersId(historyId);
        Rejoin reason = right.state().reason();
        if (reason == Rejoin.DAMAGED) {
            abandonHistory(Zxid.UNKNOWN);
            right.onSetAside();
        }
        rollbacks.onJoining();
        if (reason != Rejoin.NONE) {
            outbox.emit(new Effect.SaveRejoin(reason));
        }
        publish.run();
    }

    /// The leader begins to send its history. The history id is saved before the txns, so that each later leader has
    /// it. At LEADERINFO the id is not final: that leader may yet find that a follower is ahead of it.
    public void onSynchronizing() {
        if (!lineage.hasTxns() && !isSuperseded()) {
            lineage.beginWithIdOf(election.leader());
            publish.run();
        }
    }

    /// Whether this server's files are of no use to its leader, whatever their zxids.
    public boolean hasDiverged() {
        return isSuperseded() || isLeaderForeign();
    }

    private boolean isSuperseded() {
        return right.state().reason() == Rejoin.SUPERSEDED;
    }

    private boolean isLeaderForeign() {
        return lineage.isForeign(lineage.summaryOf(election.leader()));
    }

    /// This server's files are about to be replaced.
    ///
    /// @param snapshot the zxid of the leader's snapshot; {@link Zxid#UNKNOWN} if damaged files are set aside
    public void abandonHistory(Zxid snapshot) {
        HistorySummary own = lineage.summary();
        if (!isLeaderForeign()) {
            rollbacks.keepIfLost(snapshot);
            if (isSuperseded()) {
                lineage.beginWithIdOf(election.leader());
            }
            return;
        }
        // The marker outlasts a crash, after which the history id no longer shows that the files are foreign.
        right.supersede("The leader has another history than this server's data directory");
        if (own.written()) {
            outbox.emit(new Effect.KeepLostWrites(own.last(), snapshot));
        }
        marks.forgetOthers();
        rollbacks.forgetOwnHistory();
        reports.forgetHistory(own.epoch());
        lineage.beginWithIdOf(election.leader());
        publish.run();
    }

    /// This server has a leader's history and epoch on disk.
    public void onSynchronized() {
        right.onSynchronized();
        lineage.onSynchronized();
        if (lineage.hasTxns() || self.equals(election.leader())) {
            reports.enroll(election.leader());
        } else {
            // An enrolled voter takes its history id as final, but a first leader may yet fail to get a quorum.
            reports.enrollLater();
        }
        rollbacks.onSynchronized();
        adoptLeadersId();
    }

    /// Takes the history id from the leader's last notification. A first leader's id is final only at UPTODATE.
    public void adoptLeadersId() {
        ServerId leader = election.leader();
        if (leader != null && knowsItsLeader()) {
            lineage.adoptIdOf(leader);
        }
        publish.run();
    }

    /// An observer master may follow another leader than the one that its observer found in the election.
    boolean knowsItsLeader() {
        return !(usesObserverMasters && membership.isObserver());
    }
}
