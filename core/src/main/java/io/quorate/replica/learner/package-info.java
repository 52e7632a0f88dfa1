/// The parts of a follower or observer: they process the leader's packets and forward client requests.
///
/// A learner catches up in these steps. `roles.Following` drives the learner's side, and `roles.Leading` the
/// leader's; for an observer that connects to a follower, `leader.ObserverMaster` takes the leader's part.
///
/// 1. **Election.** `roles.Looking` runs `zab.election.Election`, and {@link LearnerRole} connects to the result.
/// 2. **Discovery.** The learner sends FOLLOWERINFO. The leader tracks it in a `leader.Learner`, chooses the
///    epoch with `zab.discovery.Discovery` and sends LEADERINFO. The learner saves the epoch and sends ACKEPOCH
///    with its last zxid.
/// 3. **DIFF, TRUNC or SNAP.** `zab.synchronization.SyncPlan` chooses among them, within the limits of
///    `leader.LearnerSyncThrottler`. `leader.LearnerSynchronizer` sends the txns from
///    `zab.synchronization.RecentTxns`, or emits `Effect.SendLog` or `Effect.SendSnapshot`, which the server
///    module's `runtime` executes with `storage` and `transport`.
/// 4. **Logging.** On the learner, {@link ReceivedProposals} checks each txn. `state.History` appends it,
///    truncates the log or installs the snapshot. {@link DigestCheck} compares the resulting tree with the
///    leader's.
/// 5. **NEWLEADER.** The leader sends its pending txns (`leader.OutstandingProposals`) and NEWLEADER. The learner
///    makes the history durable, then its current epoch, and sends ACK.
/// 6. **UPTODATE.** When a quorum has acknowledged NEWLEADER, the leader starts `leader.Broadcast` and sends
///    UPTODATE. The learner opens its `clients.RequestPipeline` and sends writes through
///    {@link RequestForwarding}.
@NullMarked
package io.quorate.replica.learner;

import org.jspecify.annotations.NullMarked;
