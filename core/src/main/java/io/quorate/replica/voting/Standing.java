package io.quorate.replica.voting;

import io.quorate.model.ServerId;
import io.quorate.protocol.peer.ElectionNotification;
import io.quorate.protocol.peer.HistorySummary;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.peer.PeerReport;
import io.quorate.replica.Effect;
import io.quorate.replica.Impasse;
import io.quorate.replica.Recovered;
import io.quorate.replica.Rejoin;
import io.quorate.replica.Rejoining;
import io.quorate.replica.Settings;
import io.quorate.replica.history.History;
import io.quorate.replica.membership.Membership;
import io.quorate.replica.membership.Oracle;
import io.quorate.replica.peers.OwnFork;
import io.quorate.replica.peers.PeerReports;
import io.quorate.replica.step.Outbox;
import io.quorate.replica.step.ReplicaClock;
import io.quorate.replica.voting.VotingState.Abstaining;
import io.quorate.replica.voting.VotingState.Voting;
import io.quorate.session.LocalSessions;
import io.quorate.zab.election.Election;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Exchanges reports with the other servers, and derives this server's {@link VotingState} from them.
///
/// A vote counts only if the server is also a voter of the active or the proposed configuration, so never that of an
/// observer. `Eligibility` and `VoteOrder` decide who can be elected.
public final class Standing {
    /// Voters tell a non-voter only what it asks, and its advice must not outlast their wait.
    private static final long NON_VOTER_ASKS_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final ServerId self;
    private final History history;
    private final Membership membership;
    private final PeerReports reports;
    private final OwnFork fork;
    private final Impasses impasses;
    private final Abstentions abstentions;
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
        this.election = election;
        this.clock = clock;
        this.outbox = outbox;
        marks = new Marks(self, recovered, history, membership, reports);
        right = new VotingRight(
                self,
                settings.guards().needsAllVotersFirst(),
                recovered,
                history,
                membership,
                reports,
                localSessions,
                outbox);
        lineage = new Lineage(settings, recovered.readable(), history, membership, reports, marks, fork, right, clock);
        if (marks.wasStandalone()) {
            HistorySummary own = lineage.summary();
            long historyId = own.origin().historyId();
            fork.onFoundStandalone(historyId == 0 ? own.origin().oldestMillis() : historyId, own.written());
        }

        ForkPeers peers = new ForkPeers(self, fork, lineage, membership, clock);
        forks = new ForkElection(self, recovered, fork, right, lineage, history, membership, reports, peers, oracle);
        configs = new ForkConfigs(
                self, fork, forks, peers, history, membership, reports, marks::committed, this::hasYieldedTo);
        configs.onRecovered(recovered.tree());
        announcer = new MarkAnnouncer(settings, marks, election, clock, outbox, this::updateSupportAndReport);
        rollbacks = new Rollbacks(settings, marks, history, election, clock, outbox, announcer);
        abstentions = new Abstentions(
                self, history, membership, reports, fork, right, lineage, marks, announcer, rollbacks, election);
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
        boolean hadSurvivor = forks.servingSurvivor() != null;
        if (isOtherMember(from)) {
            lineage.onNotification(from, notification);
            forks.onNotification(from, notification);
            if (isBroadcasting && from.equals(election.leader()) && joining.knowsItsLeader()) {
                lineage.adoptIdOf(from);
            }
        }
        // The votes that have arrived before the survivor's notification must not count either.
        return onReport(from, notification.report(), lineage.summaryOf(from))
                || (!hadSurvivor && forks.servingSurvivor() != null);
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
                abstentions.onReportOutsideFork(from, theirs);
            } else {
                abstentions.onReportOfMember(from, theirs, theirHistory);
            }
            reviewForks();
        }
        publish();
        return !state().equals(before) || wasOutvoted != forks.isOutvoted();
    }

    /// A learner keeps the vote with which it has chosen its leader.
    private void reviewForks() {
        if (election.isSearching() || (fork.isOpen() && lineage.isLeading() && !announcer.isBroadcasting())) {
            forks.review();
        }
    }

    private void endForkIfShared() {
        if (fork.isOpen() && membership.isReconfigurable() && announcer.isBroadcasting()) {
            configs.endForkIfShared();
        }
    }

    private boolean hasYieldedTo(PeerReport leaders) {
        return (forks.isOutvoted() && !forks.guardsWrites())
                || (state().reason() == Rejoin.SUPERSEDED && lineage.isForeign(lineage.summaryIn(leaders)));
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
        if (found != null
                && election.isSearching()
                && (membership.isObserver()
                        || found.cause() == Impasse.Cause.SERVES_ALONE
                        || found.cause() == Impasse.Cause.RECOVERED_ALONE)) {
            election.resendWithin(NON_VOTER_ASKS_NANOS, clock.nowNanos());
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
        if (fork.isOpen()
                && rollbacks.isEnabled()
                && fork.current().written()
                && !report.forkOrNone().written()) {
            // The other members of a fork may follow another leader, and must report that it lacks this write.
            publish();
            isUnannounced = true;
            election.notifier().announceStateToObservers();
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
