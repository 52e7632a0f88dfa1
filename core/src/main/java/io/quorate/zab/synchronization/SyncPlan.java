package io.quorate.zab.synchronization;

import io.quorate.model.Zxid;
import io.quorate.protocol.txn.LoggedTxn;
import java.util.List;

/// How to synchronize a learner, given its last zxid.
public sealed interface SyncPlan {
    /// The learner's history is a prefix of the leader's: send the missing txns. Both histories then match up to
    /// `upTo`.
    record Diff(Zxid upTo, List<LoggedTxn> missing) implements SyncPlan {}

    /// The learner has uncommitted txns: truncate after `to`, then send the missing txns.
    record Trunc(Zxid to, List<LoggedTxn> missing) implements SyncPlan {}

    /// The learner's last zxid is older than the txn cache: search the log files for it.
    record SearchLog() implements SyncPlan {}

    /// The log files contain the missing txns: send those after `from`.
    ///
    /// @param truncates whether the learner has uncommitted txns after `from`, which it must truncate first
    record Replay(Zxid from, boolean truncates) implements SyncPlan {}

    /// The learner's last zxid cannot be matched to the leader's history: send a snapshot.
    record Snap() implements SyncPlan {}

    /// Chooses a plan by ZooKeeper's rules; the first matching rule wins.
    ///
    /// @param peer the learner's last zxid
    /// @param last the leader's last applied zxid, at which `recent` ends
    /// @param pending the txns that the leader has logged after `last`. A learner must keep those that it has:
    /// while the leader's disk lags, they may have been committed by a minimal quorum that includes this learner
    /// @param truncatesExactly whether the learner either truncates exactly at the given zxid or refuses
    static SyncPlan choose(Zxid peer, RecentTxns recent, Zxid last, List<LoggedTxn> pending, boolean truncatesExactly) {
        if (peer.equals(last)) {
            return new Diff(peer, List.of());
        }
        if (peer.isAfter(last)) {
            if (pending.stream().anyMatch(txn -> txn.zxid().equals(peer))) {
                return new Diff(peer, List.of());
            }
            // The start of an epoch is not the zxid of a txn, so there is nothing to truncate.
            return peer.isEpochStart() ? new Snap() : new Trunc(last, List.of());
        }
        if (recent.isEmpty() || recent.first().isAfter(peer)) {
            // A learner that reports an empty history gets a snapshot.
            return peer.isAtMost(Zxid.ZERO) ? new Snap() : new SearchLog();
        }
        List<LoggedTxn> missing = recent.after(peer);
        Zxid before = recent.lastUpTo(peer);
        return switch (chooseBetween(peer, before, missing.getFirst().zxid(), truncatesExactly)) {
            case Replay(Zxid from, boolean truncates) -> truncates ? new Trunc(from, missing) : new Diff(last, missing);
            case SyncPlan other -> other;
        };
    }

    /// Chooses a plan for a learner whose last zxid is at least `before` and lower than `next`.
    ///
    /// @param before the leader's last txn that is not after `peer`
    /// @param next the leader's txn that follows `before`
    static SyncPlan chooseBetween(Zxid peer, Zxid before, Zxid next, boolean truncatesExactly) {
        if (peer.isEpochStart() || before.equals(peer)) {
            return new Replay(before, false);
        }
        // The learner's last txn was never committed. If `before` is in the same epoch, the learner has all txns
        // up to it. If `before` is in an older epoch, the learner may have missed some of them.
        boolean hasBefore = before.epoch() == peer.epoch();
        // A ZooKeeper learner may keep a snapshot with the uncommitted txn. ZooKeeper's leader sends no TRUNC
        // here either.
        boolean mayTruncate = truncatesExactly || next.epoch() == peer.epoch();
        return hasBefore && mayTruncate ? new Replay(before, true) : new Snap();
    }
}
