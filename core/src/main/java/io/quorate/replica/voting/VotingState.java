package io.quorate.replica.voting;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.replica.Rejoin;
import java.util.List;

/// A server's right to vote. {@link Standing} makes all transitions; the argument is in `docs/decisions/healing.md`.
///
/// | from | to | when | method |
/// | --- | --- | --- | --- |
/// | the start | abstaining | its files are damaged or missing, or it was rejoining before | `initialState` |
/// | voting | abstaining | it has missed a recovery, or is empty but known as a former member | `checkRoster` |
/// | voting | abstaining | another server knows a later state of it | `checkOwnMark` |
/// | voting | abstaining | its history yields to a foreign one, or a quorum serves a foreign one | `checkLineage` |
/// | abstaining | supporting | it has acknowledged nothing since the latest recovery | `checkSupport` |
/// | supporting | abstaining | it learns that it has, or the voters of its roll call have changed | `checkSupport` |
/// | any | supporting | a roll call finds the best history on another server | `acceptRollCall` |
/// | any | voting | a roll call finds the best history on this server | `acceptRollCall` |
/// | any | voting | it has a leader's history and epoch on disk | `onSynchronized` |
public sealed interface VotingState {

    /// Why the server is rejoining.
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
    /// @param rollCall the voters among which that history is the best; empty if it is that of a recovery
    record Supporting(Rejoin reason, long epoch, Zxid zxid, List<ServerId> rollCall) implements VotingState {}
}
