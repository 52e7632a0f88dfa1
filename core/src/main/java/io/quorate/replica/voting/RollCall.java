package io.quorate.replica.voting;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.HistorySummary;
import io.quorate.protocol.peer.PeerReport;
import io.quorate.replica.Impasse;
import io.quorate.replica.Impasse.Cause;
import io.quorate.zab.quorum.Configurations;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Compares the histories of the looking voters, if those that may vote are no quorum. With every voter present, the
/// best history is chosen: waiting cannot bring a better one.
final class RollCall {
    /// The order of an election, except that any history with writes beats one without.
    private static final Comparator<HistorySummary> ORDER = Comparator.comparing(HistorySummary::written)
            .thenComparingLong(HistorySummary::epoch)
            .thenComparing(HistorySummary::last)
            .thenComparing(history -> !history.damaged())
            .thenComparingLong(history -> history.origin().historyId());

    record Answer(ServerId voter, HistorySummary history, PeerReport report) {
        private boolean isAbandoned() {
            return history.epoch() < report.recoveredEpoch();
        }

        /// A server that has only run standalone has acknowledged nothing to an absent voter.
        private boolean wasNeverMember() {
            return report.enrolledVoters().isEmpty()
                    && (history.votes() || (history.origin().historyId() != 0 && !history.written()));
        }
    }

    private final Configurations configurations;
    private final List<Answer> answers;
    private final long recoveredEpoch;
    private final boolean awaitsAll;

    /// @param answers in the order of the voters' ids, with this server's
    /// @param missesWrites whether a voter without an answer is known to have writes
    RollCall(Configurations configurations, List<Answer> answers, long recoveredEpoch, boolean missesWrites) {
        this.configurations = configurations;
        this.answers = answers;
        this.recoveredEpoch = recoveredEpoch;
        awaitsAll = missesWrites || !answers.stream().allMatch(Answer::wasNeverMember);
    }

    /// Whether a quorum is present, but no quorum of it votes with one history.
    boolean isNeeded() {
        return configurations.isQuorum(voters(answer -> true))
                && answers.stream().map(Answer::history).noneMatch(one -> one.votes() && canBeElected(one));
    }

    /// A server without a history fits every other, but cannot unite two.
    private boolean canBeElected(HistorySummary candidate) {
        Predicate<Answer> fits =
                answer -> answer.history().votes() && !answer.history().isForeignTo(candidate);
        List<HistorySummary> electors =
                answers.stream().filter(fits).map(Answer::history).toList();
        return configurations.isQuorum(voters(fits))
                && electors.stream().noneMatch(one -> electors.stream().anyMatch(one::isForeignTo));
    }

    /// A server of weight 0 cannot lead, so its history counts only if no other has writes.
    Answer best() {
        return Collections.max(
                answers,
                Comparator.comparing((Answer answer) -> !answer.isAbandoned())
                        .thenComparing(answer -> answer.history().written())
                        .thenComparing(this::mayLead)
                        .thenComparing(Answer::history, ORDER));
    }

    private boolean mayLead(Answer answer) {
        return configurations.current().mayLead(answer.voter());
    }

    /// Null if the ensemble may form on the best history.
    ///
    /// @param mayStartEmpty false with `db.autocreate=false`
    @Nullable
    Impasse impasse(boolean mayStartEmpty) {
        Answer best = best();
        HistorySummary history = best.history();
        Predicate<Answer> hasWrites = answer -> answer.history().written() && !answer.isAbandoned();
        List<ServerId> absent = new ArrayList<>(configurations.voterIds());
        absent.removeAll(voters(answer -> true));
        if (answers.stream().filter(hasWrites).map(Answer::history).anyMatch(history::isForeignTo)) {
            return impasse(Cause.DIFFERENT_HISTORIES, voters(hasWrites));
        } else if (!absent.isEmpty() && awaitsAll) {
            return impasse(Cause.ABSENT_VOTERS, absent);
        } else if (history.damaged()
                || answers.stream()
                        .anyMatch(answer -> answer.history().committed().isAfter(history.last()))) {
            return impasse(
                    Cause.DAMAGED_FILES, voters(answer -> answer.history().damaged()));
        }
        boolean isEmpty = history.epoch() == 0 && history.last().equals(Zxid.ZERO);
        boolean isUsable = mayLead(best) && history.epoch() >= recoveredEpoch && (mayStartEmpty || !isEmpty);
        return isUsable ? null : impasse(Cause.NO_HISTORY, configurations.voterIds());
    }

    private Impasse impasse(Cause cause, List<ServerId> servers) {
        return new Impasse(cause, servers, best().voter(), best().history().last());
    }

    private List<ServerId> voters(Predicate<Answer> filter) {
        return answers.stream().filter(filter).map(Answer::voter).toList();
    }
}
