package io.quorate.replica.voting;

import io.quorate.protocol.peer.HistorySummary.Condition;
import io.quorate.zab.quorum.Configurations;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Which candidates the present voters may elect without a roll call. Each server evaluates the same rules.
///
/// @param mayBeginByMajority whether a majority of empty servers may begin a history
record Electorate(Configurations configurations, List<Answer> voters, boolean mayBeginByMajority) {

    boolean canElectAnyone() {
        return voters.stream().anyMatch(this::canElect);
    }

    boolean canElect(Answer candidate) {
        return candidate.history().isIntact()
                && !yields(candidate)
                && isQuorum(elector -> votesWith(elector, candidate) || acceptsOffer(elector, candidate));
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

    /// The new history that `elector` supports although it does not have it; null if there is none.
    @Nullable
    Answer offerTo(Answer elector) {
        return voters.stream()
                .filter(other -> other.history().isIntact() && !other.server().equals(elector.server()))
                .filter(other -> acceptsOffer(elector, other) && !votesWith(elector, other))
                .max(Comparator.comparing(other -> other.history().last()))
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

    /// No second voter has acknowledged a txn of a new history, so no elector can have lost one.
    private boolean acceptsOffer(Answer elector, Answer candidate) {
        return switch (candidate.lineage().origin()) {
            case RECOVERY -> voters.stream().allMatch(voter -> mayGiveWayTo(voter, candidate));
            // Empty servers that may elect each other may as well elect one server's data.
            case SEED, ONLY_VOTER ->
                mayBeginByMajority
                        && !elector.hasHistory()
                        && voters.stream().allMatch(other -> isEmptyOrCopyOf(other, candidate));
            case SHARED -> candidate.lineage().recoveredEpoch() > 0 && wasJoining(elector, candidate);
            // The operator may have meant a restore to replace only that server's files.
            case RESTORE, STANDALONE, APART -> false;
        };
    }

    private static boolean isEmptyOrCopyOf(Answer voter, Answer seed) {
        return voter.hasHistory()
                ? voter.lineage().isNew() && !voter.isForeignTo(seed)
                : !voter.history().isDamaged();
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
        return configurations.isQuorum(
                Answers.serversOf(voters.stream().filter(filter).toList()));
    }
}
