package io.quorate.replica.voting;

import io.quorate.protocol.peer.Lineage.Origin;
import io.quorate.zab.quorum.Configurations;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Who may elect whom among the voters that are present, without a roll call. Each server evaluates the same rules.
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
        Origin origin = candidate.lineage().origin();
        if (origin == Origin.RECOVERY) {
            if (!elector.isForeignTo(candidate)) {
                // The candidate may have crashed just before it learned that a quorum has its history.
                return elector.history().knownEpoch() <= candidate.history().knownEpoch();
            }
            boolean isReplaced = (elector.isZooKeeper() || candidate.replaces(elector))
                    && elector.history().epoch() <= candidate.lineage().ancestry().seenEpoch();
            return !elector.isUsed()
                    || elector.history().isDamaged()
                    || (isReplaced && !isQuorum(other -> other.hasHistory() && votesWith(other, elector)));
        }
        // Empty servers that may elect each other may as well elect one server's data. A restore waits for all
        // voters, because the operator may have meant it to replace only that server's files.
        return (origin == Origin.SEED || origin == Origin.ONLY_VOTER)
                && mayBeginByMajority
                && !elector.hasHistory()
                && voters.stream()
                        .filter(other -> other.hasHistory() || other.history().isDamaged())
                        .allMatch(other -> other.lineage().isNew() && !other.isForeignTo(candidate));
    }

    private boolean isQuorum(Predicate<Answer> filter) {
        return configurations.isQuorum(
                Answers.serversOf(voters.stream().filter(filter).toList()));
    }
}
