package io.quorate.replica;

import io.quorate.model.ServerId;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.ConnectRequest;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.peer.ElectionNotification;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.tree.Tree;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What has happened, in the order this replica learns of it.
public sealed interface Event {
    /// Handled by the replica itself, whatever its role is. Most roles have nothing to add.
    sealed interface ForEveryRole extends Event {}

    /// Sent by a client, or the end of its connection. The order of these events matters.
    sealed interface FromClient extends ForEveryRole {
        ConnectionId connection();
    }

    /// About a link of the quorum port, as a learner or as the leader. Handled by the role alone.
    sealed interface OfLink extends Event {
        LinkId link();
    }

    /// Only a learner waits for it.
    sealed interface ForLearner extends Event {}

    /// Time has passed. `nowNanos` is monotonic, `wallMillis` is since 1970; both belong to the
    /// runtime, the core owns no clock. Sent before every batch of other events, and when {@link
    /// Replica#wakeAtNanos} is reached.
    record Tick(long nowNanos, long wallMillis) implements Event {}

    // ---- clients

    /// A connection said its first frame.
    ///
    /// @param address the client's IP address as text, without port
    /// @param subject of the certificate that the client has proved to be its own; null without one
    /// @param own whether the server has opened the connection itself, for a visitor of its console
    record ClientHandshake(
            ConnectionId connection,
            ConnectRequest request,
            String address,
            @Nullable String subject,
            boolean own) implements FromClient {
        public ClientHandshake(
                ConnectionId connection, ConnectRequest request, String address, @Nullable String subject) {
            this(connection, request, address, subject, false);
        }

        public ClientHandshake(ConnectionId connection, ConnectRequest request, String address) {
            this(connection, request, address, null);
        }
    }

    record ClientRequest(ConnectionId connection, int xid, Request request) implements FromClient {}

    /// The answer to {@link Effect.Negotiate}, under the same xid.
    record Negotiated(ConnectionId connection, int xid, Negotiation outcome) implements ForEveryRole {}

    /// A connection that has said its handshake is gone; nothing can be said on it any more.
    record ClientGone(ConnectionId connection) implements FromClient {}

    // ---- the election port

    record NotificationReceived(ServerId from, ElectionNotification notification) implements ForEveryRole {}

    /// The connection on which `peer` spoke has ended: most probably so has its process, and
    /// nothing will come from it for a while.
    record PeerLost(ServerId peer) implements ForEveryRole {}

    /// The oracle of an ensemble of two has been asked, at `askedAtNanos` of the clock of {@link
    /// Tick}, whether this server may go on without the other one. It is asked all the time: an old
    /// answer counts for nothing.
    record OracleSpoke(boolean mayGoOnAlone, long askedAtNanos) implements ForEveryRole {}

    // ---- the quorum port, as a learner

    /// The link that {@link Effect.DialLeader} asked for stands.
    record LeaderDialled(LinkId link) implements OfLink, ForLearner {}

    record FromLeader(LinkId link, PeerMessage.FromLeader message) implements OfLink, ForLearner {}

    /// The stream behind a SNAP packet has arrived and was decoded, off this thread, into a tree at the
    /// packet's zxid.
    record SnapshotReceived(LinkId link, Tree tree) implements OfLink, ForLearner {}

    // ---- the quorum port, as the leader

    record LearnerArrived(LinkId link) implements OfLink {}

    record FromLearner(LinkId link, PeerMessage.FromLearner message) implements OfLink {}

    /// What the log files hold for a learner.
    sealed interface OfLog extends OfLink {}

    /// The learner's history ends between these two txns of this server's, or at the first, and from there on the files
    /// hold all that it lacks.
    record LogSurveyed(LinkId link, Zxid before, Zxid next) implements OfLog {}

    /// The files do not hold what the learner lacks, or not to the end.
    record LogUnproven(LinkId link, String why) implements OfLog {}

    /// All that {@link Effect.SendLog} asked for is on its way.
    record LogSent(LinkId link) implements OfLog {}

    /// Of either side: closed, failed, or never established.
    record LinkLost(LinkId link) implements OfLink {}

    /// Of either side: a part of something long has come in, or the other side has made room for more of what waits
    /// for it. It is alive, though no message has ended. Told now and then while bytes move.
    record BytesMoved(LinkId link) implements OfLink {}

    // ---- storage, in the order of the effects that asked for it

    /// Every txn up to and including `zxid` is on stable storage.
    record LogFlushed(Zxid zxid) implements ForEveryRole {}

    record EpochsSaved(long acceptedEpoch, long currentEpoch) implements Event {}

    /// The log ends at the zxid asked for, and the state was loaded again from disk.
    ///
    /// @param recent the last txns of the log, oldest first, without a hole
    record LogTruncated(Tree tree, List<LoggedTxn> recent) implements ForLearner {
        @Override
        public String toString() {
            return "LogTruncated[tree=%s, recent=%d txns]".formatted(tree, recent.size());
        }
    }

    /// The zxid to cut at is not in the log; nothing was changed.
    record TruncationRefused(Zxid zxid) implements ForLearner {}

    /// The received snapshot is durable and the only thing on disk.
    record SnapshotInstalled(Zxid zxid) implements ForEveryRole {}

    record SnapshotTaken(Zxid zxid) implements ForEveryRole {}

    // ---- operators

    /// An operator ends the session of a client that is connected here.
    record SessionTerminated(SessionId session) implements ForEveryRole {}

    /// An operator wants `tree` in the place of all that this ensemble has: {@link Effect.Restored} follows.
    record RestoreWanted(Tree tree) implements ForEveryRole {}
}
