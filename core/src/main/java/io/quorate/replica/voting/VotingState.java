package io.quorate.replica.voting;

import io.quorate.model.ServerId;
import io.quorate.replica.Rejoin;
import java.util.List;

/// A server's right to vote. The rules are in `docs/decisions/histories.md`.
public sealed interface VotingState {

    /// Why the server is rejoining. A server with intact files has {@link Rejoin#NONE}, even if it does not vote.
    Rejoin reason();

    /// The server votes with its own history, and may lead.
    ///
    /// @param isConfirmed whether the operator or a roll call has accepted that history, even if it is empty or old
    record Voting(boolean isConfirmed) implements VotingState {
        @Override
        public Rejoin reason() {
            return Rejoin.NONE;
        }
    }

    /// The server casts no vote. It follows only a leader that the others have confirmed.
    record Abstaining(Rejoin reason) implements VotingState {}

    /// The server cannot lead, and votes only for the history of `winner`, or a later state of it. Such a history has
    /// all that this server has acknowledged in it, as far as that still exists.
    ///
    /// @param voters those among which the winner was chosen
    record Supporting(Rejoin reason, Answer winner, List<ServerId> voters) implements VotingState {}
}
