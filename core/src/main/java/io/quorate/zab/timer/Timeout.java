package io.quorate.zab.timer;

/// Every {@link Timer} of a server, with its length and what happens at its end.
///
/// - A *heartbeat* is a quarter of `leaderTimeoutMillis`. Here its value 0 counts as 800 ms, if clients are held.
/// - The *handover time* is twice `leaderTimeoutMillis`, and at least 1.6 s.
/// - The *patience* is the handover time, four times that after a start, and doubled by each {@link #EPOCH_ATTEMPT}.
///   It has no limit from `initLimit` on, or with `leaderTimeoutMillis=0`. After a handover it is the handover time.
///
/// Deadlines for each session, client or learner are kept with those: see `SessionTracker`, `Confirmations`, `Hold`,
/// `ConnectedLearners` and `UnfinishedSnapshots`. Elapsed times that only enter a decision are no
/// timers: see `Silence`, `DiskWatchdog`, `DiskLag`, `Electors`, `Oracle` and `TreeMemory`.
public enum Timeout {
    // ---- without a leader

    /// Depends on why the last role has ended. The election starts.
    ELECTION_DELAY,
    /// Twice `leaderTimeoutMillis`. A winner that no follower has reached is a candidate again.
    CANDIDACY_DELAY,
    /// 200 ms by default, doubling. The vote is sent again.
    VOTE_RESEND,
    /// 200 ms. A majority stops waiting for a better vote, or a {@link #CANDIDACY} starts.
    VOTE_FINALIZE,
    /// As the first {@link #VOTE_RESEND}. A server without a candidate may join a lower round again.
    LOWER_ROUND,
    /// 1 s, doubling up to a minute. A voter of only the proposed configuration stops being a candidate.
    CANDIDACY,
    /// As the last {@link #CANDIDACY}. It may be a candidate again.
    CANDIDACY_PAUSE,
    /// `syncLimit`. A voter forgets a proposed configuration that it knows only from the election.
    MISSED_PROPOSAL,
    /// One tick, and at least 2 s. Read-only mode starts, if it is enabled.
    READ_ONLY,
    /// `initLimit`. A damaged server ends, as the voters with data are no quorum.
    REJOIN,
    /// 500 ms, and at most `maxClientHoldMillis`. Held connect requests are rejected.
    HELD_HANDSHAKES,
    /// The patience. No epoch was established, so the next patience is twice as long.
    EPOCH_ATTEMPT,

    // ---- follower and observer

    /// 5 ms, doubling up to 100 ms. The leader is dialed again.
    REDIAL,
    /// The patience, after a handover or for a voter whose leader runs Quorate.
    /// Without LEADERINFO, the learner leaves.
    LEADER_CONTACT,
    /// `initLimit` after the last bytes, and `syncLimit` after UPTODATE; while dialing, `connectToLearnerMasterLimit`
    /// if it is set. The learner leaves.
    LEADER_INACTIVITY,
    /// At most a heartbeat. The learner checks whether the leader is silent.
    SILENCE_CHECK,
    /// Three heartbeats. A learner that is not synchronized stops sharing another voter's suspicion.
    SHARED_SUSPICION,
    /// One tick, plus `initLimit` for each voter with a lower id. The learner reconnects to get a snapshot.
    DEFERRED_SNAPSHOT,
    /// Half a tick. An observer master pings its observers, and drops those that have timed out.
    OBSERVER_PING,

    // ---- leader

    /// The patience. Without FOLLOWERINFO from a quorum, the leader steps down.
    QUORUM_CONTACT,
    /// `initLimit` for each step of discovery, and for synchronization. The leader steps down.
    EPOCH_STEP,
    /// The handover time. A leader whose quorum has left before the epoch was established steps down.
    QUORUM_RETURN,
    /// Half a tick. The leader pings its learners; in an established epoch, it drops those that have timed out,
    /// and steps down without a quorum.
    LEARNER_PING,
    /// Half a tick, or a heartbeat if that is on and shorter. The leader sends heartbeats, and
    /// steps down if its quorum is silent.
    HEARTBEAT,
    /// `leaderTimeoutMillis` after a voter has reported that it has left. Until then, a leader without a quorum steps
    /// down at once.
    DESERTION,
    /// One tick after a pause of this process. Sessions and learners can time out again.
    PAUSE_GRACE,
    /// A sixth of a session's timeout. Its next waiting write is proposed, even without room.
    WAITING_WRITE,
    /// A minute after writes of two clients. The only writer then waits only for slow commits.
    SHARED_WRITES,
    /// Ten minutes after an early commit has delayed a read. Early commits are allowed again.
    EARLY_COMMIT_PAUSE,
    /// 500 ms, or one tick after a reconfiguration. The former leader closes its links.
    HANDOVER,
    /// `znode.container.checkIntervalMs`. The leader looks for empty containers and expired TTL znodes.
    CONTAINER_SCAN,
    /// A minute divided by `znode.container.maxPerMinute`. The next of them is deleted, or a scan goes on.
    CONTAINER_DELETE,

    // ---- in several roles

    /// At most a twentieth of a session's timeout. The activity of sessions is reported to the leader.
    SESSION_REPORT,
    /// Until the first unconfirmed session may expire. Its client is disconnected.
    UNCONFIRMED_SESSION,
    /// 4 s after the end of 100,000 ephemeral znodes. Peers no longer get more time to apply that txn.
    LONG_STEP,
    /// 1 s. The client that takes most memory may be searched again.
    HEAVIEST_CLIENT,
    /// 20 to 200 ms. The own mark may be saved again.
    MARKS_SAVE,
    /// 200 ms, and at most a heartbeat. Changed marks may be announced again.
    MARKS_ANNOUNCE,
    /// 1 s. The leader stops repeating a mark that all voters share.
    MARKS_SHARE,
    /// Two ticks. The permission to lead alone ends.
    ORACLE_PERMISSION,
    /// Three times the duration of the last snapshot. The next one may start.
    SNAPSHOT_PAUSE
}
