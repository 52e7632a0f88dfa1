package io.quorate.simulation.checker;

import io.quorate.model.Zxid;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.simulation.report.Guarantee;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Tracks every txn that a leader has ever proposed. I-ZXID-UNIQUE, I-INTEGRITY.
final class ProposalChecker {
    private final TxnHistory beginning = TxnHistory.empty();
    private final Map<Zxid, TxnHistory> txnHistories = new HashMap<>();

    /// The last proposed zxid of each epoch.
    private final Map<Long, Zxid> last = new HashMap<>();

    ProposalChecker() {
        txnHistories.put(Zxid.ZERO, beginning);
    }

    TxnHistory beginning() {
        return beginning;
    }

    /// The history that ends with `zxid`; null if no leader has proposed it.
    @Nullable
    TxnHistory find(Zxid zxid) {
        return txnHistories.get(zxid);
    }

    /// The history that ends with `zxid`, which must have been proposed.
    ///
    /// @param what what the server does with the zxid, for the failure message
    TxnHistory require(Zxid zxid, String what, TrackedServer server) {
        TxnHistory txnHistory = txnHistories.get(zxid);
        if (txnHistory == null) {
            throw Guarantee.I_INTEGRITY.violation("server %s %s %s, which no leader has proposed", server, what, zxid);
        }
        return txnHistory;
    }

    /// The history that ends with `txn`.
    TxnHistory require(LoggedTxn txn, String what, TrackedServer server) {
        TxnHistory txnHistory = require(txn.zxid(), what, server);
        if (!txnHistory.endsWith(txn)) {
            throw Guarantee.I_INTEGRITY.violation(
                    "server %s %s %s, but the proposed txn is %s", server, what, txn, txnHistory.txn());
        }
        return txnHistory;
    }

    /// Records a new proposal.
    ///
    /// @param after the leader's history before the proposal
    TxnHistory propose(TrackedServer leader, LoggedTxn txn, TxnHistory after) {
        Zxid zxid = txn.zxid();
        TxnHistory former = txnHistories.get(zxid);
        if (former != null) {
            throw Guarantee.I_ZXID_UNIQUE.violation(
                    "leader %s proposes %s, but that zxid was already used by %s", leader, txn, former.txn());
        }
        if (!leader.isEstablished() || zxid.epoch() != leader.epoch()) {
            throw Guarantee.I_ZXID_UNIQUE.violation(
                    "server %s (%s, epoch %s) proposes %s without leading that epoch",
                    leader, leader.detail, leader.epoch(), txn);
        }
        Zxid expected =
                last.getOrDefault(zxid.epoch(), Zxid.startOf(zxid.epoch())).next();
        if (!zxid.equals(expected)) {
            throw Guarantee.I_ZXID_UNIQUE.violation("leader %s proposes %s, expected %s", leader, txn, expected);
        }
        if (!zxid.follows(after.zxid())) {
            throw Guarantee.I_LOG_CONTIGUOUS.violation("leader %s proposes %s after %s", leader, txn, after);
        }
        TxnHistory txnHistory = after.append(txn, leader.nowNanos);
        txnHistories.put(zxid, txnHistory);
        last.put(zxid.epoch(), zxid);
        return txnHistory;
    }
}
