package io.quorate.zab.election;

import io.quorate.model.Sentence;
import io.quorate.model.ServerId;
import io.quorate.protocol.peer.Vote;
import io.quorate.zab.quorum.Configurations;

/// Orders votes by epoch, then by zxid, then by server id.
///
/// With equal histories, a server that may lead in the active configuration beats one that may lead only in the
/// proposed configuration, which some servers may not know. A server that may lead in neither gets only its own
/// vote, and only while its history is longer than the others'.
record VoteOrder(Configurations configurations) {
    boolean beats(Vote challenger, Vote current) {
        int rank = rank(challenger.leader());
        if (rank == 0) {
            return false;
        }
        if (challenger.peerEpoch() != current.peerEpoch()) {
            return challenger.peerEpoch() > current.peerEpoch();
        }
        if (!challenger.zxid().equals(current.zxid())) {
            return challenger.zxid().isAfter(current.zxid());
        }
        int currentRank = rank(current.leader());
        return rank == currentRank ? challenger.leader().compareTo(current.leader()) > 0 : rank > currentRank;
    }

    private int rank(ServerId candidate) {
        if (configurations.current().mayLead(candidate)) {
            return 2;
        }
        return configurations.lastSeen().mayLead(candidate) ? 1 : 0;
    }

    /// Explains to operators why `winner` beats `loser`.
    Sentence reason(Vote winner, Vote loser) {
        if (winner.peerEpoch() != loser.peerEpoch()) {
            return Sentence.of(
                    "its history is of a later epoch (%d against %d)", winner.peerEpoch(), loser.peerEpoch());
        }
        if (!winner.zxid().equals(loser.zxid())) {
            return Sentence.of("its history is larger (zxid %s against %s)", winner.zxid(), loser.zxid());
        }
        return rank(winner.leader()) == rank(loser.leader())
                ? Sentence.of("the histories are equal and its id is larger than %s", loser.leader())
                : Sentence.of("the histories are equal and it can lead");
    }
}
