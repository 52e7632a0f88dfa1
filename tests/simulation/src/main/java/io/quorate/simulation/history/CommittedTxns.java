package io.quorate.simulation.history;

import io.quorate.model.ErrorCode;
import io.quorate.model.Zxid;
import io.quorate.protocol.txn.Txn;
import io.quorate.protocol.txn.TxnHeader;
import io.quorate.simulation.reference.Change;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/// The txns that are known to be committed, in zxid order.
final class CommittedTxns {
    /// A txn and its changes that can trigger watches.
    record Commit(TxnHeader header, Txn txn, List<Change> changes) {
        Zxid zxid() {
            return header.zxid();
        }

        boolean failedWith(ErrorCode error) {
            return txn instanceof Txn.Failed(ErrorCode actual) && actual == error;
        }

        /// Whether the txn succeeded. A multi fails if any of its operations fails.
        boolean succeeded() {
            List<Txn> members = txn instanceof Txn.Multi multi ? multi.txns() : List.of(txn);
            return members.stream().noneMatch(Txn.Failed.class::isInstance);
        }
    }

    private final NavigableMap<Zxid, Commit> commits = new TreeMap<>();
    private Zxid last;

    /// @param first the zxid of the initial state
    CommittedTxns(Zxid first) {
        last = first;
    }

    void add(Commit commit) {
        if (!commit.zxid().isAfter(last)) {
            throw new IllegalArgumentException(commit.zxid() + " was added after " + last);
        }
        commits.put(commit.zxid(), commit);
        last = commit.zxid();
    }

    Zxid last() {
        return last;
    }

    /// Whether a txn with this zxid is committed.
    boolean contains(Zxid zxid) {
        return commits.containsKey(zxid);
    }

    /// The txns after `from`, up to and including `to`.
    Collection<Commit> between(Zxid from, Zxid to) {
        return to.isAfter(from) ? commits.subMap(from, false, to, true).values() : List.of();
    }
}
