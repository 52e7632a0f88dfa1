package io.quorate.replica.voting;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.ElectionNotification;
import io.quorate.protocol.peer.Fork;
import io.quorate.protocol.peer.HistorySummary;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.peer.PeerReport;
import io.quorate.protocol.peer.ServerState;
import io.quorate.protocol.peer.Vote;
import io.quorate.replica.Recovered;
import io.quorate.replica.Rejoin;
import io.quorate.replica.state.History;
import io.quorate.replica.state.Membership;
import io.quorate.replica.state.Oracle;
import io.quorate.replica.state.OwnFork;
import io.quorate.replica.state.PeerReports;
import io.quorate.replica.voting.RollCall.Answer;
import io.quorate.replica.voting.VotingState.Abstaining;
import io.quorate.replica.voting.VotingState.Supporting;
import io.quorate.replica.voting.VotingState.Voting;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Decides how a server votes while it is an open {@link Fork}, or while another voter is an open recovery.
///
/// | the other voters | an open fork |
/// | --- | --- |
/// | a quorum has a leader without the fork | abstains, and joins; with writes of its own, it waits |
/// | one has ended the fork, or a quorum has it | votes as any server |
/// | a quorum may elect it by {@link ForkRules}, or it has won a roll call | votes for itself |
/// | otherwise | supports a history that has its base, if it has only run alone without writes; else abstains |
///
/// Notifications may be outdated, so a fork that leads checks each learner of its first quorum again.
public final class ForkElection {
    private record Peer(Answer answer, ServerState state, ServerId leader) {}

    private final ServerId self;
    private final boolean isInitialized;
    private final boolean mayStartEmpty;
    private final OwnFork fork;
    private final VotingRight right;
    private final Lineage lineage;
    private final History history;
    private final Membership membership;
    private final PeerReports reports;
    private final Oracle oracle;

    /// The other members that are connected.
    private final Map<ServerId, Peer> peers = new TreeMap<>();

    /// The winner of a roll call, which may be this server; null once the winner has left or has lost its history.
    private @Nullable Answer chosen;

    private boolean isBaseRefuted;
    private boolean isOutvoted;
    private boolean hasReportedRecovery;
    private List<ServerId> waitingPeers = List.of();

    ForkElection(
            ServerId self,
            Recovered recovered,
            OwnFork fork,
            VotingRight right,
            Lineage lineage,
            History history,
            Membership membership,
            PeerReports reports,
            Oracle oracle) {
        this.self = self;
        isInitialized = recovered.declaredNew();
        mayStartEmpty = recovered.mayStartEmpty();
        this.fork = fork;
        this.right = right;
        this.lineage = lineage;
        this.history = history;
        this.membership = membership;
        this.reports = reports;
        this.oracle = oracle;
    }

    // ---- the other servers

    void onNotification(ServerId from, ElectionNotification notification) {
        ServerId leader = notification.vote().leader();
        HistorySummary theirs = lineage.summaryOf(from);
        Peer before = peers.remove(from);
        Peer candidate = peers.get(leader);
        // ZooKeeper shows its history only in its vote, and a vote for a fork shows the fork's history.
        boolean isEcho = notification.report().history() == null
                && (leader.equals(self)
                        || (candidate != null && candidate.answer().fork().open()));
        if (isEcho && before != null) {
            peers.put(from, new Peer(before.answer(), notification.state(), leader));
        } else if (theirs != null) {
            peers.put(from, new Peer(new Answer(from, theirs, notification.report()), notification.state(), leader));
        }
        onPeersChanged();
    }

    public void onPeerLost(ServerId peer) {
        peers.remove(peer);
        onPeersChanged();
    }

    boolean isConnected(ServerId peer) {
        return peers.containsKey(peer);
    }

    private void onPeersChanged() {
        peers.keySet().removeIf(server -> membership.configurations().member(server) == null);
        Answer winner = chosen;
        if (winner != null && !isChosen()) {
            Peer now = peers.get(winner.voter());
            chosen = now == null || winner.history().isBeyond(now.answer().history()) ? null : winner;
        }
        waitingPeers = peers.values().stream()
                .filter(peer -> peer.state() == ServerState.LOOKING)
                .map(Peer::answer)
                .filter(other -> other.hasOwnWrites() && !other.fork().isSharedBy(fork.current()))
                .map(Answer::voter)
                .toList();
    }

    /// The members that have writes of their own, and therefore do not join this server's leader.
    List<ServerId> waitingPeers() {
        return waitingPeers;
    }

    private List<Answer> voters(Predicate<Peer> filter) {
        return peers.values().stream()
                .filter(filter)
                .map(Peer::answer)
                .filter(other -> membership.configurations().isVoter(other.voter()))
                .toList();
    }

    private Answer own() {
        return new Answer(self, lineage.summary(), PeerReport.NONE.withFork(fork.current()));
    }

    private ForkRules rules() {
        return new ForkRules(own());
    }

    // ---- the vote

    /// Derives this server's vote from the last notifications.
    void review() {
        isOutvoted = fork.isOpen() && !isQuorumAlone() && hasRivalQuorum(rules());
        Fork recovery = electableRecovery();
        if (recovery != null && !isOutvoted) {
            right.limitTo(new Supporting(right.state().reason(), recovery.firstEpoch(), Zxid.ZERO, List.of()));
        } else {
            right.limitTo(fork.isOpen() && !right.isRejoining() ? limitOfFork(rules()) : null);
        }
    }

    private boolean isQuorumAlone() {
        return membership.config().isQuorum(List.of(self));
    }

    private boolean hasRivalQuorum(ForkRules rules) {
        return voters(peer -> peer.state() == ServerState.LEADING && !rules.isSharedBy(peer.answer())).stream()
                .map(leader -> voters(peer ->
                        peer.state() != ServerState.LOOKING && peer.leader().equals(leader.voter())))
                .anyMatch(side -> oracle.applies()
                        || membership
                                .configurations()
                                .isQuorumOfEither(
                                        side.stream().map(Answer::voter).toList()));
    }

    private @Nullable VotingState limitOfFork(ForkRules rules) {
        Fork own = fork.current();
        List<Answer> others = voters(peer -> !rules.isSharedBy(peer.answer()));
        isBaseRefuted |=
                !isInitialized && !own.isOpenRecovery() && others.stream().anyMatch(rules::isBaseRefutedBy);
        hasReportedRecovery |= others.stream().anyMatch(other -> other.report().recoveredEpoch() == own.firstEpoch());
        if (isOutvoted || (isChosen() && others.stream().anyMatch(other -> isBetter(other, rules)))) {
            chosen = null;
        }
        if (isOutvoted && !(own.isOpenRecovery() && !hidesRecovery())) {
            giveUpRecovery();
            return new Abstaining(Rejoin.NONE);
        }
        // The oracle decides whether this server may lead without the other voter.
        boolean asksOracle = oracle.applies() && voters(peer -> true).isEmpty();
        if (asksOracle || isOrdinary(rules) || isChosen() || hasElectors(rules, others)) {
            // Rejoining servers of earlier releases vote only for a recovery that they have obeyed.
            hasReportedRecovery |= others.stream()
                    .anyMatch(other ->
                            other.report().fork() == null && !other.history().votes());
            return null;
        }
        if (chosen != null) {
            return new Supporting(
                    Rejoin.NONE,
                    chosen.history().epoch(),
                    chosen.history().last(),
                    membership.configurations().voterIds());
        }
        boolean votesAsBase = own.kind() == Fork.Kind.ALONE
                && own.hasBase()
                && !own.written()
                && !isBaseRefuted
                && (mayStartEmpty || !rules.hasEmptyBase());
        return votesAsBase
                ? new Supporting(Rejoin.NONE, own.baseEpoch(), own.baseZxid(), List.of())
                : new Abstaining(Rejoin.NONE);
    }

    /// Whether the fork's epoch can overrule no server that does not have to obey it.
    private boolean isOrdinary(ForkRules rules) {
        return isQuorumAlone()
                || !membership.config().mayLead(self)
                || (fork.current().isOpenRecovery() && !hidesRecovery())
                || !voters(peer -> rules.isEndedOn(peer.answer())).isEmpty();
    }

    private boolean hasElectors(ForkRules rules, List<Answer> others) {
        List<ServerId> side = new ArrayList<>(List.of(self));
        voters(peer -> rules.isSharedBy(peer.answer())).forEach(other -> side.add(other.voter()));
        if (countsOtherServers() && others.stream().noneMatch(rules::defersTo)) {
            voters(peer -> !side.contains(peer.answer().voter())
                            && (peer.state() == ServerState.LOOKING || side.contains(peer.leader()))
                            && rules.mayBeElectedBy(peer.answer()))
                    .forEach(other -> side.add(other.voter()));
        }
        return membership.configurations().isQuorum(side);
    }

    /// A restore and an empty server must not win merely by meeting before an intact voter is up.
    private boolean countsOtherServers() {
        Fork own = fork.current();
        return !isBaseRefuted && (own.kind() != Fork.Kind.RESTORE || own.written() || isInitialized);
    }

    void onRollCall(Answer winner) {
        chosen = winner;
        review();
    }

    private boolean isChosen() {
        return chosen != null && chosen.voter().equals(self);
    }

    private boolean isBetter(Answer other, ForkRules rules) {
        return RollCall.ORDER.compare(other, rules.own()) > 0
                && other.history().epoch() >= other.report().recoveredEpoch()
                && membership.config().mayLead(other.voter());
    }

    /// Whether a quorum has a leader without this fork.
    public boolean isOutvoted() {
        return isOutvoted && fork.isOpen();
    }

    /// Whether this server has writes that it must not give up for a leader without its fork.
    boolean guardsWrites() {
        return fork.isOpen()
                && fork.current().written()
                && !(right.state() instanceof Supporting)
                && !right.isRejoining();
    }

    /// Whether `member` has this server's open fork, by its last notification.
    boolean isSharedBy(@Nullable ServerId member) {
        Peer peer = member == null ? null : peers.get(member);
        return peer != null && rules().isSharedBy(peer.answer());
    }

    /// Whether a notification would draw this fork to a leader without it.
    boolean ignores(ElectionNotification notification) {
        Vote vote = notification.vote();
        if (!fork.isOpen() || vote.leader().equals(self) || isSharedBy(vote.leader())) {
            return false;
        }
        return notification.state() == ServerState.LOOKING
                ? right.state() instanceof Voting
                        && peers.containsKey(vote.leader())
                        && vote.peerEpoch() >= history.currentEpoch()
                : guardsWrites();
    }

    // ---- as the leader

    /// Whether a learner must not count for the quorum that ends this fork.
    boolean rejects(PeerMessage.LearnerInfo info) {
        HistorySummary theirs = lineage.summaryIn(info.report());
        return theirs != null
                && !info.report().rejoining()
                && rejects(new Answer(info.server(), theirs, info.report()));
    }

    /// The same for ZooKeeper, whose FOLLOWERINFO does not show its history.
    public boolean rejects(ServerId learner, PeerMessage.AckEpoch ack) {
        Peer peer = peers.get(learner);
        return (peer == null || peer.answer().report().history() == null)
                && ack.currentEpoch().isPresent()
                && rejects(new Answer(
                        learner,
                        Lineage.summaryOf(0, ack.currentEpoch().getAsLong(), ack.lastZxid()),
                        PeerReport.NONE));
    }

    private boolean rejects(Answer learner) {
        if (!fork.isOpen() || !membership.configurations().isVoter(learner.voter())) {
            return false;
        }
        ForkRules rules = rules();
        return !isOrdinary(rules)
                && !rules.isSharedBy(learner)
                && (isChosen() ? isBetter(learner, rules) : !(countsOtherServers() && rules.mayBeElectedBy(learner)));
    }

    // ---- recoveries

    /// Whether this server's recovery is not yet to be reported. Each server that receives it stops, and passes
    /// it on.
    boolean hidesRecovery() {
        return fork.isOpen()
                && fork.current().isOpenRecovery()
                && !hasReportedRecovery
                && !isQuorumAlone()
                && history.acceptedEpoch() <= fork.current().lastEpoch();
    }

    /// The majority was not lost after all. The recovery would otherwise overrule it in the next election.
    void giveUpRecovery() {
        Fork own = fork.current();
        if (own.isOpenRecovery()) {
            reports.forgetHistory(own.lastEpoch());
            reports.save();
            fork.set(own.withoutBase());
        }
    }

    /// The latest recovery that a voter offers and that this server may elect; null if there is none. This
    /// server saves nothing of a recovery until that has a quorum.
    @Nullable
    Fork electableRecovery() {
        return voters(peer -> peer.answer().fork().isOpenRecovery()
                        && peer.answer().history().votes())
                .stream()
                .filter(other ->
                        other.fork().firstEpoch() > Math.max(reports.recoveredEpoch(), history.acceptedEpoch()))
                .filter(other -> right.isRejoining()
                        || fork.isOpen()
                        || !lineage.summary().written()
                        || history.currentEpoch() <= other.fork().baseEpoch())
                .map(Answer::fork)
                .max(Comparator.comparingLong(Fork::firstEpoch))
                .orElse(null);
    }

    /// Whether this server is a fork that may yet have to give way to the other voters.
    boolean isUndecided() {
        return fork.isOpen() && !isQuorumAlone() && (hidesRecovery() || !(right.state() instanceof Voting));
    }

    void onSynchronized() {
        chosen = null;
        isBaseRefuted = false;
        isOutvoted = false;
        onPeersChanged();
    }
}
