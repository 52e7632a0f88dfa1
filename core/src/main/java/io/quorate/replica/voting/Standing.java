package io.quorate.replica.voting;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.ElectionNotification;
import io.quorate.protocol.peer.HistorySummary;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.peer.PeerReport;
import io.quorate.protocol.peer.Progress;
import io.quorate.replica.Effect;
import io.quorate.replica.Impasse;
import io.quorate.replica.Recovered;
import io.quorate.replica.Rejoin;
import io.quorate.replica.Rejoining;
import io.quorate.replica.Settings;
import io.quorate.replica.state.History;
import io.quorate.replica.state.Membership;
import io.quorate.replica.state.Outbox;
import io.quorate.replica.state.PeerReports;
import io.quorate.replica.state.ReplicaClock;
import io.quorate.replica.voting.VotingState.Abstaining;
import io.quorate.replica.voting.VotingState.Supporting;
import io.quorate.replica.voting.VotingState.Voting;
import io.quorate.session.LocalSessions;
import io.quorate.zab.election.Election;
import io.quorate.zab.quorum.Configurations;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Keeps this server's {@link VotingState}, which has the table of transitions, and reports it to the others.
///
/// A vote counts only if the server is also a voter of the active or the proposed configuration, so never that of an
/// observer. `Eligibility` and `VoteOrder` decide who can be elected.
public final class Standing {
    private final ServerId self;
    private final History history;
    private final Membership membership;
    private final PeerReports reports;
    private final LocalSessions localSessions;
    private final Lineage lineage;
    private final Marks marks;
    private final MarkAnnouncer announcer;
    private final Rollbacks rollbacks;
    private final Election election;
    private final ReplicaClock clock;
    private final Outbox outbox;
    private final boolean mayStartEmpty;
    private final boolean usesObserverMasters;

    private VotingState state;
    private @Nullable Impasse impasse;
    private PeerReport report = PeerReport.NONE;
    private boolean isUnannounced;

    public Standing(
            Settings settings,
            Recovered recovered,
            History history,
            Membership membership,
            PeerReports reports,
            LocalSessions localSessions,
            Election election,
            ReplicaClock clock,
            Outbox outbox) {
        self = settings.self();
        this.history = history;
        this.membership = membership;
        this.reports = reports;
        this.localSessions = localSessions;
        this.election = election;
        this.clock = clock;
        this.outbox = outbox;
        mayStartEmpty = recovered.mayStartEmpty();
        usesObserverMasters = settings.membership().observers().masters();
        marks = new Marks(self, recovered, history, membership, reports);
        lineage = new Lineage(self, recovered.readable(), history, membership, reports, marks, clock);
        state = initialState(recovered, reports.recoveredEpoch());
        announcer = new MarkAnnouncer(settings, marks, election, clock, outbox, this::updateReport);
        rollbacks = new Rollbacks(settings, marks, history, election, clock, outbox, announcer);
        updateReport();
    }

    /// A server that had synchronized since the recovery would be a former member in its own roster.
    private static VotingState initialState(Recovered recovered, long recoveredEpoch) {
        if (recovered.mayVote()) {
            return new Voting(recovered.declaredNew());
        }
        return recoveredEpoch > 0 && recovered.rejoin() != Rejoin.DAMAGED
                ? new Supporting(recovered.rejoin(), recoveredEpoch, Zxid.ZERO, List.of())
                : new Abstaining(recovered.rejoin());
    }

    public VotingState state() {
        return state;
    }

    public MarkAnnouncer announcer() {
        return announcer;
    }

    public Rollbacks rollbacks() {
        return rollbacks;
    }

    // ---- losing the vote

    /// @param isBroadcasting whether this server has the history of its leader
    /// @return whether the state has changed, so that the server must look for a leader again
    public boolean onNotification(ServerId from, ElectionNotification notification, boolean isBroadcasting) {
        if (isOtherMember(from)) {
            lineage.onNotification(from, notification);
            if (isBroadcasting && from.equals(election.leader()) && knowsItsLeader()) {
                lineage.adoptIdOf(from);
            }
        }
        return onReport(from, notification.report(), lineage.summaryOf(from));
    }

    /// Like {@link #onNotification}.
    public boolean onLearnerInfo(PeerMessage.LearnerInfo info) {
        return onReport(info.server(), info.report(), lineage.summaryIn(info.report()));
    }

    private boolean onReport(ServerId from, PeerReport theirs, @Nullable HistorySummary theirHistory) {
        VotingState before = state;
        boolean isForeign = isForeign(theirHistory);
        reports.onReport(from, theirs, clock.wallMillis());
        if (rollbacks.isEnabled() && isOtherMember(from)) {
            if (lineage.isAboutOwnHistory(theirs, isForeign)) {
                reports.onRoster(from, theirs);
            }
            checkRoster(from);
            Progress progress = theirs.progress();
            if (isForeign) {
                // Its marks are of other servers with the same ids.
                announcer.onReport(from, progress == null ? null : new Progress(Map.of(), progress.epochs()));
                checkLineage(from, Objects.requireNonNull(theirHistory), theirs.recoveredEpoch());
            } else {
                announcer.onReport(from, progress);
                checkOwnMark(from, progress);
            }
        }
        publish();
        return !state.equals(before);
    }

    private void checkRoster(ServerId from) {
        boolean isEmpty = history.currentEpoch() == 0 && !lineage.hasTxns();
        if (lineage.summary(state).epoch() < reports.recoveredEpoch()) {
            // The operator has accepted the loss of its last txns.
            rollbacks.forgetOwnHistory();
            if (state instanceof Voting || state.reason() == Rejoin.OUTDATED) {
                abstain(
                        isEmpty ? Rejoin.EMPTY : Rejoin.SUPERSEDED,
                        "Server %s reports a recovery in epoch %d, in which this server has not taken part"
                                .formatted(from, reports.recoveredEpoch()));
            }
        } else if (isEmpty && reports.isFormer(self) && mayLoseWrites()) {
            abstain(
                    Rejoin.EMPTY,
                    "Server %s knows this server as a former member, but its data is gone".formatted(from));
        }
    }

    /// Not for a server that has its leader's history: it has nothing to wait for.
    private void checkOwnMark(ServerId from, @Nullable Progress theirs) {
        Progress.Mark known = theirs == null || announcer.isBroadcasting() ? Progress.Mark.NONE : theirs.markOf(self);
        if (marks.takeProofOfRollback(known) && history.currentEpoch() > 0 && mayLoseWrites()) {
            abstain(
                    Rejoin.OUTDATED,
                    "This server has gone back in time: server %s knows a later state of it, at zxid %s, so its data directory is an older copy"
                            .formatted(from, known.zxid()));
        }
    }

    /// A vote with too few txns is harmless if another voter is in every quorum, and thus has every committed txn.
    private boolean mayLoseWrites() {
        Configurations configurations = membership.configurations();
        return state.equals(new Voting(false))
                && configurations.voterIds().stream()
                        .noneMatch(voter -> !voter.equals(self) && configurations.isIndispensable(voter));
    }

    /// No history yields to one that no roll call would choose: that of an observer, or from before a recovery.
    private void checkLineage(ServerId from, HistorySummary theirs, long recoveredEpoch) {
        boolean mayWin = membership.configurations().isVoter(from) && theirs.epoch() >= recoveredEpoch;
        HistorySummary own = lineage.summary(state);
        if (own.votes() && mayWin && own.yieldsTo(theirs)) {
            abstain(
                    Rejoin.SUPERSEDED,
                    "Server %s has another history, which this server lacked when it began its own".formatted(from));
        } else if (own.votes()
                && lineage.isServedByQuorum(
                        other -> other.isForeignTo(own) && (membership.isObserver() || !other.yieldsTo(own)))) {
            abstain(Rejoin.SUPERSEDED, "The ensemble has another history than this server's data directory");
        }
    }

    private void abstain(Rejoin reason, String cause) {
        state = new Abstaining(reason);
        // Their clients have seen the abandoned history.
        localSessions.clear();
        outbox.emit(new Effect.SaveRejoin(reason));
        outbox.warn(cause + ". It serves no clients and cannot lead until it has a leader's history");
    }

    /// Whether this server must ignore a notification, as an election with it would overwrite one of two histories.
    public boolean ignores(ServerId from, ElectionNotification notification) {
        HistorySummary sender =
                isOtherMember(from) ? lineage.summaryOf(from) : lineage.summaryIn(notification.report());
        return state instanceof Voting
                && election.isSearching()
                && (votesWithForeign(sender)
                        || votesWithForeign(
                                lineage.summaryOf(notification.vote().leader())));
    }

    /// Whether a learner has taken part in the election without knowing that its history is foreign.
    public boolean rejects(PeerMessage.LearnerInfo info) {
        return votesWithForeign(lineage.summaryIn(info.report()));
    }

    private boolean votesWithForeign(@Nullable HistorySummary theirs) {
        return theirs != null && theirs.votes() && isForeign(theirs);
    }

    private boolean isForeign(@Nullable HistorySummary theirs) {
        return rollbacks.isEnabled() && theirs != null && theirs.isForeignTo(lineage.summary(state));
    }

    private boolean isOtherMember(ServerId server) {
        return !server.equals(self) && membership.configurations().member(server) != null;
    }

    // ---- regaining it without a leader

    private void checkSupport() {
        long recovered = reports.recoveredEpoch();
        // A supporter stays one when it accepts the epoch of the leader that it has elected.
        boolean isNewToHistory = history.acceptedEpoch() < recovered;
        if (state instanceof Supporting(var ignored, long epoch, var zxid, List<ServerId> rollCall)) {
            if (epoch >= recovered
                    && rollCall.equals(membership.configurations().voterIds())) {
                return;
            }
            isNewToHistory |= rollCall.isEmpty();
        }
        if (!(state instanceof Voting)) {
            state = isNewToHistory && !reports.isFormer(self)
                    ? new Supporting(state.reason(), recovered, Zxid.ZERO, List.of())
                    : new Abstaining(state.reason());
        }
    }

    /// Call after each step. Returns the same as {@link #onNotification}.
    public boolean checkRollCall() {
        VotingState before = state;
        Impasse found = null;
        if (election.isSearching() && history.isIdle() && rollbacks.isEnabled()) {
            HistorySummary own = lineage.summary(state);
            if (!lineage.isUndisputed(own)) {
                // The answer of a voter that has left since still holds, but the operator cannot use that voter.
                acceptRollCall(lineage.rollCall(own, report, voter -> false), own);
                RollCall running = lineage.rollCall(own, report, election::isDisconnected);
                found = running.isNeeded() ? running.impasse(mayStartEmpty) : null;
            }
        }
        if (!Objects.equals(found, impasse)) {
            impasse = found;
            outbox.emit(new Effect.ImpasseChanged(found));
        }
        return !state.equals(before);
    }

    private void acceptRollCall(RollCall call, HistorySummary own) {
        if (!membership.configurations().isVoter(self) || !call.isNeeded() || call.impasse(mayStartEmpty) != null) {
            return;
        }
        HistorySummary best = call.best().history();
        if (state instanceof Supporting recovery && recovery.rollCall().isEmpty() && best.votes()) {
            return;
        }
        int order = own.epoch() == best.epoch()
                ? own.last().compareTo(best.last())
                : Long.compare(own.epoch(), best.epoch());
        boolean diverges = order > 0 || own.isForeignTo(best);
        if (diverges && !own.damaged() && state.reason() != Rejoin.SUPERSEDED) {
            abstain(Rejoin.SUPERSEDED, "The voters have chosen another history than this server's");
        }
        VotingState next = order == 0 && !diverges && !own.damaged()
                ? new Voting(true)
                : new Supporting(
                        state.reason(),
                        best.epoch(),
                        best.last(),
                        membership.configurations().voterIds());
        if (!(state instanceof Voting) && !next.equals(state)) {
            outbox.emit(new Effect.HistoryChosen(call.best().voter(), best.last()));
            transitionTo(next);
            publish();
        }
    }

    private void transitionTo(VotingState next) {
        if (next.reason() != state.reason()) {
            outbox.emit(new Effect.SaveRejoin(next.reason()));
        }
        state = next;
    }

    // ---- joining a leader

    /// This server begins to lead, or to look for a leader.
    public void setLeading(boolean leading) {
        lineage.setLeading(leading);
        if (leading) {
            rollbacks.onJoining();
        }
        publish();
    }

    /// A leader has admitted this server, which is about to write to its disk. Without the marker, a part of the
    /// leader's history would look like a whole one after a crash.
    ///
    /// @param historyId from LEADERINFO
    public void onAdmitted(long historyId) {
        lineage.setLeadersId(historyId);
        Rejoin reason = state.reason();
        if (reason == Rejoin.DAMAGED) {
            abandonHistory(Zxid.UNKNOWN);
            state = state instanceof Supporting(var ignored, long epoch, Zxid zxid, List<ServerId> rollCall)
                    ? new Supporting(Rejoin.EMPTY, epoch, zxid, rollCall)
                    : new Abstaining(Rejoin.EMPTY);
        }
        rollbacks.onJoining();
        if (reason != Rejoin.NONE) {
            outbox.emit(new Effect.SaveRejoin(reason));
        }
        publish();
    }

    /// The leader begins to send its history. The id is saved before the epoch and the txns, so that each later leader
    /// has it. LEADERINFO is too early: that leader may yet find that a follower is ahead of it.
    public void onSynchronizing() {
        if (!lineage.hasTxns() && state.reason() != Rejoin.SUPERSEDED) {
            lineage.beginWithIdOf(election.leader());
            publish();
        }
    }

    /// Whether this server's files are of no use to its leader, whatever their zxids.
    public boolean hasDiverged() {
        return state.reason() == Rejoin.SUPERSEDED || isForeign(lineage.summaryOf(election.leader()));
    }

    /// Call before the files are replaced.
    ///
    /// @param snapshot the zxid of the leader's snapshot; {@link Zxid#UNKNOWN} if damaged files are set aside
    public void abandonHistory(Zxid snapshot) {
        HistorySummary own = lineage.summary(state);
        if (!isForeign(lineage.summaryOf(election.leader()))) {
            rollbacks.keepIfLost(snapshot);
            if (state.reason() == Rejoin.SUPERSEDED) {
                lineage.beginWithIdOf(election.leader());
            }
            return;
        }
        // The marker outlasts a crash, after which the id no longer shows that the files are foreign.
        if (!own.damaged() && state.reason() != Rejoin.SUPERSEDED) {
            abstain(Rejoin.SUPERSEDED, "The leader has another history than this server's data directory");
        }
        if (own.written()) {
            outbox.emit(new Effect.KeepLostWrites(own.last(), snapshot));
        }
        marks.forgetOthers();
        rollbacks.forgetOwnHistory();
        reports.forgetHistory(own.epoch());
        lineage.beginWithIdOf(election.leader());
        publish();
    }

    /// This server has a leader's history and epoch on disk.
    public void onSynchronized() {
        if (!(state instanceof Voting)) {
            transitionTo(new Voting(false));
        }
        lineage.onSynchronized();
        if (lineage.hasTxns() || self.equals(election.leader())) {
            reports.enroll(election.leader());
        } else {
            // A former member takes its history id as final, but a first leader may yet fail to get a quorum.
            reports.enrollLater();
        }
        rollbacks.onSynchronized();
        adoptLeadersId();
    }

    /// Call again at UPTODATE: a first leader reports its final id only when it has established its epoch.
    public void adoptLeadersId() {
        ServerId leader = election.leader();
        if (leader != null && knowsItsLeader()) {
            lineage.adoptIdOf(leader);
        }
        publish();
    }

    /// An observer master may follow another leader than the one that its observer found in the election.
    private boolean knowsItsLeader() {
        return !(usesObserverMasters && membership.isObserver());
    }

    // ---- reports

    /// What this server tells the others.
    public PeerReport report() {
        return report;
    }

    /// Call after the marker is saved: the next start ignores a roster that does not fit the history of a voting
    /// server.
    public void publish() {
        reports.save();
        updateReport();
    }

    private void updateReport() {
        checkSupport();
        PeerReport current = reports.own(state instanceof Abstaining, state instanceof Voting && lineage.offersId());
        isUnannounced |= !current.equals(report.with(false, null, null));
        report = rollbacks.isEnabled()
                ? current.with(state.reason() == Rejoin.OUTDATED, marks.toReport(), lineage.summary(state))
                : current;
        election.notifier().setReport(report);
    }

    /// Sends a changed report to the other voters. Without an election they would not get it.
    public void announceChanges() {
        if (!reports.isEnrolled()) {
            // A reconfiguration can make this server a voter, or one of several, without a new synchronization.
            reports.enroll(election.leader());
            publish();
            isUnannounced |= !report.formerMembers().isEmpty();
        }
        if (isUnannounced) {
            isUnannounced = false;
            election.notifier().announceState();
        }
    }

    /// @param hasLeader whether this server is in the broadcast phase, so that a quorum evidently exists
    public Rejoining rejoining(boolean hasLeader) {
        return reports.rejoining(state.reason(), state instanceof Abstaining, hasLeader);
    }
}
