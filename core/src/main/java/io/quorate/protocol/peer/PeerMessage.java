package io.quorate.protocol.peer;

import io.quorate.model.Identity;
import io.quorate.model.ServerId;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.txn.LoggedTxn;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/// The messages between a leader and its learners, one record per packet type and direction.
public sealed interface PeerMessage {
    /// A message from a learner to the leader.
    sealed interface FromLearner extends PeerMessage {}

    /// A message that a synchronized learner sends on behalf of its clients.
    sealed interface SessionMessage extends FromLearner {}

    /// A message from the leader to a learner.
    sealed interface FromLeader extends PeerMessage {}

    /// FOLLOWERINFO or OBSERVERINFO: the first packet of a learner.
    record LearnerInfo(
            boolean observer,
            long acceptedEpoch,
            ServerId server,
            int protocolVersion,
            long configVersion,
            PeerCapabilities capabilities,
            PeerReport report)
            implements FromLearner {
        /// As ZooKeeper sends it.
        public LearnerInfo(
                boolean observer, long acceptedEpoch, ServerId server, int protocolVersion, long configVersion) {
            this(
                    observer,
                    acceptedEpoch,
                    server,
                    protocolVersion,
                    configVersion,
                    PeerCapabilities.NONE,
                    PeerReport.NONE);
        }
    }

    /// LEADERINFO: the epoch that the leader proposes.
    ///
    /// @param longCounters whether the ensemble uses zxids with 40-bit counters, as proposed for ZooKeeper
    /// @param capabilities what this learner can rely on in the epoch
    /// @param lineage null if the leader runs ZooKeeper, or has `healFromPeers=false`
    record LeaderInfo(
            long newEpoch,
            int protocolVersion,
            boolean longCounters,
            PeerCapabilities capabilities,
            @Nullable Lineage lineage)
            implements FromLeader {
        public LeaderInfo(long newEpoch, int protocolVersion, boolean longCounters, PeerCapabilities capabilities) {
            this(newEpoch, protocolVersion, longCounters, capabilities, null);
        }

        /// As ZooKeeper sends it.
        public LeaderInfo(long newEpoch, int protocolVersion) {
            this(newEpoch, protocolVersion, false, PeerCapabilities.NONE);
        }
    }

    /// ACKEPOCH. `currentEpoch` is empty (-1 on the wire) if the learner had already accepted this epoch and
    /// must not be counted again.
    ///
    /// @param received the part of an interrupted snapshot that the learner already has
    /// @param needsSnapshot whether its zxids may stand for other txns. Only for a leader with a lineage
    record AckEpoch(Zxid lastZxid, OptionalLong currentEpoch, SnapshotPart received, boolean needsSnapshot)
            implements FromLearner {
        public AckEpoch(Zxid lastZxid, OptionalLong currentEpoch) {
            this(lastZxid, currentEpoch, SnapshotPart.NONE, false);
        }
    }

    record Diff(Zxid zxid) implements FromLeader {}

    record Trunc(Zxid zxid) implements FromLeader {}

    /// SNAP. The raw snapshot stream follows on the connection.
    ///
    /// @param received the part that the learner already has, which the stream omits
    record Snap(Zxid zxid, SnapshotPart received) implements FromLeader {
        public Snap(Zxid zxid) {
            this(zxid, SnapshotPart.NONE);
        }
    }

    record Proposal(LoggedTxn txn) implements FromLeader {}

    record Commit(Zxid zxid) implements FromLeader {}

    /// COMMITANDACTIVATE: the commit of a reconfiguration.
    record CommitAndActivate(Zxid zxid, ServerId designatedLeader) implements FromLeader {}

    /// INFORM: a committed txn for an observer.
    record Inform(LoggedTxn txn) implements FromLeader {}

    /// INFORMANDACTIVATE: a committed reconfiguration for an observer.
    record InformAndActivate(LoggedTxn txn, ServerId designatedLeader) implements FromLeader {}

    /// NEWLEADER. `config` is the text of the leader's last seen configuration, or empty if it sent none.
    record NewLeader(Zxid zxid, String config) implements FromLeader {}

    record UpToDate() implements FromLeader {}

    record Ack(Zxid zxid) implements FromLearner {}

    record LeaderPing(Zxid lastProposed) implements FromLeader {}

    /// The reply to a ping: the sessions that were active since the last ping, with their timeouts in
    /// milliseconds.
    record LearnerPing(Zxid echoedZxid, Map<SessionId, Integer> touched) implements SessionMessage {}

    /// REVALIDATE: asks the leader whether a session is still valid and may resume on this learner.
    record Revalidate(SessionId session, int timeoutMillis) implements SessionMessage {}

    record Revalidated(SessionId session, boolean valid) implements FromLeader {}

    /// SYNC: the leader has sent all txns that were in flight when the sync was requested.
    record Synced() implements FromLeader {}

    /// REQUEST: a client's write, forwarded with the identities of its connection.
    record Forward(SessionId session, int cxid, Request request, List<Identity> identities) implements SessionMessage {}

    /// HANDOVER: the leader proposes nothing more, and `successor` leads the next epoch.
    record HandOver(ServerId successor) implements FromLeader {}

    /// HANDOVERREQUEST: an operator asks through this follower that `successor` becomes the leader.
    record HandOverRequest(ServerId successor) implements FromLearner {}

    /// HANDOVERREFUSED: the leader's reply if it cannot hand over.
    record HandOverRefused(String reason) implements FromLeader {}

    /// INSYNC: the voters that keep up with the leader, including the leader. Sent when they change.
    ///
    /// @param sharedMark a committed txn that each of them has flushed, or {@link Zxid#UNKNOWN}. It is sent with
    ///     each heartbeat while there are writes
    record InSync(List<ServerId> voters, Zxid sharedMark) implements FromLeader {
        public InSync(List<ServerId> voters) {
            this(voters, Zxid.UNKNOWN);
        }

        public InSync {
            voters = List.copyOf(voters);
        }
    }

    /// LASTMOVE: follows a snapshot, which hides txns. No txn of it after `zxid` has moved a session.
    record LastMove(Zxid zxid) implements FromLeader {}

    /// RENEW: like the reply to a ping, and asks for RENEWED.
    record Renew(Map<SessionId, Integer> touched) implements SessionMessage {}

    /// RENEWED: a quorum knows of all touches up to the oldest unanswered RENEW.
    ///
    /// @param lastExpiry no later txn has expired a session so far; {@link Zxid#UNKNOWN} if the leader cannot tell
    record Renewed(Zxid lastExpiry) implements FromLeader {}

    /// FLUSHED: the txns up to `zxid` are committed as soon as this follower has flushed them. COMMIT still follows.
    record Flushed(Zxid zxid) implements FromLeader {}

    /// EXPIRIES: a part of the leader's table of expiry times, or changes to it.
    ///
    /// @param epoch that of the leader whose table this is; 0 if a follower has none
    /// @param sequence grows with each change in the epoch
    /// @param clockMillis that leader's clock when it last had contact with a quorum
    record Expiries(long epoch, long sequence, long clockMillis, Map<SessionId, Expiry> sessions)
            implements FromLeader {}

    /// EXPIRIES from a follower, before it acknowledges NEWLEADER: a part of its copy of a former leader's table.
    record FormerExpiries(Expiries part) implements FromLearner {}

    /// @param atMillis on the leader's clock
    /// @param wasRestarted whether a new leader has restarted the timeout since the last touch
    record Expiry(long atMillis, boolean wasRestarted) {}

    /// An unknown packet type. Both sides ignore it.
    record Unrecognized(int type) implements FromLearner, FromLeader {}
}
