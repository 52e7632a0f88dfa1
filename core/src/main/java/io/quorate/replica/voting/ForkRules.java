package io.quorate.replica.voting;

import io.quorate.model.Zxid;
import io.quorate.protocol.peer.Fork;
import io.quorate.protocol.peer.HistorySummary;
import io.quorate.protocol.peer.PeerReport;
import io.quorate.protocol.peer.Progress;
import io.quorate.replica.voting.RollCall.Answer;
import java.util.Comparator;

/// How an open fork relates to another voter. The fork itself applies these rules, because ZooKeeper and earlier
/// releases adopt any vote with a higher epoch.
///
/// @param own the fork's answer to a roll call
record ForkRules(Answer own) {
    private static final Comparator<Answer> RANK = RollCall.ORDER.thenComparing(Answer::voter);

    private Fork fork() {
        return own.fork();
    }

    /// Whether `other` has this fork too. ZooKeeper and earlier releases show that only by their zxids. A
    /// restore has an epoch far above the others, and a standalone ZooKeeper has epoch 0, so neither can
    /// overrule such a server.
    boolean isSharedBy(Answer other) {
        Fork theirs = other.report().fork();
        if (theirs != null) {
            return fork().isSharedBy(theirs);
        }
        HistorySummary history = other.history();
        boolean isCopy = fork().written() && history.last().equals(own.history().last());
        return history.epoch() >= fork().lastEpoch()
                && history.last().isAfter(Zxid.ZERO)
                && (fork().kind() != Fork.Kind.ALONE || fork().lastEpoch() == 0 || isCopy);
    }

    /// Whether a quorum has continued this fork on `other`.
    boolean isEndedOn(Answer other) {
        return isSharedBy(other)
                && !other.fork().open()
                && (other.report().fork() != null || other.history().epoch() > fork().lastEpoch());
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

    /// Whether the fork should leave the election to `other`, even if enough other servers could elect it.
    boolean defersTo(Answer other) {
        if (fork().isOpenRecovery()) {
            return !mayBeElectedBy(other);
        }
        return (hasEmptyBase() && other.history().written()) || (!fork().written() && isWorseThan(other));
    }

    boolean isWorseThan(Answer other) {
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
