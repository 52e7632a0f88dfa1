package io.quorate.replica.voting;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.Fork;
import io.quorate.protocol.peer.HistorySummary;
import io.quorate.protocol.peer.PeerReport;
import io.quorate.protocol.peer.Progress;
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
    /// The order of an election, except that any history with writes beats one without, and that a fork counts
    /// by its base. A fork with writes of its own is a little better than its base, and one without is a little
    /// worse.
    static final Comparator<Answer> ORDER = Comparator.comparing(
                    (Answer answer) -> answer.history().written())
            .thenComparingLong(answer -> answer.shared().epoch())
            .thenComparing(answer -> answer.shared().last())
            .thenComparing(Answer::hasOwnWrites)
            .thenComparing(answer -> answer.fork().lastWrite())
            .thenComparing(answer -> !answer.history().damaged())
            .thenComparing(answer -> !answer.fork().open())
            .thenComparingLong(answer -> answer.history().epoch())
            .thenComparing(answer -> answer.history().last());

    record Answer(ServerId voter, HistorySummary history, PeerReport report) {
        Fork fork() {
            return report.forkOrNone();
        }

        HistorySummary shared() {
            return fork().sharedPartOf(history);
        }

        List<Progress.EpochStart> epochs() {
            Progress progress = report.progress();
            return progress == null ? List.of() : progress.epochs();
        }

        boolean hasOwnWrites() {
            return fork().open() && fork().written();
        }

        /// A fork also abstains while it looks for electors, but an older copy does not come round.
        boolean abstainsAsOlderCopy() {
            return report.rejoining() && report.outdated();
        }

        private boolean isAbandoned() {
            return history.epoch() < report.recoveredEpoch();
        }

        /// Whether a quorum has committed the writes in this history, or the server alone. A restore only
        /// copies them.
        private boolean hasAcknowledgedWrites() {
            return history.written() && (!fork().open() || fork().written() || fork().hasBase());
        }

        /// Whether the operator must choose between this history and the better one.
        private boolean conflictsWith(Answer better) {
            return (hasOwnWrites() && !sharesFork(better) && !new ForkRules(this).areWritesOn(better))
                    || (hasAcknowledgedWrites() && history.isForeignTo(better.history));
        }

        private boolean votesFor(Answer candidate) {
            if (sharesFork(candidate)) {
                return history.votes();
            }
            return history.votes()
                    && !fork().open()
                    && !history.isForeignTo(candidate.history)
                    && !(candidate.fork().open() && history.isBeyond(candidate.shared()));
        }

        private boolean supportsAsFork(Answer candidate) {
            return fork().open()
                    && !history.votes()
                    && !report.rejoining()
                    && !isAbandoned()
                    && !shared().isBeyond(candidate.shared());
        }

        private boolean sharesFork(Answer other) {
            return (fork().open() && new ForkRules(this).isSharedBy(other))
                    || (other.fork().open() && new ForkRules(other).isSharedBy(this));
        }
    }

    private final Configurations configurations;
    private final List<Answer> answers;
    private final long recoveredEpoch;

    /// @param answers in the order of the voters' ids, with this server's
    RollCall(Configurations configurations, List<Answer> answers, long recoveredEpoch) {
        this.configurations = configurations;
        this.answers = answers;
        this.recoveredEpoch = recoveredEpoch;
    }

    /// Whether a quorum is present, but no quorum of it votes with one history.
    boolean isNeeded() {
        return configurations.isQuorum(voters(answer -> true))
                && answers.stream().noneMatch(one -> canBeElected(one, answer -> answer.votesFor(one)));
    }

    /// Whether the voters can elect no leader, not even with the votes that forks cast by their bases.
    boolean isAwaited() {
        return isNeeded()
                && answers.stream()
                        .noneMatch(
                                one -> canBeElected(one, answer -> answer.votesFor(one) || answer.supportsAsFork(one)));
    }

    /// A server without a history fits every other, but cannot unite two.
    private boolean canBeElected(Answer candidate, Predicate<Answer> fits) {
        List<HistorySummary> electors = answers.stream()
                .filter(fits)
                .map(Answer::history)
                .filter(HistorySummary::votes)
                .toList();
        return candidate.history().votes()
                && configurations.isQuorum(voters(fits))
                && electors.stream().noneMatch(one -> electors.stream().anyMatch(one::isForeignTo));
    }

    /// A server of weight 0 cannot lead, so its history counts only if no other has writes.
    Answer best() {
        return Collections.max(
                answers,
                Comparator.comparing((Answer answer) ->
                                !answer.isAbandoned() && answer.history().epoch() >= recoveredEpoch)
                        .thenComparing(answer -> answer.history().written())
                        .thenComparing(this::mayLead)
                        .thenComparing(ORDER)
                        // Of equal forks, each must choose the one that `ForkRules` ranks highest.
                        .thenComparingLong(
                                answer -> answer.fork().open() ? answer.voter().value() : 0)
                        .thenComparingLong(answer -> answer.history().origin().historyId()));
    }

    long knownEpoch() {
        return answers.stream()
                .mapToLong(answer -> answer.history().knownEpoch())
                .max()
                .orElse(0);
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
        long restores = answers.stream()
                .filter(hasWrites)
                .map(Answer::fork)
                .filter(fork -> fork.open() && fork.kind() == Fork.Kind.RESTORE)
                .map(Fork::name)
                .distinct()
                .count();
        boolean differ =
                restores > 1 || answers.stream().filter(hasWrites).anyMatch(answer -> answer.conflictsWith(best));
        // With the absent voters, the ensemble may have a quorum that needs no fork.
        if (differ
                && (absent.isEmpty()
                        || answers.stream().noneMatch(answer -> answer.fork().open()))) {
            return impasse(Cause.DIFFERENT_HISTORIES, voters(hasWrites));
        } else if (!absent.isEmpty()) {
            return impasse(Cause.ABSENT_VOTERS, absent);
        } else if (history.damaged()
                || answers.stream()
                        .anyMatch(answer -> answer.history()
                                .committed()
                                .isAfter(best.shared().last()))) {
            return impasse(
                    Cause.DAMAGED_FILES, voters(answer -> answer.history().damaged()));
        }
        boolean isEmpty = history.epoch() == 0 && history.last().equals(Zxid.ZERO);
        boolean isUsable = mayLead(best) && history.epoch() >= recoveredEpoch && (mayStartEmpty || !isEmpty);
        return isUsable ? null : impasse(Cause.NO_HISTORY, configurations.voterIds());
    }

    private Impasse impasse(Cause cause, List<ServerId> servers) {
        Answer best = best();
        // A later election ranks a server above a fork that has all its txns, or that the operator has recovered.
        Answer survivor = answers.stream()
                .filter(answer ->
                        answer.hasOwnWrites() && answer.fork().hasBase() && !answer.isAbandoned() && mayLead(answer))
                .filter(answer -> (answer.fork().isOpenRecovery()
                                || answer.fork()
                                        .baseZxid()
                                        .equals(best.history().last()))
                        && !answer.history().isForeignTo(best.history()))
                .max(ORDER)
                .orElse(best);
        Zxid base = survivor.fork().baseZxid();
        boolean lacksTxns = !survivor.equals(best) && best.history().last().isAfter(base) && base.isAfter(Zxid.ZERO);
        return new Impasse(
                cause,
                servers,
                survivor.voter(),
                lacksTxns ? base : survivor.history().last());
    }

    private List<ServerId> voters(Predicate<Answer> filter) {
        return answers.stream().filter(filter).map(Answer::voter).toList();
    }
}
