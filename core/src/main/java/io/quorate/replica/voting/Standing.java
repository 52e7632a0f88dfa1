package io.quorate.replica.voting;

import io.quorate.model.ServerId;
import io.quorate.protocol.peer.ElectionNotification;
import io.quorate.protocol.peer.Fork;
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
import io.quorate.replica.state.Oracle;
import io.quorate.replica.state.Outbox;
import io.quorate.replica.state.OwnFork;
import io.quorate.replica.state.PeerReports;
import io.quorate.replica.state.ReplicaClock;
import io.quorate.replica.voting.VotingState.Abstaining;
import io.quorate.replica.voting.VotingState.Voting;
import io.quorate.session.LocalSessions;
import io.quorate.zab.election.Election;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Exchanges reports with the other servers, and derives this server's {@link VotingState} from them.
///
/// A vote counts only if the server is also a voter of the active or the proposed configuration, so never that of an
/// observer. `Eligibility` and `VoteOrder` decide who can be elected.
public final class Standing {
    /// Voters tell an observer only what it asks, and its advice must not outlast their wait.
    private static final long OBSERVER_ASKS_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final ServerId self;
    private final History history;
    private final Membership membership;
    private final PeerReports reports;
    private final OwnFork fork;
    private final Impasses impasses;
    private final ForkElection forks;
    private final ForkConfigs configs;
    private final VotingRight right;
    private final Joining joining;
    private final Lineage lineage;
    private final Marks marks;
    private final MarkAnnouncer announcer;
    private final Rollbacks rollbacks;
    private final Election election;
    private final ReplicaClock clock;
    private final Outbox outbox;
    private final boolean isReconfigurable;

    private @Nullable Impasse impasse;
    private PeerReport report = PeerReport.NONE;
    private boolean isUnannounced;
    private boolean hasWrongTree;

    public Standing(
            Settings settings,
            Recovered recovered,
            History history,
            Membership membership,
            PeerReports reports,
            OwnFork fork,
            Oracle oracle,
            LocalSessions localSessions,
            Election election,
            ReplicaClock clock,
            Outbox outbox) {
        self = settings.self();
        this.history = history;
        this.membership = membership;
        this.reports = reports;
        this.fork = fork;
        isReconfigurable = settings.membership().reconfigurable();
        this.election = election;
        this.clock = clock;
        this.outbox = outbox;
        marks = new Marks(self, recovered, history, membership, reports);
        right = new VotingRight(self, recovered, history, membership, reports, localSessions, outbox);
        lineage = new Lineage(settings, recovered.readable(), history, membership, reports, marks, fork, right, clock);
        if (marks.wasStandalone()) {
            HistorySummary own = lineage.summary();
            long historyId = own.origin().historyId();
            fork.onFoundStandalone(historyId == 0 ? own.origin().oldestMillis() : historyId, own.written());
        }

        ForkPeers peers = new ForkPeers(self, fork, lineage, membership);
        forks = new ForkElection(self, recovered, fork, right, lineage, history, membership, reports, peers, oracle);
        configs = new ForkConfigs(fork, forks, history, membership, reports, marks::committed);
        configs.onRecovered(recovered.tree());
        announcer = new MarkAnnouncer(settings, marks, election, clock, outbox, this::updateSupportAndReport);
        rollbacks = new Rollbacks(settings, marks, history, election, clock, outbox, announcer);
        joining = new Joining(
                settings,
                right,
                lineage,
                marks,
                rollbacks,
                fork,
                forks,
                configs,
                reports,
                history,
                membership,
                election,
                outbox,
                this::publish);
        impasses = new Impasses(
                self,
                recovered.mayStartEmpty(),
                isReconfigurable,
                history,
                membership,
                election,
                fork,
                forks,
                peers,
                lineage,
                right,
                announcer,
                this::report,
                this::publish);
        forks.review();
        updateSupportAndReport();
    }

    public VotingState state() {
        return right.state();
    }

    public MarkAnnouncer announcer() {
        return announcer;
    }

    public ForkConfigs configs() {
        return configs;
    }

    public ForkElection forks() {
        return forks;
    }

    /// Whether this server's tree is known to differ from its last leader's. As a leader it would spread that tree.
    public boolean hasWrongTree() {
        return hasWrongTree;
    }

    public void setWrongTree(boolean isWrong) {
        hasWrongTree = isWrong;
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
            forks.onNotification(from, notification);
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
        boolean wasOutvoted = forks.isOutvoted();
        reports.onReport(from, theirs, clock.wallMillis());
        if (rollbacks.isEnabled() && isOtherMember(from)) {
            if (fork.isOpen() && !right.isRejoining() && !forks.isSharedBy(from)) {
                onReportOutsideFork(from, theirs);
            } else {
                onReportOfMember(from, theirs, theirHistory);
            }
            reviewForks();
        }
        publish();
        return !state().equals(before) || wasOutvoted != forks.isOutvoted();
    }

    /// The roster and the marks describe the base at most, which `ForkRules` checks. Only a recovery overrules
    /// a fork.
    private void onReportOutsideFork(ServerId from, PeerReport theirs) {
        announcer.onReport(from, withoutMarks(theirs.progress()));
        if (lineage.isAboutOwnHistory(theirs, true) && !isReplacedRecovery(from, theirs)) {
            reports.onRoster(from, theirs);
            abstainByRoster(from);
        }
    }

    private void onReportOfMember(ServerId from, PeerReport theirs, @Nullable HistorySummary theirHistory) {
        boolean isForeign = lineage.isForeign(theirHistory);
        if (lineage.isAboutOwnHistory(theirs, isForeign) && !isReplacedRecovery(from, theirs)) {
            reports.onRoster(from, theirs);
        }
        abstainByRoster(from);
        // The marks of a foreign history are of other servers with the same ids.
        announcer.onReport(from, isForeign ? withoutMarks(theirs.progress()) : theirs.progress());
        if (!isForeign) {
            abstainIfOlderCopy(from, theirs.progress());
        }
        if (theirHistory != null && state() instanceof Voting) {
            abstainIfOtherHistoryWins(from, theirs, theirHistory);
        }
    }

    /// Whether a forgotten observer has a recovery that a restore of the voters has since replaced.
    private boolean isReplacedRecovery(ServerId from, PeerReport theirs) {
        Fork own = fork.current();
        return own.kind() == Fork.Kind.RESTORE
                && theirs.recoveredEpoch() > history.currentEpoch()
                && theirs.forkOrNone().kind() == Fork.Kind.RECOVERY
                && theirs.forkOrNone().baseEpoch() < own.firstEpoch()
                && !membership.configurations().isVoter(from);
    }

    private static @Nullable Progress withoutMarks(@Nullable Progress progress) {
        return progress == null ? null : new Progress(Map.of(), progress.epochs());
    }

    /// A learner keeps the vote with which it has chosen its leader.
    private void reviewForks() {
        if (election.isSearching() || (fork.isOpen() && lineage.isLeading() && !announcer.isBroadcasting())) {
            forks.review();
        }
    }

    private void endForkIfShared() {
        if (fork.isOpen() && isReconfigurable && announcer.isBroadcasting()) {
            configs.endForkIfShared();
        }
    }

    private void abstainByRoster(ServerId from) {
        boolean isEmpty = history.currentEpoch() == 0 && !lineage.hasTxns();
        if (lineage.summary().epoch() < reports.recoveredEpoch()) {
            // The operator has accepted the loss of this server's last txns.
            rollbacks.forgetOwnHistory();
            if (!right.isRejoining() || state().reason() == Rejoin.OUTDATED) {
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
    private void abstainIfOtherHistoryWins(ServerId from, PeerReport theirReport, HistorySummary theirs) {
        HistorySummary own = lineage.summary();
        boolean mayWin = membership.configurations().isVoter(from) && theirs.epoch() >= theirReport.recoveredEpoch();
        boolean isFork = theirReport.forkOrNone().open();
        // A server without a leader may merely lag behind the first write.
        boolean isUnused = own.provisional()
                && !own.written()
                && ((lineage.isLeading() && lineage.hasTxns()) || announcer.isBroadcasting());
        boolean yields = (own.yieldsTo(theirs) && !(isFork && reports.isEnrolled(from)))
                || (isUnused && theirs.written() && !theirs.damaged() && lineage.isUnrelatedTo(theirReport));
        if (mayWin && yields) {
            right.supersede(
                    "Server %s has another history, which this server lacked when it began its own".formatted(from));
        } else if (theirs.isForeignTo(own)
                && lineage.isServedByQuorum(
                        other -> other.isForeignTo(own) && (membership.isObserver() || !other.yieldsTo(own)))) {
            right.supersede("The ensemble has another history than this server's data directory");
        }
    }

    /// Whether this server must ignore a notification, as an election with it would overwrite one of two histories.
    public boolean ignores(ServerId from, ElectionNotification notification) {
        HistorySummary sender =
                isOtherMember(from) ? lineage.summaryOf(from) : lineage.summaryIn(notification.report());
        boolean isForeign = state() instanceof Voting
                && election.isSearching()
                && (votesWithForeign(sender)
                        || votesWithForeign(
                                lineage.summaryOf(notification.vote().leader())));
        return isForeign || (election.isSearching() && forks.ignores(from, notification));
    }

    /// Whether a learner has taken part in the election without knowing that its history is foreign.
    public boolean rejects(PeerMessage.LearnerInfo info) {
        return votesWithForeign(lineage.summaryIn(info.report())) || forks.rejects(info);
    }

    private boolean votesWithForeign(@Nullable HistorySummary theirs) {
        return theirs != null && theirs.votes() && lineage.isForeign(theirs);
    }

    private boolean isOtherMember(ServerId server) {
        return !server.equals(self) && membership.configurations().member(server) != null;
    }

    // ---- regaining the vote without a leader

    /// Holds a roll call if one is needed, and reports what this server waits for. Returns the same as
    /// {@link #onNotification}.
    public boolean holdRollCall() {
        VotingState before = state();
        Impasse found = impasses.find();
        if (found == null && hasWrongTree && election.isSearching()) {
            found = new Impasse(Impasse.Cause.WRONG_TREE, List.of(self), self, history.lastLogged());
        }
        if (found != null && election.isSearching() && membership.isObserver()) {
            election.resendBy(clock.nowNanos() + OBSERVER_ASKS_NANOS);
        }
        if (!Objects.equals(found, impasse)) {
            impasse = found;
            outbox.emit(new Effect.ImpasseChanged(found));
        }
        return !state().equals(before);
    }

    /// This server begins to lead, or to look for a leader.
    public void setLeading(boolean leading) {
        lineage.setLeading(leading);
        if (!leading && rollbacks.isEnabled()) {
            endForkIfShared();
            forks.review();
        }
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
        fork.save();
        updateSupportAndReport();
    }

    private void updateSupportAndReport() {
        right.updateSupport();
        PeerReport current = reports.own(
                state() instanceof Abstaining, state() instanceof Voting && lineage.offersId(), forks.hidesRecovery());
        isUnannounced |= !current.equals(report.with(false, null, null).withFork(null));
        report = rollbacks.isEnabled()
                ? current.with(state().reason() == Rejoin.OUTDATED, marks.toReport(), lineage.summary())
                        .withFork(fork.reported())
                : current;
        election.notifier().setReport(report);
        election.notifier().setHidesConfigVersion(configs.hidesVersion());
    }

    /// Sends a changed report to the other voters. Without an election they would not get it.
    public void announceChanges() {
        if (!reports.isEnrollmentCurrent()) {
            endForkIfShared();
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
        return reports.rejoining(state().reason(), right.isRejoining() && state() instanceof Abstaining, hasLeader);
    }
}
