/// Which servers may vote, and which history counts. Start at `VotingState` and `Transition`.
///
/// `Standing` receives and sends the reports, and `Abstentions` judges them. `VotingRight` changes the state, and
/// `Joining` takes a leader's history. `ForkElection` limits the vote of a server that has begun an epoch alone.
///
/// Storage commands become durable in the order in which they are emitted. A learner relies on this sequence:
///
/// | on | the learner saves, in this order | and then sends |
/// | --- | --- | --- |
/// | a report that takes its vote | the rejoin marker; the roster | |
/// | LEADERINFO | the marker, if it is rejoining; the time of joining; `acceptedEpoch` | ACKEPOCH |
/// | LEADERINFO, as a discarded fork | the marker; an empty snapshot; lower epochs; no fork | ACKEPOCH |
/// | DIFF, TRUNC or SNAP | the leader's fork, if that is open; its history id, if the learner has no txns | |
/// | a snapshot | the marker, if its files are foreign; the note of lost writes; the id; the snapshot | |
/// | NEWLEADER | all txns; the leader's fork; `currentEpoch` | ACK |
/// | `currentEpoch` is durable | the removal of the marker; itself in the roster | |
/// | UPTODATE | the final history id of a first leader | |
///
/// The marker precedes the roster, because a start ignores a roster that does not fit the history of a voting
/// server. The marker precedes the txns, because a part of a history would look like a whole one after a crash.
@NullMarked
package io.quorate.replica.voting;

import org.jspecify.annotations.NullMarked;
