package io.quorate.replica.voting;

import io.quorate.model.ServerId;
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
import io.quorate.replica.voting.VotingState.Voting;
import io.quorate.session.LocalSessions;
import io.quorate.zab.election.Election;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Exchanges reports with the other servers, and derives this server's {@link VotingState} from them.
///
/// A vote counts only if the server is also a voter of the active or the proposed configuration, so never that of an
/// observer. `Eligibility` and `VoteOrder` decide who can be elected.
public final class Standing {
    private final ServerId self;
    private final History history;
    private final Membership membership;
    private final PeerReports reports;
    private final VotingRight right;
    private final Joining joining;
    private final Lineage lineage;
    private final Marks marks;
    private final MarkAnnouncer announcer;
    private final Rollbacks rollbacks;
    private final Election election;
    private final ReplicaClock clock;
    private final Outbox outbox;
    private final boolean mayStartEmpty;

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
        this.election = election;
        this.clock = clock;
        this.outbox = outbox;
        mayStartEmpty = recovered.mayStartEmpty();
        marks = new Marks(self, recovered, history, membership, reports);
        right = new VotingRight(self, recovered, history, membership, reports, localSessions, outbox);
        lineage = new Lineage(settings, recovered.readable(), history, membership, reports, marks, right, clock);
        announcer = new MarkAnnouncer(settings, marks, election, clock, outbox, this::updateSupportAndReport);
        rollbacks = new Rollbacks(settings, marks, history, election, clock, outbox, announcer);
        joining = new Joining(
                settings, right, lineage, marks, rollbacks, reports, membership, election, outbox, this::publish);
        updateSupportAndReport();
    }

    public VotingState state() {
        return right.state();
    }

    public MarkAnnouncer announcer() {
        return announcer;
    }

    public Joining joining() {
        return joining;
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
            if (isBroadcasting && from.equals(election.leader()) && joining.knowsItsLeader()) {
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
        VotingState before = state();
        boolean isForeign = lineage.isForeign(theirHistory);
        reports.onReport(from, theirs, clock.wallMillis());
        if (rollbacks.isEnabled() && isOtherMember(from)) {
            if (lineage.isAboutOwnHistory(theirs, isForeign)) {
                reports.onRoster(from, theirs);
            }
            abstainByRoster(from);
            Progress progress = theirs.progress();
            if (isForeign) {
                // The marks of a foreign history are of other servers with the same ids.
                announcer.onReport(from, progress == null ? null : new Progress(Map.of(), progress.epochs()));
                abstainIfForeignWins(from, Objects.requireNonNull(theirHistory), theirs.recoveredEpoch());
            } else {
                announcer.onReport(from, progress);
                abstainIfOlderCopy(from, progress);
            }
        }
        publish();
        return !state().equals(before);
    }

    private void abstainByRoster(ServerId from) {
        boolean isEmpty = history.currentEpoch() == 0 && !lineage.hasTxns();
        if (lineage.summary().epoch() < reports.recoveredEpoch()) {
            // The operator has accepted the loss of this server's last txns.
            rollbacks.forgetOwnHistory();
            if (state() instanceof Voting || state().reason() == Rejoin.OUTDATED) {
                right.abstain(
                        Transition.SUPERSEDED,
                        isEmpty ? Rejoin.EMPTY : Rejoin.SUPERSEDED,
                        "Server %s reports a recovery in epoch %d, in which this server has not taken part"
                                .formatted(from, reports.recoveredEpoch()));
            }
        } else if (isEmpty && reports.isEnrolled(self) && right.mayLoseWrites()) {
            right.abstain(
                    Transition.DATA_LOST,
                    Rejoin.EMPTY,
                    "Server %s knows this server as a former member, but its data is gone".formatted(from));
        }
    }

    /// A server that has its leader's history ignores its mark, because it lacks nothing.
    private void abstainIfOlderCopy(ServerId from, @Nullable Progress theirs) {
        Progress.Mark known = theirs == null || announcer.isBroadcasting() ? Progress.Mark.NONE : theirs.markOf(self);
        if (marks.takeProofOfRollback(known) && history.currentEpoch() > 0 && right.mayLoseWrites()) {
            right.abstain(
                    Transition.DATA_LOST,
                    Rejoin.OUTDATED,
                    "This server has gone back in time: server %s knows a later state of it, at zxid %s, so its data directory is an older copy"
                            .formatted(from, known.zxid()));
        }
    }

    /// No history yields to one that no roll call would choose: that of an observer, or from before a recovery.
    private void abstainIfForeignWins(ServerId from, HistorySummary theirs, long recoveredEpoch) {
        boolean mayWin = membership.configurations().isVoter(from) && theirs.epoch() >= recoveredEpoch;
        HistorySummary own = lineage.summary();
        if (own.votes() && mayWin && own.yieldsTo(theirs)) {
            right.supersede(
                    "Server %s has another history, which this server lacked when it began its own".formatted(from));
        } else if (own.votes()
                && lineage.isServedByQuorum(
                        other -> other.isForeignTo(own) && (membership.isObserver() || !other.yieldsTo(own)))) {
            right.supersede("The ensemble has another history than this server's data directory");
        }
    }

    /// Whether this server must ignore a notification, as an election with it would overwrite one of two histories.
    public boolean ignores(ServerId from, ElectionNotification notification) {
        HistorySummary sender =
                isOtherMember(from) ? lineage.summaryOf(from) : lineage.summaryIn(notification.report());
        return state() instanceof Voting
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
        return theirs != null && theirs.votes() && lineage.isForeign(theirs);
    }

    private boolean isOtherMember(ServerId server) {
        return !server.equals(self) && membership.configurations().member(server) != null;
    }

    // ---- regaining the vote without a leader

    /// Holds a roll call if one is needed. Returns the same as {@link #onNotification}.
    public boolean holdRollCall() {
        VotingState before = state();
        Impasse found = null;
        if (election.isSearching() && history.isIdle() && rollbacks.isEnabled()) {
            HistorySummary own = lineage.summary();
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
        return !state().equals(before);
    }

    private void acceptRollCall(RollCall call, HistorySummary own) {
        if (membership.configurations().isVoter(self)
                && call.isNeeded()
                && call.impasse(mayStartEmpty) == null
                && right.acceptRollCall(call.best(), own)) {
            publish();
        }
    }

    /// This server begins to lead, or to look for a leader.
    public void setLeading(boolean leading) {
        lineage.setLeading(leading);
        if (leading) {
            rollbacks.onJoining();
        }
        publish();
    }

    // ---- reports

    /// What this server tells the others.
    public PeerReport report() {
        return report;
    }

    /// Saves the roster, and updates what depends on it.
    public void publish() {
        reports.save();
        updateSupportAndReport();
    }

    private void updateSupportAndReport() {
        right.updateSupport();
        PeerReport current =
                reports.own(state() instanceof Abstaining, state() instanceof Voting && lineage.offersId());
        isUnannounced |= !current.equals(report.with(false, null, null));
        report = rollbacks.isEnabled()
                ? current.with(state().reason() == Rejoin.OUTDATED, marks.toReport(), lineage.summary())
                : current;
        election.notifier().setReport(report);
    }

    /// Sends a changed report to the other voters. Without an election they would not get it.
    public void announceChanges() {
        if (!reports.isEnrollmentCurrent()) {
            // A reconfiguration can make this server a voter, or one of several, without a new synchronization.
            reports.enroll(election.leader());
            publish();
            isUnannounced |= !report.enrolledVoters().isEmpty();
        }
        if (isUnannounced) {
            isUnannounced = false;
            election.notifier().announceState();
        }
    }

    /// @param hasLeader whether this server is in the broadcast phase, so that a quorum evidently exists
    public Rejoining rejoining(boolean hasLeader) {
        return reports.rejoining(state().reason(), state() instanceof Abstaining, hasLeader);
    }
}
