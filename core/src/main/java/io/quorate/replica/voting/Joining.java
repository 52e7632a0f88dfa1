package io.quorate.replica.voting;

import io.quorate.model.Zxid;
import io.quorate.protocol.peer.HistorySummary;
import io.quorate.protocol.peer.Lineage;
import io.quorate.protocol.peer.PeerMessage.LeaderInfo;
import io.quorate.protocol.peer.Vote;
import io.quorate.replica.Effect;
import io.quorate.replica.Rejoin;
import io.quorate.replica.history.History;
import io.quorate.replica.step.Outbox;
import io.quorate.zab.election.Election;
import java.util.List;

/// What a server saves while it takes a leader's history. The package's description has the order of the steps.
///
/// @param publish saves the roster, and updates this server's report
public record Joining(
        OwnHistory own,
        Answers answers,
        VotingRight right,
        Marks marks,
        Rollbacks rollbacks,
        History history,
        Election election,
        Outbox outbox,
        Runnable publish) {

    /// The leader by its LEADERINFO, which has the last word on its lineage: a notification may be outdated.
    private Answer leaderBy(LeaderInfo info) {
        Vote vote = election.vote();
        Answer known = answers.of(vote.leader());
        Lineage lineage = info.lineage();
        boolean hasTxns =
                known == null || known.history().hasTxns() || vote.zxid().isAfter(Zxid.ZERO);
        return new Answer(
                vote.leader(),
                HistorySummary.ofVote(info.newEpoch(), hasTxns ? Zxid.startOf(info.newEpoch()) : Zxid.ZERO),
                lineage == null ? Lineage.NONE : lineage,
                lineage == null,
                known == null ? List.of() : known.epochs());
    }

    /// Whether this server has writes that it must not give up for that leader.
    public boolean refuses(LeaderInfo info) {
        own.takeIdIfLagging(leaderBy(info));
        // ZooKeeper's notifications do not show that it has never accepted the epoch of a clone.
        boolean isAhead = info.lineage() == null && info.newEpoch() < history.currentEpoch();
        if (rollbacks.isEnabled() && isAhead && own.answer().isUsed() && !marks.hasSynchronized()) {
            own.setApart();
            publish.run();
        }
        return rollbacks.isEnabled() && own.answer().staysApartFrom(leaderBy(info));
    }

    /// Whether this server joins as if it were empty. Its epochs would make the leader step down.
    public boolean joinsAsEmpty() {
        return right.reason() == Rejoin.SUPERSEDED;
    }

    /// A leader has admitted this server, which is about to write to its disk.
    public void onAdmitted(LeaderInfo info) {
        Answer self = own.answer();
        Answer leader = leaderBy(info);
        boolean isForeign = rollbacks.isEnabled() && self.isForeignTo(leader);
        Rejoin reason = right.reason();
        if (reason == Rejoin.DAMAGED) {
            Zxid last = self.history().last();
            if (isForeign && !leader.lineage().continues(own.lineage(), last)) {
                outbox.emit(new Effect.KeepLostWrites(last, Zxid.UNKNOWN));
            }
            if (isForeign) {
                own.forget();
            }
            rollbacks.keepIfLost(Zxid.UNKNOWN);
            right.onSetAside();
        } else if (isForeign) {
            right.giveUp(self, leader, "Server %s leads another history".formatted(leader.server()));
        }
        rollbacks.onJoining();
        if (reason != Rejoin.NONE) {
            outbox.emit(new Effect.SaveRejoin(reason));
        }
        publish.run();
    }

    /// Sets this server's files aside, and accepts the leader's epoch as an empty server.
    public void discardHistory(LeaderInfo info) {
        Lineage leaders = leaderBy(info).lineage();
        // In every other case, no client has written, or the operator has seen what this server holds.
        if (own.answer().history().written()
                && leaders.replaces(own.lineage(), history.currentEpoch())
                && !leaders.continues(own.lineage(), history.holding().lastWrite())) {
            outbox.emit(new Effect.KeepLostWrites(history.lastLogged(), Zxid.ZERO));
        }
        history.discard(info.newEpoch());
        own.forget();
        right.onSetAside();
        outbox.emit(new Effect.SaveRejoin(Rejoin.EMPTY));
        publish.run();
    }

    /// The leader begins to send its history. At LEADERINFO its id is not final: it may yet find that a follower is
    /// ahead of it.
    public void onSynchronizing(LeaderInfo info) {
        if (!own.hasTxns() || (info.lineage() != null && own.lineage().awaitsFirstLeader())) {
            own.adopt(info.lineage() == null ? Lineage.NONE.withZooKeeper() : info.lineage());
            publish.run();
        }
    }

    /// Whether the ids only count as equal, so that equal zxids do not prove equal txns. This server then takes a
    /// snapshot, and keeps its files.
    public boolean isUnproven(LeaderInfo info) {
        Lineage theirs = info.lineage();
        boolean mayDiffer = theirs == null
                ? own.lineage().isNew()
                : own.lineage().id() != theirs.id() && !marks.isLastEpochKnownTo(election.leader());
        return rollbacks.isEnabled() && own.hasTxns() && mayDiffer;
    }

    /// This server's files are about to be replaced by the leader's snapshot with that zxid.
    ///
    /// @return whether only the operator may delete the files
    public boolean abandonHistory(LeaderInfo info, Zxid snapshot) {
        boolean keepsFiles = isUnproven(info) && own.answer().history().written();
        rollbacks.keepIfLost(snapshot);
        return keepsFiles;
    }

    /// The leader's history is queued for the disk, and its epoch comes next.
    public void onNewLeader(LeaderInfo info) {
        Lineage theirs = info.lineage();
        if (theirs == null) {
            own.adopt(own.lineage().continuedByZooKeeper());
        } else {
            // A leader without an id takes this server's.
            own.adopt(theirs.id() == 0 && !isUnproven(info) && own.lineage().id() != 0 ? own.lineage() : theirs);
        }
        publish.run();
    }
}
