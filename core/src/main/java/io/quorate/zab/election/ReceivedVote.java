package io.quorate.zab.election;

import io.quorate.model.ServerId;
import io.quorate.protocol.peer.ServerState;
import io.quorate.protocol.peer.Vote;

/// A received vote with its sender, the sender's state and the notification's format version.
record ReceivedVote(ServerId from, ServerState state, Vote vote, int formatVersion) {
    /// Whether two votes agree. If either sender is looking, all fields must be equal. Otherwise the leader ids
    /// must be equal, and also the epochs if both use the same format (ZooKeeper's rule since 3.4.6).
    boolean agreesWith(ReceivedVote other) {
        if (state == ServerState.LOOKING || other.state == ServerState.LOOKING) {
            return vote.equals(other.vote);
        }
        boolean sameLeader = vote.leader().equals(other.vote.leader());
        if ((formatVersion > 0) != (other.formatVersion > 0)) {
            return sameLeader;
        }
        return sameLeader && vote.peerEpoch() == other.vote.peerEpoch();
    }

    /// The form that is stored among the votes of the current round. Its format version is cleared, so that only
    /// the leader id is compared.
    ReceivedVote ofThisRound() {
        return state == ServerState.LOOKING ? this : new ReceivedVote(from, state, vote, 0);
    }
}
