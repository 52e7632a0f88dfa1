package io.quorate.replica.voting;

import io.quorate.model.Zxid;
import io.quorate.protocol.peer.Fork;
import io.quorate.protocol.peer.HistorySummary;
import io.quorate.protocol.peer.PeerReport;
import io.quorate.protocol.peer.Progress;
import io.quorate.replica.voting.RollCall.Answer;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/// How an open fork relates to another voter. The fork itself applies these rules, because ZooKeeper and earlier
/// releases adopt any vote with a higher epoch.
///
/// @param own the fork's answer to a roll call
record ForkRules(Answer own) {
    private static final Comparator<Answer> RANK = RollCall.ORDER.thenComparing(Answer::voter);

    private Fork fork() {
        return own.fork();
    }

    /// Whether `other` has this fork too, and an ordinary election between the two would lose no write.
    ///
    /// ZooKeeper and earlier releases show a fork only by their epochs. A restore has an epoch far above the
    /// others, and a standalone ZooKeeper has epoch 0, so neither can overrule such a server.
    boolean isSharedBy(Answer other) {
        HistorySummary theirs = other.history();
        if (other.report().fork() == null && (fork().kind() != Fork.Kind.ALONE || fork().lastEpoch() == 0)) {
            return theirs.epoch() >= fork().lastEpoch() && theirs.last().isAfter(Zxid.ZERO);
        }
        return (fork().isSharedBy(other.fork()) || isUnusedCopyOn(other))
                && (own.history().isBeyond(theirs) || areWritesOn(other))
                && (theirs.isBeyond(own.history()) || !other.hasOwnWrites() || new ForkRules(other).areWritesOn(own));
    }

    /// Whether this server has only followed the fork of `other`, and cannot show that it has that server's writes:
    /// the records of a snapshot's epochs are saved after the snapshot. It has nothing to give up for `other`.
    boolean isUnprovenCopyOf(Answer other) {
        HistorySummary history = own.history();
        return fork().open()
                && !fork().hasBase()
                && !fork().written()
                && fork().isSharedBy(other.fork())
                && history.epoch() <= other.history().epoch()
                && own.epochs().stream()
                        .allMatch(start -> start.epoch() < history.last().epoch())
                && !isSharedBy(other);
    }

    /// Whether `other` has this fork's txns without its name, as when only snapshots and logs were copied. The tree
    /// shows that only if `other` cannot be a member of this server's former ensemble: this fork began with the
    /// history, or a member would have the history's id.
    private boolean isCopiedTo(Answer other) {
        HistorySummary.Origin origin = own.history().origin();
        HistorySummary.Origin theirs = other.history().origin();
        boolean lacksId = fork().kind() == Fork.Kind.ALONE
                && fork().hasBase()
                && own.report().enrolledVoters().isEmpty()
                && origin.historyId() != 0
                && theirs.historyId() == 0;
        boolean hasOwnZnode = (fork().firstEpoch() <= 1 || lacksId)
                && hasEmptyBase()
                && origin.oldestMillis() != Long.MAX_VALUE
                && origin.oldestMillis() == theirs.oldestMillis();
        return other.fork().name() == 0
                && other.report().history() != null
                && (hasOwnZnode
                        || own.epochs().stream()
                                .anyMatch(start -> start.epoch() >= fork().firstEpoch()
                                        && other.epochs().contains(start)));
    }

    private boolean isUnusedCopyOn(Answer other) {
        HistorySummary theirs = other.history();
        return isCopiedTo(other)
                && own.epochs().containsAll(other.epochs())
                && !theirs.isBeyond(own.history())
                && own.epochs().stream().noneMatch(start -> start.excludes(theirs.last(), List.of()));
    }

    /// Whether `other` has this fork up to its last write. Copies of a fork share its name, but can differ.
    boolean areWritesOn(Answer other) {
        Zxid write = fork().lastWrite();
        boolean isRelated = other.fork().name() == fork().name()
                ? other.fork().lastEpoch() >= write.epoch()
                : isCopiedTo(other) || hasGoneOnFrom(write, other);
        return isRelated
                && write.isAtMost(other.history().last())
                && hasRecordsSince(write, other)
                && other.epochs().stream()
                        .noneMatch(start -> !own.epochs().contains(start) && start.excludes(write, own.epochs()));
    }

    /// Whether the records of `other` show an epoch that began with `write` in its history.
    private boolean hasGoneOnFrom(Zxid write, Answer other) {
        return own.epochs().stream()
                        .anyMatch(start ->
                                start.epoch() == write.epoch() && other.epochs().contains(start))
                && other.epochs().stream()
                        .anyMatch(start -> start.after().epoch() == write.epoch() && write.isAtMost(start.after()));
    }

    /// Whether `other` would show that it lacks `write`. A server keeps the records of only its latest epochs.
    private boolean hasRecordsSince(Zxid write, Answer other) {
        Zxid first = other.epochs().isEmpty()
                ? other.history().last()
                : other.epochs().getFirst().after();
        return write.equals(Zxid.ZERO)
                || first.epoch() <= write.epoch()
                || write.equals(other.fork().lastWrite())
                || !Collections.disjoint(own.epochs(), other.epochs());
    }

    /// Whether `other` is a copy of this fork with further writes, which an ordinary election could lose.
    boolean isContinuedOn(Answer other) {
        // Release 0.5.0 does not report whether its further txns are writes.
        boolean hasWrites = other.report().fork() == null
                ? other.history().votes() && other.history().isBeyond(own.history())
                : other.hasOwnWrites();
        // The operator has preferred a recovery to the other copies of its data.
        boolean isPreferred = fork().isOpenRecovery() && other.fork().name() != fork().name();
        return hasWrites && !isPreferred && areWritesOn(other) && !isSharedBy(other);
    }

    /// Whether copies of this fork must not elect each other without `other`, which may have continued their
    /// history. Unlike restores, such copies show no wish to replace any data.
    boolean mayBeStaleCopyOf(Answer other) {
        HistorySummary theirs = other.history();
        boolean isAhead = !own.history().written()
                || (theirs.last().isAfter(own.history().last()) && !theirs.isForeignTo(own.history()));
        return fork().kind() == Fork.Kind.ALONE
                && theirs.written()
                && isAhead
                && !covers(other)
                && !mayBeElectedBy(other);
    }

    /// Whether `other` may elect this fork without regard to its base.
    boolean covers(Answer other) {
        return isSharedBy(other) || (other.fork().open() && new ForkRules(other).isContinuedOn(own));
    }

    /// Whether a quorum has continued this fork on `other`.
    boolean isEndedOn(Answer other) {
        return isSharedBy(other)
                && !other.fork().open()
                && (other.fork().name() != 0 || other.history().epoch() > fork().lastEpoch());
    }

    /// Whether a quorum has continued this fork on `other`, while this server has run alone again.
    boolean isCopyOfForkEndedOn(Answer other) {
        return other.fork().name() == fork().name() && !fork().isSharedBy(other.fork());
    }

    /// Whether `other` loses nothing by electing this fork, or only what a recovery has given up.
    boolean mayBeElectedBy(Answer other) {
        boolean isCovered = !other.shared().isBeyond(own.shared());
        if (fork().isOpenRecovery()) {
            return other.fork().open()
                    ? other.history().epoch() < fork().firstEpoch()
                    : isCovered || !other.history().votes() || !other.history().written();
        }
        boolean isEmpty = other.shared().epoch() == 0 && !other.history().written();
        return isCovered
                && !other.report().rejoining()
                && !other.hasOwnWrites()
                && (isEmpty || !other.history().isForeignTo(own.history()));
    }

    /// Whether `elector` is a fork that has ended on `rival`. It then votes for that server, which may not elect
    /// this fork.
    boolean losesElectorTo(Answer rival, Answer elector) {
        return elector.fork().open() && new ForkRules(elector).isEndedOn(rival) && !mayBeElectedBy(rival);
    }

    /// Whether the fork should leave the election to `other`, even if enough other servers could elect it.
    boolean defersTo(Answer other) {
        if (fork().isOpenRecovery()) {
            return !mayBeElectedBy(other);
        }
        return (hasEmptyBase() && other.history().written()) || (!fork().written() && isWorseThan(other));
    }

    /// Whether it defers to `other` also while that server is down. The operator stops a server to recover it.
    boolean awaits(Answer other) {
        boolean isRival = fork().isOpenRecovery() || other.history().isForeignTo(own.history());
        return other.history().written()
                && !covers(other)
                && ((isRival && defersTo(other))
                        || (!fork().isOpenRecovery() && (hasEmptyBase() || other.hasOwnWrites())));
    }

    private boolean isWorseThan(Answer other) {
        return RANK.compare(other, own) > 0;
    }

    /// Whether `other` knows that this server has acknowledged more than its base, or has a foreign history.
    boolean isBaseRefutedBy(Answer other) {
        PeerReport report = other.report();
        if (hasEmptyBase()) {
            return report.enrolledVoters().contains(own.voter()) || report.recoveredEpoch() > 0;
        }
        Progress progress = report.progress();
        Zxid end = Zxid.max(fork().baseZxid(), Zxid.startOf(fork().baseEpoch()));
        return other.history().isForeignTo(own.history())
                ? other.history().written() && !other.fork().open()
                : report.recoveredEpoch() > fork().baseEpoch()
                        || (progress != null
                                && progress.markOf(own.voter()).zxid().isAfter(end));
    }

    boolean hasEmptyBase() {
        return own.shared().epoch() == 0;
    }
}
