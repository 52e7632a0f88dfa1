package io.quorate.replica.voting;

import io.quorate.replica.voting.VotingState.Abstaining;
import io.quorate.replica.voting.VotingState.Supporting;
import io.quorate.replica.voting.VotingState.Voting;

/// Why a {@link VotingState} changes. {@link VotingRight} checks each change against this table.
enum Transition {
    /// The server is empty, but enrolled; or another server knows a later state of it.
    DATA_LOST,

    /// The server has missed a recovery, or the ensemble continues with another history.
    SUPERSEDED,

    /// A rejoining server learns of a recovery, or that it has taken part in one; or its roll call is out of date.
    SUPPORT_CHANGED,

    /// A roll call has found the best history, on this server or on another.
    ROLL_CALL,

    /// The server is a fork that may not vote for itself, or it votes for a recovery that it does not obey yet.
    FORK,

    /// A leader has admitted a damaged server or a fork, which is empty from now on.
    SET_ASIDE,

    /// The server has a leader's history and epoch on disk.
    SYNCHRONIZED;

    boolean allows(VotingState from, VotingState to) {
        boolean wasRejoining = !(from instanceof Voting);
        return switch (this) {
            case DATA_LOST -> from instanceof Voting && to instanceof Abstaining;
            case SUPERSEDED -> to instanceof Abstaining;
            case SUPPORT_CHANGED -> wasRejoining && !(to instanceof Voting) && to.reason() == from.reason();
            case ROLL_CALL -> wasRejoining && (to instanceof Voting || to instanceof Supporting);
            case FORK -> !(to instanceof Voting) && to.reason() == from.reason();
            case SET_ASIDE -> wasRejoining && to.getClass() == from.getClass();
            case SYNCHRONIZED -> wasRejoining && to instanceof Voting;
        };
    }
}
