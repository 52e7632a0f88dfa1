package io.quorate.replica.state;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.ElectionNotification;
import io.quorate.protocol.peer.PeerReport;
import io.quorate.protocol.peer.Progress;
import io.quorate.protocol.peer.ServerState;
import io.quorate.replica.Effect;
import io.quorate.replica.Recovered;
import io.quorate.replica.Rejoin;
import io.quorate.replica.Rejoining;
import io.quorate.replica.Settings;
import io.quorate.session.LocalSessions;
import io.quorate.zab.election.Election;
import io.quorate.zab.quorum.Configurations;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Whether this server may vote. It loses that right with its data, and regains it with a leader's history. The
/// argument is in `docs/decisions/healing.md`.
///
/// | the right is | when | see |
/// | --- | --- | --- |
/// | lost | its files are damaged or missing at the start, or it was rejoining before | {@link Recovered#rejoin} |
/// | lost | it is empty but known as a former member, or has missed a recovery | {@link #checkOwnHistory} |
/// | lost | another server knows a later state of it | {@link #checkOwnMark} |
/// | lost | it has begun a second history beside an older one | {@link Lineage#mustYieldTo} |
/// | limited | it has lost it, but has acknowledged nothing since the latest recovery | {@link Right#SUPPORT} |
/// | regained | it has a leader's history and epoch on disk | {@link #onSynchronized} |
/// | regained | it has an older copy, all voters are looking, and too few may vote | {@link
/// #voteIfNoBetterHistoryCanCome} |
///
/// An empty or older directory keeps the right if the operator has declared it new, or if another voter is in every
/// quorum, unless it has missed a recovery.
///
/// A vote counts only if the server is also a voter of the active or the proposed configuration, so never that of an
/// observer. `Eligibility` and `VoteOrder` decide who can be elected.
public final class Standing {
    public enum Right {
        /// It votes, and may lead.
        FULL,
        /// It is rejoining, but has acknowledged nothing since the latest recovery. So it can vote for a server of
        /// the recovered history.
        SUPPORT,
        NONE
    }

    /// Each new time is written to disk on every voter, so a backup that keeps following counts only this often.
    private static final long FOLLOWING_BACKUP_MILLIS = TimeUnit.MINUTES.toMillis(1);

    private final ServerId self;
    private final History history;
    private final Membership membership;
    private final Members members;
    private final LocalSessions localSessions;
    private final Lineage lineage;
    private final Marks marks;
    private final Rollbacks rollbacks;
    private final Election election;
    private final ReplicaClock clock;
    private final Outbox outbox;
    private final boolean declaredNew;
    private final boolean usesObserverMasters;
    /// The members whose last notification was a vote.
    private final Set<ServerId> looking = new TreeSet<>();

    private Rejoin reason;
    private Right right;
    private PeerReport report = PeerReport.NONE;
    private boolean hasNews;

    /// The configurations for which this server has last listed itself as a former member, if it votes in them.
    private @Nullable Configurations enrolledIn;

    Standing(
            Settings settings,
            Recovered recovered,
            History history,
            Membership membership,
            Members members,
            LocalSessions localSessions,
            Election election,
            ReplicaClock clock,
            Outbox outbox) {
        self = settings.self();
        this.history = history;
        this.membership = membership;
        this.members = members;
        this.localSessions = localSessions;
        usesObserverMasters = settings.membership().observers().masters();
        this.election = election;
        this.clock = clock;
        this.outbox = outbox;
        lineage = new Lineage(self, history, members, clock, outbox);
        marks = new Marks(self, recovered, history, membership, members);
        rollbacks = new Rollbacks(settings, marks, history, election, clock, outbox, this::updateRight);
        if (recovered.rejoin() == Rejoin.SUPERSEDED) {
            marks.forgetOwnHistory();
        }
        declaredNew = recovered.declaredNew();
        reason = recovered.rejoin();
        // A server that had synchronized since the recovery would be a former member in its own roster.
        boolean wasSupporter = members.recoveredEpoch() > 0 && reason != Rejoin.DAMAGED;
        right = wasSupporter ? Right.SUPPORT : Right.NONE;
        updateRight();
    }

    public Right right() {
        return right;
    }

    public Rollbacks rollbacks() {
        return rollbacks;
    }

    /// What this server tells the others.
    public PeerReport report() {
        return report;
    }

    /// Learns from another server's notification, and returns the same as {@link #onReport}.
    ///
    /// @param isBroadcasting whether this server has the history of its leader
    public boolean onNotification(ServerId from, ElectionNotification notification, boolean isBroadcasting) {
        if (membership.configurations().member(from) != null) {
            lineage.onNotification(from, notification);
            if (isBroadcasting && from.equals(election.leader()) && knowsItsLeader()) {
                lineage.adoptBirthOf(from);
            }
            if (reason == Rejoin.NONE && !declaredNew && lineage.mustYieldTo(notification)) {
                begin(
                        Rejoin.SUPERSEDED,
                        "Server %s has an older history, which this server had lost when it began its own"
                                .formatted(from));
            }
            if (notification.state() == ServerState.LOOKING) {
                looking.add(from);
            } else {
                looking.remove(from);
            }
        }
        boolean hasChanged = onReport(from, notification.report());
        return voteIfNoBetterHistoryCanCome() || hasChanged;
    }

    /// If the voters that are not rejoining are no quorum, the operator has probably restored all servers, from copies
    /// of different moments. Once each voter takes part in the election, waiting cannot bring a better history.
    private boolean voteIfNoBetterHistoryCanCome() {
        if (reason != Rejoin.OUTDATED || !election.isSearching() || !history.isIdle() || !isWaitingInVain()) {
            return false;
        }
        reason = Rejoin.NONE;
        outbox.emit(new Effect.SaveRejoin(Rejoin.NONE));
        outbox.warn("All voters are present, and too many have gone back in time to do without them. This server votes"
                + " again; writes that none of them has are lost");
        publish();
        return true;
    }

    private boolean isWaitingInVain() {
        return rejoining(false).lacksQuorum()
                && membership.config().voterIds().stream()
                        .allMatch(voter -> voter.equals(self) || looking.contains(voter));
    }

    /// Whether the sender has another history than this server, so that its notification must be ignored.
    public boolean isForeign(ServerId from, PeerReport theirs) {
        return reason == Rejoin.NONE && lineage.isForeign(from, theirs);
    }

    /// This server begins to lead, or to look for a leader.
    public void setLeading(boolean leading) {
        lineage.setLeading(leading);
        if (leading) {
            onJoining();
        }
        publish();
    }

    /// Learns from another server's report.
    ///
    /// @return whether the right to vote has changed, so that the server must look for a leader again
    public boolean onReport(ServerId from, PeerReport theirs) {
        Right before = right;
        members.onReport(from, theirs);
        if (membership.configurations().member(from) != null) {
            members.onBackup(theirs.lastBackupMillis(), clock.wallMillis());
        }
        if (reason == Rejoin.NONE || reason == Rejoin.OUTDATED) {
            checkOwnHistory(from);
        }
        if (rollbacks.isEnabled()
                && !from.equals(self)
                && membership.configurations().member(from) != null
                && !isForeign(from, theirs)) {
            rollbacks.onReport(from, theirs.progress());
            if (!rollbacks.isBroadcasting()) {
                checkOwnMark(from, theirs.progress());
            }
        }
        publish();
        return right != before;
    }

    /// A backup has everything that this server has committed.
    ///
    /// @param isRepeated whether it keeps following, and has been counted before
    public void onBackup(boolean isRepeated) {
        if (!isRepeated || Math.abs(clock.wallMillis() - members.lastBackupMillis()) >= FOLLOWING_BACKUP_MILLIS) {
            members.onBackup(clock.wallMillis(), clock.wallMillis());
            publish();
        }
    }

    /// Call after the marker is saved: the next start ignores a roster that does not fit the history of a voting
    /// server.
    public void publish() {
        members.save();
        updateRight();
    }

    private void checkOwnHistory(ServerId from) {
        boolean isEmpty = history.currentEpoch() == 0 && history.lastLogged().equals(Zxid.ZERO);
        if (history.currentEpoch() < members.recoveredEpoch()) {
            begin(
                    isEmpty ? Rejoin.EMPTY : Rejoin.SUPERSEDED,
                    "Server %s reports a recovery in epoch %d, in which this server has not taken part"
                            .formatted(from, members.recoveredEpoch()));
        } else if (isEmpty && !declaredNew && members.isFormer(self) && mayHoldTheOnlyCopy()) {
            begin(Rejoin.EMPTY, "Server %s knows this server as a former member, but its data is gone".formatted(from));
        }
    }

    /// Not for a server that has its leader's history: it has nothing to wait for.
    private void checkOwnMark(ServerId from, @Nullable Progress theirs) {
        Progress.Mark known = theirs == null ? Progress.Mark.NONE : theirs.markOf(self);
        boolean matters = history.currentEpoch() > 0 && !declaredNew && mayHoldTheOnlyCopy();
        if (marks.takeProofOfRollback(known) && reason == Rejoin.NONE && matters) {
            begin(
                    Rejoin.OUTDATED,
                    "This server has gone back in time: server %s knows a later state of it, at zxid %s, so its data directory is an older copy"
                            .formatted(from, known.zxid()));
        }
    }

    /// An empty vote is harmless if another voter is in every quorum, and thus has every committed txn.
    private boolean mayHoldTheOnlyCopy() {
        Configurations configurations = membership.configurations();
        return configurations.voterIds().stream()
                .noneMatch(voter -> !voter.equals(self) && configurations.isIndispensable(voter));
    }

    private void begin(Rejoin why, String cause) {
        reason = why;
        // Their clients have seen the abandoned history.
        localSessions.clear();
        if (why == Rejoin.SUPERSEDED) {
            rollbacks.forgetOwnHistory();
        }
        outbox.emit(new Effect.SaveRejoin(why));
        outbox.warn(cause + ". It serves no clients and cannot lead until it has a leader's history");
    }

    private void updateRight() {
        // A supporter stays one when it accepts the epoch of the leader that it has elected.
        boolean isNewToHistory = history.acceptedEpoch() < members.recoveredEpoch() || right == Right.SUPPORT;
        if (reason == Rejoin.NONE) {
            right = Right.FULL;
        } else {
            right = isNewToHistory && !members.isFormer(self) ? Right.SUPPORT : Right.NONE;
        }
        PeerReport current = members.report(right == Right.NONE, right == Right.FULL && lineage.showsBirth());
        hasNews |= !current.equals(report.with(false, null));
        report = rollbacks.isEnabled() ? current.with(reason == Rejoin.OUTDATED, marks.toReport()) : current;
        election.setReport(report);
    }

    /// A leader has admitted this server, which is about to write to its disk. Without the marker, a part of the
    /// leader's history would look like a whole one after a crash.
    public void onAdmitted() {
        // An older copy is of the same history.
        lineage.onAdmitted(reason != Rejoin.NONE && reason != Rejoin.OUTDATED);
        onJoining();
        if (reason != Rejoin.NONE) {
            outbox.emit(new Effect.SaveRejoin(reason));
            reason = reason == Rejoin.DAMAGED ? Rejoin.EMPTY : reason;
        }
        publish();
    }

    private void onJoining() {
        if (rollbacks.isEnabled()) {
            marks.onJoining(clock.wallMillis());
        }
    }

    /// This server has a leader's history and epoch on disk.
    void onSynchronized() {
        if (reason != Rejoin.NONE) {
            reason = Rejoin.NONE;
            outbox.emit(new Effect.SaveRejoin(Rejoin.NONE));
        }
        enroll();
        ServerId leader = election.leader();
        if (leader != null) {
            rollbacks.onSynchronized(leader);
        }
        adoptLeadersBirth();
    }

    /// Call again at UPTODATE: a first leader reports its final birth only when it has established its epoch.
    public void adoptLeadersBirth() {
        ServerId leader = election.leader();
        if (leader != null && knowsItsLeader()) {
            lineage.adoptBirthOf(leader);
        }
        publish();
    }

    /// An observer master may follow another leader than the one that its observer found in the election.
    private boolean knowsItsLeader() {
        return !(usesObserverMasters && membership.isObserver());
    }

    private void enroll() {
        enrolledIn = membership.configurations();
        if (enrolledIn.voterIds().size() > 1) {
            members.addFormer(self);
        }
        // The leader's report may have come before its configuration. Only voters are sent each change of it.
        ServerId leader = election.leader();
        if (leader != null && enrolledIn.isVoter(self)) {
            members.addFormerReportedBy(leader);
        }
    }

    /// Sends a changed report to the other voters. Without an election they would not get it.
    @SuppressWarnings("ReferenceEquality") // configurations are immutable, and are replaced when they change
    public void announceNews() {
        if (enrolledIn != membership.configurations()) {
            // A reconfiguration can make this server a voter, or one of several, without a new synchronization.
            enroll();
            publish();
            hasNews |= !report.formerMembers().isEmpty();
        }
        if (hasNews) {
            hasNews = false;
            election.announceState();
        }
    }

    /// @param hasLeader whether this server is in the broadcast phase, so that a quorum evidently exists
    public Rejoining rejoining(boolean hasLeader) {
        if (reason == Rejoin.NONE && members.rejoining().isEmpty()) {
            return Rejoining.NONE;
        }
        List<ServerId> voters = membership.config().voterIds();
        List<ServerId> without = voters.stream()
                .filter(voter -> voter.equals(self)
                        ? right == Right.NONE
                        : members.rejoining().contains(voter))
                .toList();
        List<ServerId> others =
                voters.stream().filter(voter -> !without.contains(voter)).toList();
        return new Rejoining(reason, without, !hasLeader && !membership.config().isQuorum(others));
    }
}
