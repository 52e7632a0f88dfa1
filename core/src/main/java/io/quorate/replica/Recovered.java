package io.quorate.replica;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.Progress;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.protocol.txn.TxnDigest;
import io.quorate.tree.Tree;
import java.util.List;
import java.util.Map;

/// The state that was recovered from disk at startup.
///
/// @param tree the newest valid snapshot with the whole log replayed
/// @param recent the last txns of the log, oldest first, without gaps, ending at the tree's zxid; may be empty
/// @param rejoin why this server may lack txns that it has acknowledged
/// @param declaredNew whether the operator has initialized the directory for a new server
/// @param replayedTxns how many txns were replayed after the snapshot
/// @param peerTxnLimits the maximum txn size of each server; see {@link Effect.SavePeerTxnLimits}
/// @param progress that of an earlier {@link Effect.Progressed}, not necessarily the last
/// @param syncsLog false if a power failure may remove txns that were reported as flushed
/// @param mayStartEmpty false if only the operator may begin a history: `db.autocreate=false`
/// @param readable the last txn that can be read in damaged files
public record Recovered(
        Tree tree,
        List<LoggedTxn> recent,
        long acceptedEpoch,
        long currentEpoch,
        Rejoin rejoin,
        boolean declaredNew,
        long replayedTxns,
        Map<ServerId, Integer> peerTxnLimits,
        Roster roster,
        Progress progress,
        boolean syncsLog,
        boolean mayStartEmpty,
        Zxid readable) {
    public Recovered {
        peerTxnLimits = Map.copyOf(peerTxnLimits);
    }

    /// Whether the tree lacks the digest that the leader has put into the last txn.
    public boolean hasDigestMismatch() {
        TxnDigest expected = recent.isEmpty() ? null : recent.getLast().digest();
        return expected != null && expected.version() == TxnDigest.VERSION && !expected.equals(tree.digest());
    }

    /// The state of a server that knows nothing about the ensemble's past.
    public Recovered(Tree tree, List<LoggedTxn> recent, long acceptedEpoch, long currentEpoch, boolean mayVote) {
        this(
                tree,
                recent,
                acceptedEpoch,
                currentEpoch,
                mayVote ? Rejoin.NONE : Rejoin.EMPTY,
                false,
                0,
                Map.of(),
                Roster.EMPTY,
                Progress.NONE,
                true,
                mayVote,
                Zxid.ZERO);
    }

    /// The state after a snapshot of its tree has been written.
    public Recovered snapshotted() {
        return new Recovered(
                tree,
                recent,
                acceptedEpoch,
                currentEpoch,
                rejoin,
                declaredNew,
                0,
                peerTxnLimits,
                roster,
                progress,
                syncsLog,
                mayStartEmpty,
                readable);
    }

    public boolean mayVote() {
        return rejoin == Rejoin.NONE;
    }
}
