package io.quorate.replica.voting;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.replica.Rejoin;
import java.util.List;

/// A server's right to vote. {@link Transition} lists the changes; the argument is in `docs/decisions/healing.md`.
public sealed interface VotingState {

    /// Why the server is rejoining. An intact fork that does not vote has {@link Rejoin#NONE}.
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

    /// The server may lack txns that it has acknowledged. It follows only a leader that the others have confirmed.
    record Abstaining(Rejoin reason) implements VotingState {}

    /// The server cannot lead, and votes only for a history that has reached `epoch` and `zxid`. Such a history has all
    /// that this server has acknowledged and that still exists.
    ///
    /// @param rollCall the voters among which that history is the best; empty if no roll call has chosen it
    record Supporting(Rejoin reason, long epoch, Zxid zxid, List<ServerId> rollCall) implements VotingState {}
}
