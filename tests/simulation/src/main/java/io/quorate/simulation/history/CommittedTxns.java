package io.quorate.simulation.history;

import io.quorate.model.ErrorCode;
import io.quorate.model.Zxid;
import io.quorate.protocol.txn.Txn;
import io.quorate.protocol.txn.TxnHeader;
import io.quorate.simulation.reference.Change;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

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

    private final List<Commit> commits = new ArrayList<>();
    private final List<Zxid> zxids = new ArrayList<>();
    private Zxid last;

    /// @param first the zxid of the initial state
    CommittedTxns(Zxid first) {
        last = first;
    }

    void add(Commit commit) {
        if (!commit.zxid().isAfter(last)) {
            throw new IllegalArgumentException(commit.zxid() + " was added after " + last);
        }
        commits.add(commit);
        zxids.add(commit.zxid());
        last = commit.zxid();
    }

    Zxid last() {
        return last;
    }

    /// Whether a txn with this zxid is committed.
    boolean contains(Zxid zxid) {
        return Collections.binarySearch(zxids, zxid) >= 0;
    }

    Commit get(int index) {
        return commits.get(index);
    }

    /// The number of txns up to and including `zxid`.
    int countUpTo(Zxid zxid) {
        // Fast path: most queries are about the latest state.
        if (last.isAtMost(zxid)) {
            return commits.size();
        }
        int index = Collections.binarySearch(zxids, zxid);
        return index >= 0 ? index + 1 : -index - 1;
    }
}
