/// Which servers may vote, and which history counts. `docs/decisions/histories.md` has the rules.
///
/// `Standing` exchanges the reports. `OwnHistory` and `Answers` know what each server has, and `Answer`, `Electorate`
/// and `RollCall` compare that. `Verdicts` decides the `VotingState`. `Joining` and `MemberLists` take a leader's
/// history and member list. `Marks` and `Rollbacks` notice an older copy of a directory.
///
/// Storage commands become durable in the order in which they are emitted. A learner relies on this sequence:
///
/// | on | the learner saves, in this order | and then sends |
/// | --- | --- | --- |
/// | LEADERINFO | the marker, if it is rejoining; the time of joining; `acceptedEpoch` | ACKEPOCH |
/// | LEADERINFO, if it has given up | the note of lost writes; an empty snapshot; lower epochs; the marker | ACKEPOCH |
/// | DIFF, TRUNC or SNAP | the leader's lineage, if the learner has no txns | |
/// | NEWLEADER | all txns; the leader's lineage; `currentEpoch` | ACK |
/// | `currentEpoch` is durable | the removal of the marker | |
///
/// The marker precedes the txns, because a part of a history would look like a whole one after a crash. The id
/// precedes them, so that no txn is ever on a disk under another history's id.
@NullMarked
package io.quorate.replica.voting;

import org.jspecify.annotations.NullMarked;
