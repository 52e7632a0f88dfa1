package io.quorate.replica.voting;

import io.quorate.model.ServerId;
import io.quorate.protocol.peer.HistorySummary;
import io.quorate.replica.Impasse;
import io.quorate.replica.Impasse.Cause;
import io.quorate.zab.quorum.Configurations;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Compares the histories of the looking voters, if no quorum of them can elect a leader. With every voter present, the
/// best copy of the only history with writes is chosen: waiting cannot bring a better one.
///
/// @param answers in the order of the voters' ids; not empty
/// @param mayStartEmpty false with `db.autocreate=false`
record RollCall(Configurations configurations, List<Answer> answers, boolean mayStartEmpty) {
    static final Comparator<Answer> BY_END = Comparator.comparingLong(
                    (Answer answer) -> answer.history().epoch())
            .thenComparing(answer -> answer.history().last());

    /// The order of an election, except that writes count first. A server of weight 0 cannot lead, so its history
    /// counts only if no other has writes.
    private Comparator<Answer> order() {
        return Comparator.comparing(Answer::isUsed)
                .thenComparing(answer -> answer.history().written())
                .thenComparing(this::mayLead)
                .thenComparing(answer -> answer.history().hasTxns())
                .thenComparing(BY_END)
                .thenComparing(answer -> !answer.history().isDamaged());
    }

    /// Only valid without an {@link #impasse}.
    Answer winner() {
        return Collections.max(answers, Comparator.comparing(RollCall::isUsable).thenComparing(order()));
    }

    private static boolean isUsable(Answer answer) {
        return !answer.history().isDamaged() && !answer.history().isGivenUp();
    }

    private boolean mayLead(Answer answer) {
        return configurations.current().mayLead(answer.server());
    }

    /// The highest epoch that a voter of the winning history knows. The next quorum may lack that voter.
    long knownEpoch() {
        Answer winner = winner();
        return answers.stream()
                .filter(answer -> !answer.isForeignTo(winner))
                .mapToLong(answer -> answer.history().knownEpoch())
                .max()
                .orElse(0);
    }

    /// Null if the ensemble may form on the winner's history.
    @Nullable
    Impasse impasse() {
        List<ServerId> absent = new ArrayList<>(configurations.voterIds());
        absent.removeAll(Answers.serversOf(answers));
        List<Answer> used = matching(answer -> answer.isUsed() && isUsable(answer));
        List<Impasse.Side> sides = sidesOf(used);
        if (!absent.isEmpty()) {
            return impasse(Cause.ABSENT_VOTERS, absent, sides.size() > 1 ? sides : List.of());
        }
        if (sides.size() > 1) {
            return impasse(Cause.DIFFERENT_HISTORIES, Answers.serversOf(used), sides);
        }
        Answer winner = winner();
        List<Answer> damaged = matching(answer -> answer.history().isDamaged());
        if (damaged.stream().anyMatch(answer -> mayHaveMore(answer, winner))) {
            return impasse(Cause.DAMAGED_FILES, Answers.serversOf(damaged), List.of());
        }
        boolean hidesWrites = !winner.isUsed()
                && answers.stream().anyMatch(answer -> answer.history().written());
        return isUsable(winner) && mayLead(winner) && (mayStartEmpty || winner.hasHistory()) && !hidesWrites
                ? null
                : impasse(Cause.NO_HISTORY, configurations.voterIds(), List.of());
    }

    private static boolean mayHaveMore(Answer damaged, Answer winner) {
        HistorySummary best = winner.history();
        return !winner.isUsed()
                || !isUsable(winner)
                || (!damaged.isForeignTo(winner)
                        && (damaged.history().isBeyond(best)
                                || damaged.history().committed().isAfter(best.last())));
    }

    /// Groups the answers by history, in the order of their first servers.
    static List<Impasse.Side> sidesOf(List<Answer> answers) {
        List<List<Answer>> groups = new ArrayList<>();
        for (Answer answer : answers) {
            groups.stream()
                    .filter(group -> group.stream().noneMatch(answer::isForeignTo))
                    .findFirst()
                    .ifPresentOrElse(group -> group.add(answer), () -> groups.add(new ArrayList<>(List.of(answer))));
        }
        return groups.stream()
                .map(group -> new Impasse.Side(
                        Answers.serversOf(group),
                        Collections.max(group, BY_END).history().holding()))
                .toList();
    }

    private Impasse impasse(Cause cause, List<ServerId> servers, List<Impasse.Side> sides) {
        Answer best = Collections.max(answers, order());
        return new Impasse(cause, servers, best.server(), best.history().last(), sides);
    }

    private List<Answer> matching(Predicate<Answer> filter) {
        return answers.stream().filter(filter).toList();
    }
}
