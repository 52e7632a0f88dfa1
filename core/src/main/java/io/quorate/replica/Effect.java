package io.quorate.replica;

import io.quorate.model.ErrorCode;
import io.quorate.model.Sentence;
import io.quorate.model.ServerId;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.ServerMessage;
import io.quorate.protocol.peer.ElectionNotification;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.peer.ServerState;
import io.quorate.protocol.peer.SnapshotPart;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.tree.Tree;
import io.quorate.tree.TxnResult;
import io.quorate.zab.quorum.Configurations;
import io.quorate.zab.quorum.EnsembleConfig;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// What this replica wants done. Effects of one kind are carried out in order; storage effects form one queue, each
/// connection and each link another.
public sealed interface Effect {
    // ---- clients

    record Say(ConnectionId connection, ServerMessage message) implements Effect {}

    /// Close the connection once everything said before has been written.
    ///
    /// @param detail what exactly happened, with the values, for the log; empty if the reason says all
    record HangUp(ConnectionId connection, HangUpReason reason, String detail) implements Effect {}

    /// Judge a client's token of SASL: {@link Event.Negotiated} follows. The first of a connection begins an exchange.
    record Negotiate(ConnectionId connection, int xid, byte[] token) implements Effect {}

    /// The client is gone in the middle of an exchange, which can be forgotten.
    record EndNegotiation(ConnectionId connection) implements Effect {}

    // ---- the election port

    /// The newest state of this server for `to`; it replaces one that has not been sent yet. Dials if need be.
    record Notify(ServerId to, ElectionNotification notification) implements Effect {}

    // ---- the quorum port

    /// Connect to the quorum port of `leader`: {@link Event.LeaderDialled} or {@link Event.LinkLost} follows. Retries
    /// until `timeoutMillis` has passed.
    record DialLeader(LinkId link, ServerId leader, long timeoutMillis) implements Effect {}

    /// The same, to the port on which the follower `master` serves observers.
    record DialObserverMaster(LinkId link, ServerId master, long timeoutMillis) implements Effect {}

    /// Open (or close) the port on which this follower serves observers.
    record AcceptObservers(boolean open) implements Effect {}

    /// Open (or close) this server's quorum port.
    record AcceptLearners(boolean open) implements Effect {}

    record Send(LinkId link, PeerMessage message) implements Effect {}

    /// Stream the tree on the link, in its place among the messages; SNAP has been sent before.
    ///
    /// @param held is left out, if the stream begins with it; otherwise the link is closed
    record SendSnapshot(LinkId link, Tree tree, SnapshotPart held) implements Effect {
        public SendSnapshot(LinkId link, Tree tree) {
            this(link, tree, SnapshotPart.NONE);
        }
    }

    /// Find out whether the log files hold this server's history from `learners` on, where the learner's ends, up to
    /// `upTo`, which is applied: {@link Event.LogSurveyed} or {@link Event.LogUnproven} follows.
    ///
    /// @param mostBytes if more would have to be sent, it is not worth it
    record SurveyLog(LinkId link, Zxid learners, Zxid upTo, long mostBytes) implements Effect {}

    /// Stream the txns after `from` up to `upTo`, each with its commit, from the log files, in their place among the
    /// messages. {@link Event.LogSent} or {@link Event.LogUnproven} follows.
    record SendLog(LinkId link, Zxid from, Zxid upTo) implements Effect {}

    record DropLink(LinkId link) implements Effect {}

    // ---- storage

    /// What concerns the disk. Carried out one after the other; an answer is told only once it is durable.
    sealed interface StorageOrder extends Effect {}

    record Append(LoggedTxn txn) implements StorageOrder {}

    record SaveEpochs(long acceptedEpoch, long currentEpoch) implements StorageOrder {}

    /// Cut the log behind `zxid`, forget snapshots newer than it, and load the state again.
    record TruncateLog(Zxid zxid) implements StorageOrder {}

    /// Remember which configurations count; from now on peers are found where these say. Not answered: whatever is
    /// ordered later is durable later.
    record SaveConfigurations(Configurations configurations) implements StorageOrder {}

    /// Remember how long txns may be that each server can read, for the time when it is away. 0 stands for a
    /// server that does not say it. Not answered.
    record SaveReaders(Map<ServerId, Integer> bytes) implements StorageOrder {
        public SaveReaders {
            bytes = Map.copyOf(bytes);
        }
    }

    /// Make `tree` the whole of what is on disk.
    record InstallSnapshot(Tree tree) implements StorageOrder {}

    /// The same, on an operator's word: what was there is set aside and not deleted.
    record ReplaceState(Tree tree) implements StorageOrder {}

    /// Write a snapshot in the background and begin a new log file; all of `tree` is committed.
    record TakeSnapshot(Tree tree) implements StorageOrder {}

    // ---- reports, for the log and the counters

    sealed interface Report extends Effect {}

    /// What happens in an election, told for people: who votes for whom and why, when a majority stands.
    record ElectionNews(Sentence sentence) implements Report {}

    record StateChanged(ServerState state, String detail) implements Report {}

    /// Another configuration is in force.
    record Reconfigured(EnsembleConfig config) implements Report {}

    record Synchronised(ServerId learner, String how, Zxid zxid) implements Report {}

    record SessionExpired(SessionId session, int timeoutMillis) implements Report {}

    /// Of those that only this server knew.
    record LocalSessionExpired(SessionId session) implements Report {}

    /// A write was refused, since not every server could read the txn that it would have become.
    ///
    /// @param reader the server that reads least
    record TxnTooLarge(SessionId session, int limitBytes, ServerId reader) implements Report {}

    /// A container or a znode with a TTL seems to have served its time; its deletion is under way.
    record Cleaning(String path) implements Report {}

    /// A write goes beyond a limit of a quota; it need not be refused for that.
    record QuotaExceeded(String sentence) implements Report {}

    /// A write to `path` fails, since it goes beyond a limit of a quota.
    record QuotaRefused(String path) implements Report {}

    /// A client is told how what it asked for has ended. For the audit log.
    ///
    /// @param users what the client is known as, by names for people
    /// @param result of a write that became a txn, else null
    record Answered(
            SessionId session,
            List<String> users,
            String address,
            Request request,
            ErrorCode error,
            @Nullable TxnResult result)
            implements Report {}

    /// The ephemeral znodes of a session have gone with it, here as on every server. For the audit log.
    record EphemeralsGone(SessionId session, List<String> paths) implements Report {}

    /// What an operator wanted restored is in force, or never will be.
    ///
    /// @param zxid that the restored state has got
    /// @param objection why it is not in force; empty if it is
    record Restored(Zxid zxid, String objection) implements Report {}

    /// Something an operator should look at.
    record Warning(String sentence) implements Report {}
}
