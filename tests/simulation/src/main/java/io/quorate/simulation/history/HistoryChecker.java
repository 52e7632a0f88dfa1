package io.quorate.simulation.history;

import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.ConnectResponse;
import io.quorate.protocol.txn.Txn;
import io.quorate.protocol.txn.TxnHeader;
import io.quorate.simulation.reference.Reference;
import io.quorate.simulation.reference.Requester;
import io.quorate.simulation.reference.State;
import io.quorate.simulation.report.Guarantee;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Checks the clients' requests and replies against the committed txns. Receives client events through
/// {@link #record} and txns through {@link #committed}. A reply that refers to an unknown txn waits for that
/// txn.
///
/// In live mode, each txn must be passed as soon as the first server commits it, and a reply with an
/// uncommitted zxid is a violation. In offline mode, pass all client events, then all txns, then call
/// {@link #ended}.
public final class HistoryChecker implements Recorder {
    private record Waiting(Zxid zxid, long order, ReplyChecker checked) {}

    private final Reference reference;
    private final boolean live;
    private final boolean linearizableReads;
    private final Function<Zxid, @Nullable State> states;
    private final CommittedTxns commits;

    // Never iterated, so hash order cannot affect a run.
    private final Map<Long, ReplyChecker> connections = new HashMap<>();
    private final Map<Long, ReadOnlyChecker> readOnly = new HashMap<>();
    private final Map<SessionId, SessionHistory> sessions = new HashMap<>();

    /// The sessions that clients were granted, and the sessions that txns created.
    private final Set<SessionId> granted = new LinkedHashSet<>();
    private final Set<SessionId> created = new HashSet<>();

    private final PriorityQueue<Waiting> waiting =
            new PriorityQueue<>(Comparator.comparing(Waiting::zxid).thenComparingLong(Waiting::order));
    private boolean lateCopies;
    private long waited;
    private Zxid newestSeenZxid = Zxid.ZERO;
    private long replies;

    private HistoryChecker(
            Reference reference, boolean live, boolean linearizableReads, Function<Zxid, @Nullable State> states) {
        this.reference = reference;
        commits = new CommittedTxns(reference.last());
        this.live = live;
        this.linearizableReads = linearizableReads;
        this.states = states;
    }

    /// Live mode. The caller applies each txn to the reference before it calls {@link #committed}.
    ///
    /// @param linearizableReads whether every read must reflect all that any client had seen before the read
    ///     was sent
    /// @param states the state at a zxid, committed or not, for read-only servers; null if the zxid was never
    ///     proposed
    public static HistoryChecker live(
            Reference reference, boolean linearizableReads, Function<Zxid, @Nullable State> states) {
        return new HistoryChecker(reference, true, linearizableReads, states);
    }

    /// Offline mode, for a recorded history.
    public static HistoryChecker offline(Reference reference) {
        return new HistoryChecker(reference, false, false, reference::at);
    }

    /// ZooKeeper may lead. It may still read a server's former link, and so get a write twice. It rejects one copy
    /// with an error txn. Call this before the first event.
    public void expectLateCopies() {
        lateCopies = true;
    }

    /// The number of replies that were checked or are waiting for their check.
    public long replies() {
        return replies;
    }

    // ---- the clients

    @Override
    public void record(ClientEvent entry) {
        ReadOnlyChecker without = readOnly.get(entry.connection());
        if (without == null) {
            recordWithLeader(entry);
            return;
        }
        switch (entry) {
            case ClientEvent.RequestSent invoked -> without.onRequest(invoked);
            case ClientEvent.ReplyReceived(long _, long _, var reply) -> {
                replies++;
                without.onReceived(reply);
            }
            case ClientEvent.EventReceived(long _, long _, var notification) -> without.onReceived(notification);
            case ClientEvent.Lost(long connection, long _) -> readOnly.remove(connection);
            case ClientEvent.Connecting _, ClientEvent.Connected _ ->
                throw new IllegalArgumentException(entry + " comes after the handshake");
        }
    }

    private void recordWithLeader(ClientEvent entry) {
        switch (entry) {
            case ClientEvent.Connecting connecting -> {
                ConnectionHistory connectionHistory =
                        new ConnectionHistory(connecting, linearizableReads, seen(connecting));
                ReplyChecker checked = new ReplyChecker(connectionHistory, commits, reference);
                if (connections.put(connecting.connection(), checked) != null) {
                    throw new IllegalArgumentException("a second connection has the number of " + connectionHistory);
                }
                SessionHistory resumed = sessions.get(connectionHistory.asked());
                if (resumed != null && connectionHistory.knowsPassword()) {
                    resumed.resumeRequested = true;
                }
            }
            case ClientEvent.Connected(long connection, long _, ConnectResponse response) -> {
                ConnectionHistory connectionHistory = at(connection).connectionHistory;
                if (response.readOnly()) {
                    onReadOnlyHandshake(connectionHistory, response);
                } else {
                    onHandshake(connectionHistory, response);
                }
            }
            case ClientEvent.RequestSent invoked ->
                at(invoked.connection()).connectionHistory.asked(invoked, newestSeenZxid);
            case ClientEvent.ReplyReceived(long connection, long _, var reply) -> {
                replies++;
                ReplyChecker checked = at(connection);
                checked.connectionHistory.onReceived(reply);
                check(checked, reply.zxid(), reply);
            }
            case ClientEvent.EventReceived(long connection, long _, var notification) -> {
                ReplyChecker checked = at(connection);
                checked.connectionHistory.onReceived(notification);
                check(checked, notification.zxid(), notification);
            }
            case ClientEvent.Lost(long connection, long _) -> connections.remove(connection);
        }
    }

    private ReplyChecker at(long connection) {
        ReplyChecker checked = connections.get(connection);
        if (checked == null) {
            throw new IllegalArgumentException("there is no connection " + connection);
        }
        return checked;
    }

    /// The oldest zxid that replies may have. A read-only client may have seen a txn that was truncated later.
    private Zxid seen(ClientEvent.Connecting connecting) {
        Zxid seen = connecting.request().lastZxidSeen();
        return connecting.request().readOnly() && !commits.contains(seen) ? Zxid.ZERO : seen;
    }

    /// A read-only server cannot know whether a global session has expired.
    private void onReadOnlyHandshake(ConnectionHistory connectionHistory, ConnectResponse response) {
        if (response.timeoutMillis() > 0) {
            long connection = connectionHistory.connect.connection();
            connections.remove(connection);
            readOnly.put(connection, new ReadOnlyChecker(connectionHistory.connect, response.session(), states));
        } else if (connectionHistory.knowsPassword() && !reference.hasLocalSessions()) {
            throw Guarantee.I_READ_ONLY.violation(
                    "%s was told by a read-only server that %s has expired",
                    connectionHistory, connectionHistory.asked());
        }
    }

    /// A new session must have an unused id. A resumed session must have the requested id.
    private void onHandshake(ConnectionHistory connectionHistory, ConnectResponse response) {
        if (response.timeoutMillis() <= 0) {
            return;
        }
        SessionId asked = connectionHistory.asked();
        if (!asked.equals(SessionId.NONE) && !connectionHistory.knowsPassword()) {
            throw Guarantee.I_SESSION_ID.violation("%s was accepted with a wrong password", connectionHistory);
        }
        SessionId session = response.session();
        SessionHistory known = sessions.get(session);
        if (asked.equals(SessionId.NONE) ? known != null : !asked.equals(session)) {
            throw Guarantee.I_SESSION_ID.violation(
                    "%s asked for session %s and was given %s", connectionHistory, asked, session);
        }
        if (known == null) {
            known = new SessionHistory(session, lateCopies);
            if (created.contains(session)) {
                known.createdBy = Zxid.ZERO;
            }
            sessions.put(session, known);
            if (asked.equals(SessionId.NONE)) {
                granted.add(session);
            }
            if (live) {
                checkSessionsCreated();
            }
        }
        connectionHistory.opened(session, known);
    }

    private void checkSessionsCreated() {
        granted.removeAll(created);
        if (!granted.isEmpty() && !reference.hasLocalSessions()) {
            throw Guarantee.I_ACKED.violation(
                    "a client was granted session %s, which no txn has created",
                    granted.iterator().next());
        }
    }

    private void check(ReplyChecker checked, Zxid zxid, Object received) {
        newestSeenZxid = Zxid.max(newestSeenZxid, zxid);
        if (live && zxid.isAfter(commits.last())) {
            throw Guarantee.I_ACKED.violation(
                    "%s received %s, but the last committed zxid is %s",
                    checked.connectionHistory, received, commits.last());
        }
        if (checked.connectionHistory.unchecked.size() <= 1) {
            check(checked);
        }
    }

    /// Checks the queued messages whose txns are known.
    private void check(ReplyChecker checked) {
        ArrayDeque<ConnectionHistory.Received> unjudged = checked.connectionHistory.unchecked;
        while (!unjudged.isEmpty() && unjudged.getFirst().zxid().isAtMost(commits.last())) {
            checked.check(unjudged.removeFirst());
        }
        if (!unjudged.isEmpty()) {
            waiting.add(new Waiting(unjudged.getFirst().zxid(), ++waited, checked));
        }
    }

    // ---- the txns

    /// Called for each committed txn, in order, after the reference has applied it.
    public void committed(TxnHeader header, Txn txn) {
        CommittedTxns.Commit commit = new CommittedTxns.Commit(header, txn, reference.changesOf(header.zxid()));
        commits.add(commit);
        if (txn instanceof Txn.CreateSession) {
            created.add(header.session());
        }
        SessionHistory session = sessions.get(header.session());
        Operation write = session == null ? null : session.committed(commit);
        if (write != null) {
            check(write, commit);
        }
        while (!waiting.isEmpty() && waiting.element().zxid().isAtMost(commits.last())) {
            check(waiting.remove().checked());
        }
    }

    /// The txn must be correct even if the client never receives the reply.
    private void check(Operation write, CommittedTxns.Commit commit) {
        Requester requester = new Requester(write.connectionHistory.sessionId, write.identities);
        String problem = reference.problemWith(write.request, requester, commit.header(), commit.txn(), null);
        if (problem != null) {
            throw Guarantee.I_WRITES_LIN.violation("%s became txn %s: %s", write, commit.zxid(), problem);
        }
    }

    /// Called after the last txn.
    public void ended() {
        checkSessionsCreated();
        @Nullable Waiting first = waiting.peek();
        if (first != null) {
            throw Guarantee.I_ACKED.violation(
                    "%s received %s, but the last committed zxid is %s",
                    first.checked().connectionHistory,
                    first.checked().connectionHistory.unchecked.peek(),
                    commits.last());
        }
    }
}
