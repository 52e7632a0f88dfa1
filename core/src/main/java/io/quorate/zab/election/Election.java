package io.quorate.zab.election;

import static io.quorate.zab.election.Eligibility.NO_CANDIDATE;

import io.quorate.model.Sentence;
import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.ElectionNotification;
import io.quorate.protocol.peer.HistorySummary;
import io.quorate.protocol.peer.ServerState;
import io.quorate.protocol.peer.Vote;
import io.quorate.zab.quorum.Configurations;
import io.quorate.zab.timer.Timeout;
import io.quorate.zab.timer.Timer;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Fast leader election. One instance lives as long as the server: it looks for a leader on request, and answers
/// other servers' notifications in every state.
///
/// Times are monotonic nanoseconds of the caller's clock.
public final class Election {
    /// How long a majority waits for a better vote. It does not wait if all awaited voters agree.
    static final long FINALIZE_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    /// The backoff for resending a vote while no leader is elected. The interval starts at `minMillis` and
    /// doubles up to `maxMillis`.
    public record ResendBackoff(int minMillis, int maxMillis) {
        long first() {
            return TimeUnit.MILLISECONDS.toNanos(minMillis);
        }

        long after(long nanos) {
            return Math.max(first(), Math.min(2 * nanos, TimeUnit.MILLISECONDS.toNanos(maxMillis)));
        }
    }

    private final ServerId self;
    private final ElectionOutput output;
    private final ResendBackoff backoff;
    private final Notifier notifier;
    private final Echoes echoes;
    private Configurations configurations;
    private VoteOrder order;

    private ServerState state = ServerState.LOOKING;
    private boolean searching;
    private boolean alone;
    private long lastContactNanos;
    private long round;
    private Vote initial;
    private Vote proposal;
    private Vote currentVote;

    /// The votes of the current round.
    private final ReceivedVotes thisRound;

    private final Eligibility eligibility;

    /// The votes of following and leading servers, from any round.
    private final ReceivedVotes outOfElection;

    /// The servers that have disconnected since their last notification.
    private final Set<ServerId> disconnected = new TreeSet<>();

    /// Whether their votes are awaited too, because an election without a wait has led to no epoch. Such a server may
    /// be the best candidate, with only its link to this one broken. Each new round would then fail at once.
    private boolean awaitsDisconnected;

    private final Timer resend = new Timer(Timeout.VOTE_RESEND);
    private long resendIntervalNanos;
    private final Timer finalizeWait = new Timer(Timeout.VOTE_FINALIZE);
    private final Timer lowerRoundPause = new Timer(Timeout.LOWER_ROUND);
    private Candidacy candidacy = new Candidacy();
    private @Nullable Sentence lastCount;

    /// @param maxTxnBytes the largest txn that this server can read; its notifications report this limit
    public Election(
            ServerId self,
            Configurations configurations,
            ResendBackoff backoff,
            int maxTxnBytes,
            ElectionOutput output) {
        this.self = self;
        this.configurations = configurations;
        this.output = output;
        this.backoff = backoff;
        echoes = new Echoes(self, backoff.first() / 2);
        notifier = new Notifier(self, this, configurations, maxTxnBytes, output);
        order = new VoteOrder(configurations);
        thisRound = new ReceivedVotes(configurations);
        eligibility = new Eligibility(self, configurations, thisRound);
        outOfElection = new ReceivedVotes(configurations);
        initial = new Vote(self, Zxid.ZERO, 0, 0);
        proposal = initial;
        currentVote = initial;
    }

    /// Sets the configurations that define the voters. This does not restart a running election.
    public void setConfigurations(Configurations configurations) {
        this.configurations = configurations;
        order = new VoteOrder(configurations);
        thisRound.setConfigurations(configurations);
        outOfElection.setConfigurations(configurations);
        eligibility.setConfigurations(configurations);
        notifier.setConfigurations(configurations);
    }

    public Notifier notifier() {
        return notifier;
    }

    /// Starts a new round. The server votes for itself or, if it is not a voter, for no candidate.
    ///
    /// @param lastZxid the last durable zxid
    public void lookForLeader(Zxid lastZxid, long currentEpoch, long nowNanos) {
        eligibility.reset(null);
        beginSearch(lastZxid, currentEpoch, nowNanos);
    }

    /// Starts a new round in which this server does not vote. It hides its epoch, which ZooKeeper before 3.6 would
    /// adopt.
    public void abstain(long nowNanos) {
        eligibility.reset(null);
        beginSearch(Zxid.UNKNOWN, 0, nowNanos);
    }

    /// Starts a new round in which the server is no candidate, and votes only for a history that has reached
    /// `epoch` and `zxid`.
    public void support(long epoch, Zxid zxid, long nowNanos) {
        eligibility.reset(new Vote(NO_CANDIDATE, zxid, 0, epoch));
        beginSearch(Zxid.ZERO, 0, nowNanos);
    }

    private void beginSearch(Zxid lastZxid, long currentEpoch, long nowNanos) {
        state = ServerState.LOOKING;
        searching = true;
        alone = false;
        lastContactNanos = nowNanos;
        lastCount = null;
        echoes.clear();
        round++;
        thisRound.clear();
        outOfElection.clear();
        initial = eligibility.initialVote(lastZxid, round, currentEpoch);
        currentVote = initial;
        resendIntervalNanos = backoff.first();
        resend.start(nowNanos, resendIntervalNanos);
        finalizeWait.stop();
        candidacy = new Candidacy();
        if (initial.leader().equals(NO_CANDIDATE)) {
            output.explain(
                    Sentence.of("round %d: is not a candidate, and asks the other servers for the leader", round));
        } else if (mayVote()) {
            output.explain(Sentence.of(
                    "round %d: votes for itself (history up to zxid %s of epoch %d)", round, lastZxid, currentEpoch));
        } else {
            output.explain(
                    Sentence.of("does not vote yet: compares its history with the others', or follows their leader"));
        }
        propose(initial);
        countVotes(nowNanos);
    }

    private boolean isObserver() {
        return configurations.current().isObserver(self);
    }

    /// Accepts a leader without an election, such as one that the former leader has designated.
    ///
    /// @param zxid the leader's last zxid, as far as it is known
    /// @param source completes the log line "... according to"
    public void acceptDesignatedLeader(ServerId leader, Zxid zxid, Sentence source) {
        thisRound.clear();
        settle(new Vote(leader, zxid, currentVote.round(), currentVote.peerEpoch()));
        output.explain(Sentence.of("%s is the leader, according to %s", leader, source));
    }

    /// Makes this server the leader without a quorum, because the oracle permits it.
    public void leadAlone() {
        settle(initial);
        alone = true;
        output.explain(
                Sentence.of("leads without an election: the other server does not respond, and the oracle permits it"));
    }

    /// Whether this server leads by {@link #leadAlone}.
    public boolean leadsAlone() {
        return alone;
    }

    /// When the last notification from a voter arrived, or when the election started.
    public long lastContactNanos() {
        return lastContactNanos;
    }

    /// Whether the election started by {@link #lookForLeader} is still running.
    public boolean isSearching() {
        return searching;
    }

    public ServerState state() {
        return state;
    }

    /// The result of the last election, or the initial vote while an election is running.
    public Vote vote() {
        return currentVote;
    }

    Vote latestVote() {
        return searching ? proposal : currentVote;
    }

    /// Whether `voter` voted for the same leader as this server in the last completed election.
    public boolean isElectedBy(ServerId voter) {
        ReceivedVote received = thisRound.of(voter);
        return !searching && received != null && received.vote().leader().equals(currentVote.leader());
    }

    /// Whether this server's last vote was for another server, which is not its leader.
    public boolean hasChangedItsVote() {
        ServerId candidate = proposal.leader();
        return !candidate.equals(currentVote.leader()) && !candidate.equals(self) && !candidate.equals(NO_CANDIDATE);
    }

    /// After synchronization, the advertised vote carries the established epoch, so that a restarted server finds
    /// a majority of equal votes.
    public void adoptEpoch(long epoch) {
        awaitsDisconnected = false;
        currentVote = new Vote(currentVote.leader(), currentVote.zxid(), currentVote.round(), epoch);
    }

    /// When {@link #onTick} is due.
    public long wakeAtNanos() {
        return searching
                ? Math.min(candidacy.endsAtNanos(), Math.min(resend.atNanos(), finalizeWait.atNanos()))
                : Long.MAX_VALUE;
    }

    public void onTick(long nowNanos) {
        if (!searching) {
            return;
        }
        if (finalizeWait.isDue(nowNanos)) {
            finalizeWait.stop();
            if (thisRound.isQuorumFor(ownVote())) {
                decide(proposal);
            } else if (mayVote()
                    && eligibility.mustBecomeCandidate(proposal)
                    && nowNanos >= candidacy.nextStartNanos(nowNanos)) {
                becomeCandidate(nowNanos);
            } else {
                countVotes(nowNanos);
            }
        } else if (nowNanos >= candidacy.endsAtNanos()) {
            withdrawCandidacy(nowNanos);
        } else if (resend.isDue(nowNanos)) {
            resendIntervalNanos = backoff.after(resendIntervalNanos);
            resend.start(nowNanos, resendIntervalNanos);
            notifier.sendToVoters(currentProposal());
        }
    }

    /// Shortens the backoff of a running election.
    public void resendWithin(long delayNanos, long nowNanos) {
        resendIntervalNanos = Math.min(resendIntervalNanos, delayNanos);
        resend.dueBy(nowNanos + delayNanos);
    }

    /// `peer` has disconnected, so its vote is not awaited.
    public void onPeerLost(ServerId peer, long nowNanos) {
        disconnected.add(peer);
        eligibility.setLooking(peer, false);
        if (searching) {
            countVotes(nowNanos);
        }
    }

    /// `peer` is connected, although its notification does not count.
    public void onIgnored(ServerId peer) {
        disconnected.remove(peer);
    }

    /// Whether `peer` has disconnected since its last notification.
    public boolean isDisconnected(ServerId peer) {
        return disconnected.contains(peer);
    }

    private void becomeCandidate(long nowNanos) {
        output.explain(Sentence.of(
                "votes for itself: it may lead in the new configuration, and the others have shorter histories"));
        candidacy.begin(nowNanos);
        initial = new Vote(self, initial.zxid(), round, initial.peerEpoch());
        propose(initial);
        countVotes(nowNanos);
    }

    private void withdrawCandidacy(long nowNanos) {
        output.explain(Sentence.of(
                "no longer votes for itself: servers without the new configuration may elect another leader"));
        candidacy.end(nowNanos);
        initial = new Vote(NO_CANDIDATE, initial.zxid(), round, initial.peerEpoch());
        startRoundAfter(round, nowNanos);
    }

    private void startRoundAfter(long lastRound, long nowNanos) {
        enterRound(lastRound + 1);
        propose(initial);
        countVotes(nowNanos);
    }

    public void onNotification(ServerId from, ElectionNotification notification, long nowNanos) {
        disconnected.remove(from);
        if (!configurations.isVoter(from)) {
            if (notification.state() == ServerState.LOOKING
                    && (!searching || notifier.mayAnswer(from, nowNanos, backoff.first() / 2))) {
                output.send(from, notifier.notification(state, withRound(currentVote, round)));
            }
            return;
        }
        if (!echoes.admit(from, notification, nowNanos)) {
            return;
        }
        if (!from.equals(self)) {
            lastContactNanos = nowNanos;
        }
        eligibility.setLooking(from, notification.state() == ServerState.LOOKING);
        if (!searching) {
            // A voter that suspects a former leader has missed the election.
            boolean hasMissed = notification.suspectsLeader()
                    && !notification.vote().leader().equals(currentVote.leader());
            if (notification.state() == ServerState.LOOKING || hasMissed) {
                output.send(from, notifier.notification(state, currentVote));
            }
            return;
        }
        if (notification.suspectsLeader()) {
            output.send(from, currentProposal());
            return;
        }
        ServerId candidate = notification.vote().leader();
        boolean hasWithdrawn =
                configurations.isVoter(candidate) ? notification.report().rejoining() : candidate.equals(NO_CANDIDATE);
        if (hasWithdrawn && proposal.leader().equals(from)) {
            output.explain(Sentence.of("%s is no longer a candidate: starts a new round", from));
            startRoundAfter(round, nowNanos);
            return;
        }
        if (!configurations.isVoter(candidate)) {
            answerSupporter(from, notification);
            countVotes(nowNanos);
            return;
        }
        if (notification.report().rejoining() && notification.state() != ServerState.LOOKING) {
            return; // a rejoining follower confirms no leader
        }
        ReceivedVote received =
                new ReceivedVote(from, notification.state(), notification.vote(), notification.formatVersion());
        switch (notification.state()) {
            case LOOKING -> onLookingVote(received, nowNanos);
            case FOLLOWING, LEADING -> onFollowingOrLeadingVote(received);
            case OBSERVING -> {
                // Observers do not vote.
            }
        }
    }

    /// A server that has just begun to support a history has started a new round, and has forgotten this server's vote.
    private void answerSupporter(ServerId from, ElectionNotification notification) {
        HistorySummary theirs = notification.report().history();
        if (theirs != null
                && !theirs.votes()
                && notification.vote().leader().equals(NO_CANDIDATE)
                && notification.state() == ServerState.LOOKING
                && proposal.leader().equals(self)
                && mayVote()) {
            output.send(from, currentProposal());
        }
    }

    private void onLookingVote(ReceivedVote received, long nowNanos) {
        Vote vote = received.vote();
        if (vote.leader().equals(self) && !initial.leader().equals(self)) {
            return; // this server is not a candidate, so it cannot be elected
        }
        if (vote.round() < round && !joinsLowerRound(received.from(), nowNanos)) {
            return;
        }
        if (!mayVote() || vote.zxid().equals(Zxid.UNKNOWN)) {
            return;
        }
        if (vote.leader().equals(self) && !hasHistoryOf(vote)) {
            // The vote has a zxid from before this server's log was truncated. It must not be elected with that zxid.
            output.explain(
                    Sentence.of("received a vote for itself with a zxid that it no longer has: starts a new round"));
            startRoundAfter(Math.max(round, vote.round()), nowNanos);
            return;
        }
        boolean joins = vote.round() != round;
        if (joins) {
            enterRound(vote.round());
        }
        ReceivedVote earlier = thisRound.of(received.from());
        thisRound.add(received);
        if (joins || (eligibility.isIneligible(proposal) && !proposal.equals(initial))) {
            finalizeWait.stop();
            propose(isBetter(vote, initial) ? switchTo(received, initial) : initial);
        } else if (isBetter(vote, proposal)) {
            finalizeWait.stop();
            propose(switchTo(received, proposal));
        } else if ((earlier == null || earlier.state() != ServerState.LOOKING) && isBetter(proposal, vote)) {
            // The sender may have missed this server's vote while it still had a leader.
            output.send(received.from(), currentProposal());
        }
        countVotes(nowNanos);
    }

    private void enterRound(long newRound) {
        round = newRound;
        thisRound.clear();
        finalizeWait.stop();
        initial = withRound(initial, round);
    }

    /// Whether to join the lower round of `from`. A candidate does not; it replies with its own round instead. A
    /// server that votes for no candidate does, because the others ignore its round. This is rate-limited, so
    /// that two senders in different rounds cannot keep it busy.
    private boolean joinsLowerRound(ServerId from, long nowNanos) {
        if (!initial.leader().equals(NO_CANDIDATE)) {
            output.send(from, currentProposal());
            return false;
        }
        if (lowerRoundPause.isRunning(nowNanos)) {
            return false;
        }
        lowerRoundPause.start(nowNanos, backoff.first());
        return true;
    }

    private boolean isBetter(Vote vote, Vote than) {
        return !eligibility.isIneligible(vote)
                && (order.beats(vote, than)
                        || (than.leader().equals(NO_CANDIDATE) && eligibility.isOnlyChoice(vote, initial)));
    }

    private void onFollowingOrLeadingVote(ReceivedVote received) {
        Vote vote = received.vote();
        if (vote.leader().equals(self) && !hasHistoryOf(vote)) {
            return; // its disk may have been replaced; the followers will time out and look again
        }
        if (vote.round() == round) {
            thisRound.add(received.ofThisRound());
            if (vote.leader().equals(self) ? isElectedByFollowers(received) : thisRound.confirmsLeaderOf(received)) {
                decide(vote);
                return;
            }
        }
        outOfElection.add(received);
        if (outOfElection.confirmsLeaderOf(received)) {
            round = vote.round();
            decide(vote);
        }
    }

    /// A server may change its vote while its electors already follow it, and they do not vote again. So its first
    /// vote still counts, unless the better candidate has a quorum.
    private boolean isElectedByFollowers(ReceivedVote follower) {
        return thisRound.isQuorumFor(follower)
                || (!thisRound.isQuorumFor(ownVote()) && thisRound.isQuorumWith(self, follower));
    }

    /// Whether this server is a candidate and its history is at least as recent as `vote` claims.
    private boolean hasHistoryOf(Vote vote) {
        return mayVote() && initial.leader().equals(self) && !order.beats(vote, initial);
    }

    private Vote switchTo(ReceivedVote better, Vote than) {
        output.explain(Sentence.of(
                "now votes for %s, as %s says: %s",
                better.vote().leader(), better.from(), order.reason(better.vote(), than)));
        return withRound(better.vote(), round);
    }

    private void propose(Vote vote) {
        proposal = vote;
        notifier.sendToVoters(currentProposal());
    }

    /// Adds this server's own vote, if it is a voter, and checks for a quorum.
    private void countVotes(long nowNanos) {
        if (!mayVote()) {
            return;
        }
        ReceivedVote own = ownVote();
        if (configurations.isVoter(self)) {
            thisRound.add(own);
        }
        if (!thisRound.isQuorumFor(own)) {
            explainCount(Sentence.of(
                    "%s, %s: stays LOOKING", thisRound.describeCount(own), thisRound.describeRequiredQuorum()));
            if (eligibility.mustBecomeCandidate(proposal)) {
                finalizeWait.dueBy(candidacy.nextStartNanos(nowNanos) + FINALIZE_WAIT_NANOS);
            }
        } else if (thisRound.isUnanimousFor(own, awaitsDisconnected ? Set.of() : disconnected)) {
            awaitsDisconnected = true;
            decide(proposal);
        } else if (finalizeWait.isStopped()) {
            explainCount(Sentence.of(
                    "%s: a %s; waits briefly for a better vote", thisRound.describeCount(own), thisRound.quorumName()));
            finalizeWait.start(nowNanos, FINALIZE_WAIT_NANOS);
        }
    }

    private ReceivedVote ownVote() {
        return new ReceivedVote(self, ServerState.LOOKING, proposal, Notifier.FORMAT_WITH_CONFIG);
    }

    /// Logs the vote count only when it has changed, because notifications are resent.
    private void explainCount(Sentence sentence) {
        if (!sentence.equals(lastCount) && !proposal.leader().equals(NO_CANDIDATE)) {
            lastCount = sentence;
            output.explain(sentence);
        }
    }

    private void decide(Vote vote) {
        settle(vote);
        output.explain(
                state == ServerState.LEADING
                        ? Sentence.of("is elected and leads")
                        : Sentence.of("follows %s, whom a majority has chosen", vote.leader()));
    }

    private void settle(Vote vote) {
        searching = false;
        alone = false;
        finalizeWait.stop();
        currentVote = withRound(vote, round);
        if (vote.leader().equals(self)) {
            state = ServerState.LEADING;
        } else {
            state = isObserver() ? ServerState.OBSERVING : ServerState.FOLLOWING;
        }
    }

    private boolean mayVote() {
        return !initial.zxid().equals(Zxid.UNKNOWN);
    }

    private ElectionNotification currentProposal() {
        return notifier.notification(ServerState.LOOKING, proposal);
    }

    private static Vote withRound(Vote vote, long round) {
        return new Vote(vote.leader(), vote.zxid(), round, vote.peerEpoch());
    }

    /// The elected leader, which may be this server; null during an election.
    public @Nullable ServerId leader() {
        return searching ? null : currentVote.leader();
    }
}
