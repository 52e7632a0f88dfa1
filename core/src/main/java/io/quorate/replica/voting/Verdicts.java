package io.quorate.replica.voting;

import io.quorate.model.Zxid;
import io.quorate.protocol.peer.Lineage.Origin;
import io.quorate.replica.Impasse;
import io.quorate.replica.Impasse.Cause;
import io.quorate.replica.Rejoin;
import io.quorate.replica.membership.Membership;
import io.quorate.replica.membership.Oracle;
import io.quorate.replica.voting.Answers.Peer;
import io.quorate.replica.voting.VotingState.Abstaining;
import io.quorate.replica.voting.VotingState.Supporting;
import io.quorate.zab.quorum.Configurations;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Decides from the answers of the other servers whether this server votes, supports another history, or waits.
record Verdicts(
        OwnHistory own,
        Answers answers,
        VotingRight right,
        Marks marks,
        Membership membership,
        Oracle oracle,
        boolean mayStartEmpty) {

    /// Sets this server's vote, and returns what it waits for; null if it needs no operator.
    ///
    /// @param isIdle whether the end of this server's history is certain, as a roll call needs it
    @Nullable
    Impasse whileLooking(boolean isIdle) {
        right.onVoters(membership.configurations().voterIds());
        right.limitTo(null);
        Impasse apart = meet(servingSide());
        if (apart != null) {
            right.forgetRollCall();
            right.limitTo(new Abstaining(right.reason()));
            return apart;
        }
        Impasse impasse = isIdle ? holdRollCall() : null;
        Answer self = own.answer();
        boolean isEdited = !marks.votersBeforeEdit().isEmpty();
        Electorate present = electorate(answers.votersWith(
                self, peer -> !peer.isAlone() && (!isEdited || membership.hasVotersOf(peer.config()))));
        Answer offer = membership.configurations().isVoter(self.server()) ? present.offerTo(self) : null;
        if (!answers.voters(peer -> peer.answer().staysApartFrom(self)).isEmpty()) {
            right.forgetRollCall();
        }
        if (offer != null) {
            right.limitTo(new Supporting(right.reason(), offer.asCandidate(), List.of()));
        } else if (right.reason() == Rejoin.NONE && right.rollCallEpoch() < 0 && !membership.isObserver()) {
            // ZooKeeper adopts any higher vote, so a new history sends none before it is sure of its electors.
            boolean asksOracle = oracle.applies() && answers.voters(_ -> true).isEmpty();
            boolean lacksElectors = (isEdited || (self.lineage().isNew() && !asksOracle)) && !present.canElect(self);
            right.limitTo(lacksElectors || hasRival() || present.yields(self) ? new Abstaining(Rejoin.NONE) : null);
        }
        Impasse alone = findServerAlone();
        return alone == null ? impasse : alone;
    }

    /// The servers that this one would have to join; empty if there are none.
    private List<Answer> servingSide() {
        List<Answer> side = answers.servingSide(oracle.applies());
        return side.isEmpty() ? answers.voters(peer -> peer.servesAlone() && isAwaited(peer.answer())) : side;
    }

    /// Whether an election would give a second leader beside an only voter. A stray one must not stop an ensemble.
    private boolean isAwaited(Answer alone) {
        Answer self = own.answer();
        Zxid last = self.history().last();
        boolean isNeeded = !self.isUsed()
                || membership.configurations().isIndispensable(alone.server())
                || (!marks.hasSynchronized() && alone.lineage().continues(self.lineage(), last));
        return alone.isUsed() && (alone.lineage().origin() == Origin.RECOVERY || (alone.isForeignTo(self) && isNeeded));
    }

    /// Compares this server's history with the one that serves, and returns the impasse if it must wait.
    private @Nullable Impasse meet(List<Answer> side) {
        if (side.isEmpty() || own.isQuorumAlone()) {
            return null;
        }
        // If ZooKeeper leads, only its followers know the id.
        Answer served = side.stream()
                .filter(answer -> !answer.isZooKeeper() && answer.history().votes())
                .findFirst()
                .orElse(side.getFirst());
        own.takeIdIfLagging(served);
        if (isCloneOf(served, side)) {
            if (!answers.voters(Peer::isFresh).containsAll(side)) {
                return waiting(side, served, List.of());
            }
            own.setApart();
        }
        Answer self = own.answer();
        if (!self.isForeignTo(served)) {
            return null;
        }
        boolean losesNothing =
                served.lineage().continues(self.lineage(), self.history().last());
        if (!self.staysApartFrom(served) || (membership.isObserver() && losesNothing)) {
            right.giveUp(self, served, "Server %s serves another history".formatted(served.server()));
            return null;
        }
        if (self.lineage().origin() == Origin.RECOVERY) {
            // The majority was not lost after all. The recovery would overrule it in its next election.
            own.setApart();
        }
        return waiting(side, served, List.of(own.answer(true)));
    }

    /// Each epoch of a history was accepted by a quorum, so some server of every quorum knows it. Only an epoch from
    /// before this server's start is older than all fresh notifications.
    private boolean isCloneOf(Answer served, List<Answer> side) {
        Answer self = own.answer();
        List<Answer> behind = side.stream()
                .filter(other -> !other.isZooKeeper()
                        && other.history().knownEpoch() < self.history().epoch())
                .toList();
        // Removed voters can elect each other under the id of the only voter that a reconfiguration has left.
        boolean hasOwnTxns = self.lineage().isNew() && marks.isCommittedMissingOn(served.server());
        boolean isComparable = self.hasHistory() && !self.history().isDamaged() && !self.isForeignTo(served);
        return isComparable && !marks.hasSynchronized() && (hasOwnTxns || answers.isQuorum(behind));
    }

    private @Nullable Impasse holdRollCall() {
        Configurations configurations = membership.configurations();
        Answer self = own.answer();
        // A voter whose list has further voters gives no answer, because one of those may have a better history.
        List<Answer> looking = answers.votersWith(
                own.answer(isDisputed()), peer -> peer.isLooking() && membership.hasVotersOf(peer.config()));
        if (!configurations.isQuorum(Answers.serversOf(looking))
                || electorate(looking).hasWinner()) {
            return null;
        }
        RollCall call = new RollCall(configurations, looking, mayStartEmpty);
        Impasse impasse = call.impasse();
        if (impasse != null
                && impasse.awaitsRejoinOf(self.server())
                && self.lineage().origin() == Origin.RECOVERY) {
            // The operator chooses anew. The recovery would win as soon as one side has given up.
            own.setApart();
        }
        if (impasse == null && configurations.isVoter(self.server())) {
            Answer winner = call.winner();
            if (self.isForeignTo(winner) || self.history().isBeyond(winner.history())) {
                right.giveUp(self, winner, "The voters have chosen the history of server " + winner.server());
            }
            right.acceptRollCall(self, winner, configurations.voterIds(), call.knownEpoch());
        }
        return impasse;
    }

    private Electorate electorate(List<Answer> voters) {
        return new Electorate(membership.configurations(), marks.votersBeforeEdit(), voters);
    }

    /// Whether a leader must step down for another history. Its followers come to the same result once they look.
    boolean mustLeaderStop() {
        Answer self = own.answer();
        return hasRival()
                || (!own.isQuorumAlone()
                        && electorate(answers.votersWith(self, _ -> true)).yields(self));
    }

    private boolean hasRival() {
        return !own.isQuorumAlone()
                && answers.voters(Peer::servesAlone).stream().anyMatch(this::isAwaited);
    }

    /// The members that stay away from the history that this server serves; null if there are none.
    @Nullable
    Impasse whileServing() {
        Answer self = own.answer();
        List<Answer> apart =
                answers.members(peer -> peer.isLooking() && peer.answer().staysApartFrom(self));
        if (apart.isEmpty()) {
            return findServerAlone();
        }
        return waiting(answers.votersWith(self, peer -> !peer.isLooking() && !peer.isAlone()), own.answer(true), apart);
    }

    /// Whether a connected member has another history.
    boolean isDisputed() {
        return answers.members(_ -> true).stream().anyMatch(own.answer()::isForeignTo);
    }

    private static Impasse waiting(List<Answer> side, Answer served, List<Answer> apart) {
        List<Impasse.Side> sides = new ArrayList<>();
        sides.add(new Impasse.Side(Answers.serversOf(side), served.history().holding()));
        sides.addAll(RollCall.sidesOf(apart));
        return new Impasse(Cause.OTHER_HISTORY, Answers.serversOf(apart), served.server(), Zxid.ZERO, sides);
    }

    private @Nullable Impasse findServerAlone() {
        return answers.voters(Peer::servesAlone).stream()
                .map(Answer::server)
                .filter(server -> !membership.config().isQuorum(List.of(server)))
                .map(server -> new Impasse(Cause.SERVES_ALONE, List.of(server), server, Zxid.ZERO))
                .findFirst()
                .orElse(null);
    }
}
