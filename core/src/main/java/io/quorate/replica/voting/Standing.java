package io.quorate.replica.voting;

import io.quorate.model.Sentence;
import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.ElectionNotification;
import io.quorate.protocol.peer.HistorySummary;
import io.quorate.protocol.peer.Lineage;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.peer.PeerReport;
import io.quorate.protocol.peer.Progress;
import io.quorate.protocol.peer.ServerState;
import io.quorate.replica.Effect;
import io.quorate.replica.FailoverSettings;
import io.quorate.replica.Impasse;
import io.quorate.replica.Recovered;
import io.quorate.replica.Rejoin;
import io.quorate.replica.Rejoining;
import io.quorate.replica.Settings;
import io.quorate.replica.history.History;
import io.quorate.replica.membership.Membership;
import io.quorate.replica.membership.Oracle;
import io.quorate.replica.peers.PeerReports;
import io.quorate.replica.step.Outbox;
import io.quorate.replica.step.ReplicaClock;
import io.quorate.replica.voting.VotingState.Abstaining;
import io.quorate.replica.voting.VotingState.Supporting;
import io.quorate.replica.voting.VotingState.Voting;
import io.quorate.session.LocalSessions;
import io.quorate.zab.election.Election;
import io.quorate.zab.quorum.Configurations;
import io.quorate.zab.quorum.EnsembleConfig;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Exchanges reports with the other servers, and derives this server's {@link VotingState} from them. A method for an
/// event returns whether the state has changed, so that its caller must look for a leader again.
///
/// A vote counts only if the server is also a voter of the active or the proposed configuration, so never that of an
/// observer. `Eligibility` and `VoteOrder` decide who can be elected.
public final class Standing {
    /// A server that waits learns only by asking that its advice is out of date.
    private static final long WAITING_ASKS_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final ServerId self;
    private final History history;
    private final Membership membership;
    private final PeerReports reports;
    private final VotingRight right;
    private final OwnHistory own;
    private final Answers answers;
    private final Verdicts verdicts;
    private final MemberLists memberLists;
    private final Joining joining;
    private final Marks marks;
    private final MarkAnnouncer announcer;
    private final Rollbacks rollbacks;
    private final Election election;
    private final ReplicaClock clock;
    private final Outbox outbox;
    private final boolean mayBeginByMajority;

    private @Nullable Impasse impasse;
    private @Nullable Impasse reportedImpasse;
    private PeerReport report = PeerReport.NONE;
    private PeerReport announced = PeerReport.NONE;
    private @Nullable Configurations reviewedWith;
    private boolean hasNews;
    private boolean isServing;
    private boolean isBroadcasting;
    private boolean hasWrongTree;

    public Standing(
            Settings settings,
            Recovered recovered,
            History history,
            Membership membership,
            PeerReports reports,
            Oracle oracle,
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
        boolean mayStartEmpty = recovered.mayStartEmpty() || recovered.declaredNew();
        mayBeginByMajority = mayStartEmpty && !settings.guards().needsAllVotersFirst();
        marks = new Marks(self, recovered, history, membership, reports);
        right = new VotingRight(
                recovered.mayVote() ? new Voting(recovered.declaredNew()) : new Abstaining(recovered.rejoin()),
                localSessions,
                outbox);
        own = new OwnHistory(settings, recovered.readable(), history, membership, reports, marks, right, clock);
        answers = new Answers(membership);
        verdicts = new Verdicts(own, answers, right, marks, membership, oracle, mayStartEmpty);
        memberLists = new MemberLists(own, answers, right, membership);
        announcer = new MarkAnnouncer(settings, marks, election, clock, outbox, this::updateReport);
        rollbacks = new Rollbacks(settings, marks, history, election, clock, outbox, announcer);
        joining = new Joining(own, answers, right, marks, rollbacks, history, election, outbox, this::publish);
    }

    /// Call once, before the first election.
    public void start() {
        own.onStart();
        // Weights that make an empty server a quorum are left over from a recovery.
        EnsembleConfig config = membership.config();
        boolean hasLeftOverWeights = Membership.hasVersion(config) && config.voters() > 1 && own.isQuorumAlone();
        if (rollbacks.isEnabled() && isEmptyVoter() && (!mayBeginByMajority || hasLeftOverWeights)) {
            right.awaitRollCall();
        }
        updateReport();
    }

    public VotingState state() {
        return right.state();
    }

    public MarkAnnouncer announcer() {
        return announcer;
    }

    public MemberLists memberLists() {
        return memberLists;
    }

    public Joining joining() {
        return joining;
    }

    public Rollbacks rollbacks() {
        return rollbacks;
    }

    /// Whether this server's tree is known to differ from its last leader's. As a leader it would spread that tree.
    public boolean hasWrongTree() {
        return hasWrongTree;
    }

    public void setWrongTree(boolean isWrong) {
        hasWrongTree = isWrong;
    }

    // ---- the reports of the others

    public boolean onNotification(ServerId from, ElectionNotification notification) {
        VotingState before = state();
        reports.onReport(from, notification.report(), clock.wallMillis());
        if (rollbacks.isEnabled() && isOtherMember(from)) {
            answers.onNotification(from, notification, own.answer());
            Answer sender = answers.of(from);
            if (sender != null && notification.state() != ServerState.LOOKING) {
                obeyRecovery(sender, notification.report());
            }
            onReport(from, sender, notification.report());
        }
        judge(election.isSearching());
        return !state().equals(before);
    }

    public boolean onLearnerInfo(PeerMessage.LearnerInfo info) {
        VotingState before = state();
        reports.onReport(info.server(), info.report(), clock.wallMillis());
        if (rollbacks.isEnabled() && isOtherMember(info.server())) {
            onReport(info.server(), Answer.of(info.server(), info.report()), info.report());
        }
        // ZooKeeper may get its copy before it is a member. A backup connects as an observer.
        if (info.report().lineage() == null && (!info.observer() || isOtherMember(info.server()))) {
            own.onZooKeeperHasCopy();
        }
        publish();
        return !state().equals(before);
    }

    public void onPeerLost(ServerId peer) {
        answers.onLost(peer);
        hasNews = true;
    }

    private boolean isOtherMember(ServerId server) {
        return !server.equals(self) && membership.configurations().member(server) != null;
    }

    private boolean isEmptyVoter() {
        return right.reason() == Rejoin.NONE && own.isEmpty() && isVoter(self);
    }

    private boolean isVoter(ServerId server) {
        return membership.configurations().isVoter(server);
    }

    private void obeyRecovery(Answer sender, PeerReport theirs) {
        if (theirs.recoveredEpoch() > 0 && !sender.history().isGivenUp() && sender.replaces(own.answer())) {
            String cause = "Server " + sender.server() + " serves the recovery in epoch " + theirs.recoveredEpoch();
            right.giveUp(own.answer(), sender, cause + ", in which this server has not taken part");
        }
    }

    private void onReport(ServerId from, @Nullable Answer sender, PeerReport theirs) {
        Progress progress = theirs.progress();
        boolean isForeign = sender != null
                && (sender.isForeignTo(own.answer()) || sender.history().isGivenUp());
        // The marks of a foreign history are of other servers with the same ids.
        announcer.onReport(from, isForeign && progress != null ? Progress.NONE : progress);
        if (sender == null) {
            return;
        }
        Lineage lineage = sender.lineage();
        if (!isForeign
                && lineage.hasHadZooKeeper()
                && lineage.id() == own.lineage().id()) {
            own.onZooKeeperHasCopy();
        }
        // A server that has its leader's history ignores its mark, because it lacks nothing.
        Progress.Mark mark = isForeign || progress == null || isServing ? Progress.Mark.NONE : progress.markOf(self);
        boolean hasLostTxns = marks.takeProofOfRollback(mark) && right.reason() == Rejoin.NONE && !right.isConfirmed();
        HistorySummary summary = sender.history();
        boolean hasData = summary.isGivenUp() ? summary.written() : summary.hasTxns();
        if (isEmptyVoter() && (hasLostTxns || (hasData && isVoter(from)))) {
            right.abstain(Rejoin.EMPTY);
            outbox.explain(Sentence.of("is empty, and %s has data: votes once it has a leader's history", from));
        } else if (hasLostTxns && !own.isEmpty()) {
            right.abstain(Rejoin.OUTDATED);
            outbox.warn(
                    "This server has gone back in time: server %s knows a later state of it, at zxid %s, so its data directory is an older copy. It serves no clients and cannot lead until it has a leader's history"
                            .formatted(from, mark.zxid()));
        }
    }

    /// Call after each step.
    public boolean review() {
        VotingState before = state();
        if (hasNews || election.isSearching()) {
            judge(election.isSearching());
        }
        if (impasse != null && election.isSearching() && impasse.cause() != Impasse.Cause.WRONG_TREE) {
            election.resendWithin(WAITING_ASKS_NANOS, clock.nowNanos());
        }
        if (!Objects.equals(impasse, reportedImpasse)) {
            reportedImpasse = impasse;
            outbox.emit(new Effect.ImpasseChanged(impasse));
        }
        return !state().equals(before);
    }

    /// A learner keeps the vote with which it has chosen its leader.
    private void judge(boolean isLooking) {
        hasNews = false;
        impasse = null;
        boolean isLeading = election.state() == ServerState.LEADING;
        if (rollbacks.isEnabled() && isLooking) {
            impasse = verdicts.whileLooking(history.isIdle());
        } else if (rollbacks.isEnabled() && isLeading && verdicts.mustLeaderStop()) {
            right.limitTo(new Abstaining(right.reason()));
        } else if (rollbacks.isEnabled() && isServing) {
            if (own.lineage().id() == 0) {
                own.name(answers.sideOf(election.vote().leader()), isLeading);
            }
            // An observer would not learn that a wait has ended. Before the broadcast, the quorum may yet fail.
            impasse = isVoter(self) && isBroadcasting ? verdicts.whileServing() : null;
        }
        if (impasse == null && hasWrongTree && isLooking) {
            impasse = new Impasse(Impasse.Cause.WRONG_TREE, List.of(self), self, history.lastLogged());
        }
        publish();
    }

    /// The operator's `quorate rejoin`.
    public boolean onRejoinRequested() {
        boolean waits = impasse != null && election.isSearching() && impasse.awaitsRejoinOf(self);
        boolean isDone = waits || right.reason() == Rejoin.SUPERSEDED;
        if (waits) {
            right.giveUp(own.answer(), own.answer(), "An operator has run quorate rejoin");
            publish();
        }
        outbox.emit(new Effect.RejoinAnswered(
                isDone ? null : isServing ? "it serves clients" : "it does not wait for another history"));
        return waits;
    }

    /// Whether this server must ignore a notification, as an election with it would overwrite one of two histories.
    public boolean ignores(ServerId from, ElectionNotification notification) {
        boolean isVote = isVoter(from) && !notification.vote().zxid().equals(Zxid.UNKNOWN);
        if (!rollbacks.isEnabled() || !election.isSearching() || !isVote) {
            return false;
        }
        Answer candidate = answers.of(notification.vote().leader());
        if (notification.state() != ServerState.LOOKING) {
            boolean waits = impasse != null && impasse.cause() == Impasse.Cause.OTHER_HISTORY;
            return waits || (candidate != null && own.answer().staysApartFrom(candidate));
        }
        Answer wanted = state() instanceof Supporting support ? support.winner() : own.answer();
        Answer sender = answers.of(from);
        return (candidate != null && candidate.isForeignTo(wanted))
                || (sender != null && sender.history().votes() && sender.isForeignTo(wanted));
    }

    /// Whether a learner has chosen this leader without knowing that it has another history.
    public boolean rejects(PeerMessage.LearnerInfo info) {
        Answer learner = Answer.of(info.server(), info.report());
        if (learner == null || !rollbacks.isEnabled() || !learner.isForeignTo(own.answer())) {
            return false;
        }
        // Its notification will stop a leader without writes, even if its files are damaged.
        boolean hasOnlyWrites = learner.isUsed() && !own.answer().isUsed() && isVoter(info.server());
        return learner.history().votes() || hasOnlyWrites || learner.staysApartFrom(own.answer());
    }

    /// The same for ZooKeeper, whose FOLLOWERINFO does not show its history. It must not count for the first quorum.
    public boolean rejects(ServerId learner, PeerMessage.AckEpoch ack) {
        Answer known = answers.of(learner);
        return (known == null || known.isZooKeeper())
                && ack.currentEpoch().isPresent()
                && own.lineage().origin() != Lineage.Origin.RECOVERY
                && Answer.ofZooKeeper(learner, ack.currentEpoch().getAsLong(), ack.lastZxid())
                        .staysApartFrom(own.answer());
    }

    // ---- changes of role

    public void onNewRole(FailoverSettings failover) {
        isServing = false;
        isBroadcasting = false;
        hasNews = true;
        announcer.setHeartbeat(failover);
    }

    /// This server begins to lead, or to look for a leader.
    public void setLeading(boolean leading) {
        if (leading) {
            rollbacks.onJoining();
        } else {
            own.onLooking();
        }
        judge(!leading);
    }

    /// This server leads `epoch`, and has not adopted it yet.
    public void beforeLeading(long epoch) {
        own.beforeLeading(epoch);
        publish();
    }

    /// This server has a leader's history and epoch on disk.
    public void onSynchronized() {
        isServing = true;
        right.onSynchronized();
        answers.onSynchronized(own.answer());
        rollbacks.onSynchronized();
        own.onMembers();
        hasNews = true;
        publish();
    }

    /// Call after each step of the broadcast phase. Without an election, the others would not get a changed report.
    @SuppressWarnings("ReferenceEquality") // configurations and reports are immutable, and are replaced
    public void onBroadcasting() {
        hasNews |= !isBroadcasting;
        isBroadcasting = true;
        if (reviewedWith != membership.configurations()) {
            reviewedWith = membership.configurations();
            own.onMembers();
            publish();
        }
        if (announced != report && !report.saysTheSameAs(announced)) {
            election.notifier().announceState();
            if (own.lineage().isNew()) {
                // They may be the former voters, with a leader of their own.
                election.notifier().announceStateToObservers();
            }
        }
        announced = report;
    }

    public PeerReport report() {
        return report;
    }

    /// Saves the roster, and updates what depends on it.
    public void publish() {
        reports.save();
        updateReport();
    }

    private void updateReport() {
        Lineage lineage = own.lineage();
        boolean votes = state() instanceof Voting;
        // A reported recovery stops the servers that it replaces, so it is reported only once it has served.
        long recoveredEpoch = votes && (isServing || !lineage.isNew()) ? lineage.recoveredEpoch() : 0;
        List<ServerId> enrolled =
                votes && own.hasTxns() && !lineage.isNew() ? membership.config().voterIds() : List.of();
        report = reports.own(
                state() instanceof Abstaining, recoveredEpoch, rollbacks.isEnabled() ? enrolled : List.of());
        if (rollbacks.isEnabled()) {
            Answer answer = own.answer(verdicts.isDisputed());
            report = report.with(
                    right.reason() == Rejoin.OUTDATED, marks.toReport(), answer.history(), answer.lineage());
        }
        election.notifier().setReport(report);
        election.notifier().setHidesConfigVersion(memberLists.hidesVersion());
    }

    /// @param hasLeader whether this server is in the broadcast phase, so that a quorum evidently exists
    public Rejoining rejoining(boolean hasLeader) {
        return reports.rejoining(
                right.reason(), right.reason() != Rejoin.NONE && state() instanceof Abstaining, hasLeader);
    }
}
