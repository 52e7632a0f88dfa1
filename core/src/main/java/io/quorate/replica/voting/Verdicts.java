package io.quorate.replica.voting;

import io.quorate.model.ServerId;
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
final class Verdicts {
    private final OwnHistory own;
    private final Answers answers;
    private final VotingRight right;
    private final Marks marks;
    private final Membership membership;
    private final Oracle oracle;
    private final boolean mayStartEmpty;
    private final boolean mayBeginByMajority;

    /// Whether a roll call has chosen this server's history.
    private boolean isChosen;

    Verdicts(
            OwnHistory own,
            Answers answers,
            VotingRight right,
            Marks marks,
            Membership membership,
            Oracle oracle,
            boolean mayStartEmpty,
            boolean mayBeginByMajority) {
        this.own = own;
        this.answers = answers;
        this.right = right;
        this.marks = marks;
        this.membership = membership;
        this.oracle = oracle;
        this.mayStartEmpty = mayStartEmpty;
        this.mayBeginByMajority = mayBeginByMajority;
    }

    // ---- without a leader

    /// Sets this server's vote, and returns what it waits for; null if it needs no operator.
    ///
    /// @param isIdle whether the end of this server's history is certain, as a roll call needs it
    @Nullable
    Impasse whileLooking(boolean isIdle) {
        right.onVoters(membership.configurations().voterIds());
        right.limitTo(null);
        Impasse apart = meet(servingSide());
        if (apart != null) {
            isChosen = false;
            right.limitTo(new Abstaining(right.reason()));
            return apart;
        }
        Impasse impasse = isIdle ? holdRollCall() : null;
        Answer self = own.answer();
        Electorate present = electorate(answers.votersWith(self, peer -> !peer.isAlone()));
        Answer offer = membership.configurations().isVoter(self.server()) ? present.offerTo(self) : null;
        isChosen &= answers
                .voters(peer -> peer.answer().isUsed() && peer.answer().isForeignTo(self))
                .stream()
                .allMatch(other -> other.history().isDamaged());
        if (offer != null) {
            right.limitTo(new Supporting(right.reason(), offer.asCandidate(), List.of()));
        } else if (right.reason() == Rejoin.NONE && !isChosen && !membership.isObserver()) {
            // ZooKeeper adopts any higher vote, so a new history sends none before it is sure of its electors.
            boolean asksOracle = oracle.applies() && answers.voters(_ -> true).isEmpty();
            boolean lacksElectors = self.lineage().isNew() && !asksOracle && !present.canElect(self);
            right.limitTo(lacksElectors || present.yields(self) ? new Abstaining(Rejoin.NONE) : null);
        }
        Impasse alone = findServerAlone();
        return alone == null ? impasse : alone;
    }

    /// The servers that this one would have to join. A server that is a quorum alone counts too if it continues this
    /// history, or its former followers would elect a second leader. Only a recovery stops an ensemble in use.
    private List<Answer> servingSide() {
        List<Answer> side = answers.servingSide(oracle.applies());
        if (!side.isEmpty()) {
            return side;
        }
        Answer self = own.answer();
        return answers.voters(Peer::servesAlone).stream()
                .filter(other -> other.isUsed()
                        && (!self.isUsed()
                                || membership.configurations().isIndispensable(other.server())
                                || other.lineage().origin() == Origin.RECOVERY
                                || (!marks.hasSynchronized()
                                        && other.lineage()
                                                .continues(
                                                        self.lineage(),
                                                        self.history().last()))))
                .limit(1)
                .toList();
    }

    /// Compares this server's history with the one that serves, and returns the impasse if it must wait.
    private @Nullable Impasse meet(List<Answer> side) {
        if (side.isEmpty() || membership.config().isQuorum(List.of(own.answer().server()))) {
            return null;
        }
        // If ZooKeeper leads, only its followers know the id.
        Answer served = side.stream()
                .filter(answer -> !answer.isZooKeeper() && answer.history().votes())
                .findFirst()
                .orElse(side.getFirst());
        if (isCloneOf(served, side)) {
            own.setApart();
        }
        Answer self = own.answer();
        if (!self.isForeignTo(served)) {
            return null;
        }
        if (!self.staysApartFrom(served)) {
            right.giveUp(self, served, "Server %s serves another history".formatted(served.server()));
            return null;
        }
        if (self.lineage().origin() == Origin.RECOVERY) {
            // The majority was not lost after all. The recovery would overrule it in its next election.
            own.setApart();
        }
        return waiting(
                new Impasse.Side(Answers.serversOf(side), served.history().holding()), List.of(own.answer(true)));
    }

    /// Each epoch of a history was accepted by a quorum, so some server of every quorum knows it. Only an epoch from
    /// before this server's start is older than all notifications.
    private boolean isCloneOf(Answer served, List<Answer> side) {
        Answer self = own.answer();
        long epoch = self.history().epoch();
        return !marks.hasSynchronized()
                && self.hasHistory()
                && !self.history().isDamaged()
                && !self.isForeignTo(served)
                && answers.isQuorum(side.stream()
                        .filter(other -> !other.isZooKeeper() && other.history().knownEpoch() < epoch)
                        .toList());
    }

    private @Nullable Impasse holdRollCall() {
        Configurations configurations = membership.configurations();
        Answer self = own.answer();
        // A voter whose list has further voters gives no answer, because one of those may have a better history.
        List<Answer> looking = answers.votersWith(
                own.answer(isDisputed()), peer -> peer.isLooking() && membership.hasVotersOf(peer.config()));
        if (!configurations.isQuorum(Answers.serversOf(looking))
                || electorate(looking).canElectAnyone()) {
            return null;
        }
        RollCall call = new RollCall(configurations, looking, mayStartEmpty);
        Impasse impasse = call.impasse();
        if (impasse != null && !impasse.sides().isEmpty() && self.lineage().origin() == Origin.RECOVERY) {
            // The operator chooses anew. The recovery would win as soon as one side has given up.
            own.setApart();
        }
        if (impasse == null && configurations.isVoter(self.server())) {
            Answer winner = call.winner();
            if (self.isForeignTo(winner) || self.history().isBeyond(winner.history())) {
                right.giveUp(self, winner, "The voters have chosen the history of server " + winner.server());
            }
            isChosen = true;
            own.setRollCallEpoch(call.knownEpoch());
            right.acceptRollCall(self, winner, configurations.voterIds());
        }
        return impasse;
    }

    private Electorate electorate(List<Answer> voters) {
        return new Electorate(membership.configurations(), voters, mayBeginByMajority);
    }

    // ---- with a leader

    /// Whether a leader must step down for another history. Its followers come to the same result once they look.
    boolean mustLeaderStop() {
        Answer self = own.answer();
        List<Answer> recovered = answers.voters(peer -> peer.servesAlone()
                && peer.answer().lineage().origin() == Origin.RECOVERY
                && peer.answer().isForeignTo(self));
        return !membership.config().isQuorum(List.of(self.server()))
                && (!recovered.isEmpty()
                        || electorate(answers.votersWith(self, _ -> true)).yields(self));
    }

    /// The members that stay away from the history that this server serves; null if there are none.
    @Nullable
    Impasse whileServing(ServerId leader) {
        Answer self = own.answer();
        List<Answer> apart =
                answers.members(peer -> peer.isLooking() && peer.answer().staysApartFrom(self));
        if (apart.isEmpty()) {
            return findServerAlone();
        }
        List<Answer> side = new ArrayList<>(answers.sideOf(leader));
        side.add(self);
        return waiting(
                new Impasse.Side(
                        Answers.serversOf(side), own.answer(true).history().holding()),
                apart);
    }

    void onSynchronized() {
        isChosen = false;
        own.setRollCallEpoch(0);
    }

    // ---- what the operator is told

    /// Whether a connected member has another history.
    boolean isDisputed() {
        Answer self = own.answer();
        return !answers.members(peer -> peer.answer().isForeignTo(self)).isEmpty();
    }

    private static Impasse waiting(Impasse.Side serving, List<Answer> apart) {
        List<Impasse.Side> sides = new ArrayList<>(List.of(serving));
        sides.addAll(RollCall.sidesOf(apart));
        return new Impasse(
                Cause.OTHER_HISTORY, Answers.serversOf(apart), serving.servers().getFirst(), Zxid.ZERO, sides);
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
