package io.quorate.replica;

import io.quorate.model.ServerId;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.tree.Tree;
import java.util.List;
import java.util.Map;

/// The state that was recovered from disk at startup.
///
/// @param tree the newest valid snapshot with the whole log replayed
/// @param recent the last txns of the log, oldest first, without gaps, ending at the tree's zxid; may be empty
/// @param mayVote false if the data directory is empty and was not initialized for a new server
/// @param replayed the amount of log that was replayed after the snapshot
/// @param peerTxnLimits the maximum txn size of each server; see {@link Effect.SavePeerTxnLimits}
public record Recovered(
        Tree tree,
        List<LoggedTxn> recent,
        long acceptedEpoch,
        long currentEpoch,
        boolean mayVote,
        Replayed replayed,
        Map<ServerId, Integer> peerTxnLimits) {
    public Recovered {
        peerTxnLimits = Map.copyOf(peerTxnLimits);
    }

    /// @param bytes the total size of the replayed txns
    public record Replayed(long txns, long bytes) {
        public static final Replayed NOTHING = new Replayed(0, 0);
    }

    /// A state for which no txns were replayed.
    public Recovered(Tree tree, List<LoggedTxn> recent, long acceptedEpoch, long currentEpoch, boolean mayVote) {
        this(tree, recent, acceptedEpoch, currentEpoch, mayVote, Replayed.NOTHING, Map.of());
    }
}
