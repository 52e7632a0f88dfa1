package io.quorate.replica.voting;

import io.quorate.model.ServerId;
import io.quorate.protocol.peer.HistorySummary.Condition;
import io.quorate.protocol.peer.Lineage;
import io.quorate.zab.quorum.Configurations;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Which candidates the present voters may elect without a roll call. Each server evaluates the same rules.
///
/// @param formerVoters empty unless an edit of `zoo.cfg` has removed voters, which may go on by the former list
record Electorate(Configurations configurations, Set<ServerId> formerVoters, List<Answer> voters) {

    boolean canElect(Answer candidate) {
        return candidate.history().isIntact()
                && !yields(candidate)
                && isQuorum(elector -> votesWith(elector, candidate) || acceptsOffer(elector, candidate));
    }

    /// Whether an election can end. The votes pass to a better copy, which may be foreign to some of the electors.
    boolean hasWinner() {
        return voters.stream()
                .filter(candidate -> voters.stream().noneMatch(other -> outvotes(other, candidate)))
                .anyMatch(this::canElect);
    }

    /// An empty candidate abstains once another voter reports data. A roll call before that would be too early.
    private boolean outvotes(Answer voter, Answer candidate) {
        return candidate.hasHistory()
                && configurations.current().mayLead(voter.server())
                && votesWith(voter, candidate)
                && voter.history().isBeyond(candidate.history());
    }

    /// Whether a history without writes must stop, because a voter has another one with writes. A server that merely
    /// lags behind the first write goes on.
    boolean yields(Answer voter) {
        List<Answer> used = voters.stream().filter(Answer::isUsed).toList();
        return !voter.isUsed()
                && !voter.isZooKeeper()
                && !used.isEmpty()
                && used.stream().allMatch(voter::isForeignTo);
    }

    /// The history that `elector` supports in place of its own: a recovery, or after an edit the best copy. That copy
    /// may be on a voter that the new quorum does not need.
    @Nullable
    Answer offerTo(Answer elector) {
        return voters.stream()
                .filter(other -> other.history().isIntact() && !other.server().equals(elector.server()))
                .filter(other -> votesWith(elector, other)
                        ? !formerVoters.isEmpty() && other.history().isBeyond(elector.history())
                        : acceptsOffer(elector, other))
                .max(RollCall.BY_END)
                .orElse(null);
    }

    /// An empty ZooKeeper votes for any history.
    private boolean votesWith(Answer elector, Answer candidate) {
        return elector.history().isIntact()
                && !elector.isForeignTo(candidate)
                && (elector.hasHistory()
                        || !candidate.history().hasTxns()
                        || (elector.isZooKeeper() && !candidate.lineage().isNew()));
    }

    /// Only a recovery needs no roll call: it must do without the voters that are lost.
    private boolean acceptsOffer(Answer elector, Answer candidate) {
        Lineage lineage = candidate.lineage();
        return lineage.origin() == Lineage.Origin.RECOVERY
                ? voters.stream().allMatch(voter -> mayGiveWayTo(voter, candidate))
                : !lineage.isNew() && lineage.recoveredEpoch() > 0 && wasJoining(elector, candidate);
    }

    /// A voter keeps what it has gained since `quorate recover` looked, and a history that has a quorum after all.
    private boolean mayGiveWayTo(Answer voter, Answer recovered) {
        if (!voter.isForeignTo(recovered)) {
            return !voter.hasHistory() || !voter.history().isBeyond(recovered.history());
        }
        if (!voter.isUsed() || voter.history().isDamaged()) {
            return true;
        }
        return (voter.isZooKeeper() || recovered.replaces(voter))
                && voter.history().epoch() <= recovered.lineage().ancestry().seenEpoch()
                && !isQuorum(other -> other.hasHistory() && votesWith(other, voter));
    }

    /// A crash must not make a recovery need the voters that are lost.
    private static boolean wasJoining(Answer elector, Answer leader) {
        long accepted = elector.history().knownEpoch();
        return elector.history().condition() == Condition.INCOMPLETE
                && !elector.isForeignTo(leader)
                && accepted >= leader.history().epoch()
                && accepted <= leader.history().knownEpoch();
    }

    private boolean isQuorum(Predicate<Answer> filter) {
        List<ServerId> servers =
                Answers.serversOf(voters.stream().filter(filter).toList());
        return configurations.isQuorum(servers)
                && servers.stream().filter(formerVoters::contains).count() * 2 >= formerVoters.size();
    }
}
