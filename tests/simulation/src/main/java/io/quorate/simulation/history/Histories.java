package io.quorate.simulation.history;

import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.ConnectResponse;
import io.quorate.protocol.txn.Txn;
import io.quorate.protocol.txn.TxnHeader;
import io.quorate.simulation.reference.Asker;
import io.quorate.simulation.reference.Reference;
import io.quorate.simulation.reference.State;
import io.quorate.simulation.report.Violation;
import java.util.ArrayDeque;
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
public final class Histories implements Recorder {
    private record Waiting(Zxid zxid, long order, Judged judged) implements Comparable<Waiting> {
        @Override
        public int compareTo(Waiting other) {
            int byZxid = zxid.compareTo(other.zxid);
            return byZxid != 0 ? byZxid : Long.compare(order, other.order);
        }
    }

    private record Judged(Conversation conversation, Hearing hearing) {}

    private final Truth truth;
    private final boolean live;
    private final boolean linearizableReads;
    private final Function<Zxid, @Nullable State> states;
    private final Commits commits = new Commits();

    // Never iterated, so hash order cannot affect a run.
    private final Map<Long, Judged> connections = new HashMap<>();
    private final Map<Long, Leaderless> leaderless = new HashMap<>();
    private final Map<SessionId, SessionHistory> sessions = new HashMap<>();

    /// The sessions that clients were granted, and the sessions that txns created.
    private final Set<SessionId> given = new LinkedHashSet<>();
    private final Set<SessionId> begun = new HashSet<>();

    private final PriorityQueue<Waiting> waiting = new PriorityQueue<>();
    private long waited;
    private Zxid newestShown = Zxid.ZERO;
    private long answers;
    private long notifications;

    private Histories(
            Reference reference, boolean live, boolean linearizableReads, Function<Zxid, @Nullable State> states) {
        this.truth = new ReferenceTruth(reference);
        this.live = live;
        this.linearizableReads = linearizableReads;
        this.states = states;
    }

    /// Live mode. The caller applies each txn to the reference before it calls {@link #committed}.
    public static Histories live(Reference reference) {
        return live(reference, false, reference::at);
    }

    /// Live mode.
    ///
    /// @param linearizableReads whether every read must reflect all that any client had seen before the read
    ///     was sent
    /// @param states the state at a zxid, committed or not, for read-only servers; null if the zxid was never
    ///     proposed
    public static Histories live(
            Reference reference, boolean linearizableReads, Function<Zxid, @Nullable State> states) {
        return new Histories(reference, true, linearizableReads, states);
    }

    /// Offline mode, for a recorded history.
    public static Histories afterwards(Reference reference) {
        return new Histories(reference, false, false, reference::at);
    }

    /// The number of replies that were checked or are waiting for their check.
    public long answers() {
        return answers;
    }

    public long notifications() {
        return notifications;
    }

    // ---- the clients

    @Override
    public void record(Entry entry) {
        Leaderless without = leaderless.get(entry.connection());
        if (without == null) {
            recordWithLeader(entry);
            return;
        }
        switch (entry) {
            case Entry.Invoked invoked -> without.asked(invoked);
            case Entry.Answered(long _, long _, var reply) -> {
                answers++;
                without.told(reply);
            }
            case Entry.Notified(long _, long _, var notification) -> without.told(notification);
            case Entry.Lost(long connection, long _) -> leaderless.remove(connection);
            case Entry.Connecting _, Entry.Handshaken _ ->
                throw new IllegalArgumentException(entry + " comes after the handshake");
        }
    }

    private void recordWithLeader(Entry entry) {
        switch (entry) {
            case Entry.Connecting connecting -> {
                Conversation conversation = new Conversation(connecting, linearizableReads, seen(connecting));
                Judged judged = new Judged(conversation, new Hearing(conversation, commits, truth));
                if (connections.put(connecting.connection(), judged) != null) {
                    throw new IllegalArgumentException("a second connection has the number of " + conversation);
                }
            }
            case Entry.Handshaken(long connection, long _, ConnectResponse response) -> {
                Conversation conversation = at(connection).conversation();
                if (response.readOnly()) {
                    handshakenWithoutLeader(conversation, response);
                } else {
                    handshaken(conversation, response);
                }
            }
            case Entry.Invoked invoked ->
                at(invoked.connection()).conversation().asked(invoked, newestShown);
            case Entry.Answered(long connection, long _, var reply) -> {
                answers++;
                Judged judged = at(connection);
                judged.conversation().told(reply);
                judge(judged, reply.zxid(), reply);
            }
            case Entry.Notified(long connection, long _, var notification) -> {
                notifications++;
                Judged judged = at(connection);
                judged.conversation().told(notification);
                judge(judged, notification.zxid(), notification);
            }
            case Entry.Lost(long connection, long _) -> connections.remove(connection);
        }
    }

    private Judged at(long connection) {
        Judged judged = connections.get(connection);
        if (judged == null) {
            throw new IllegalArgumentException("there is no connection " + connection);
        }
        return judged;
    }

    /// The oldest zxid that replies may have. A read-only client may have seen a txn that was truncated later.
    private Zxid seen(Entry.Connecting connecting) {
        Zxid seen = connecting.request().lastZxidSeen();
        return connecting.request().readOnly() && !commits.contain(seen) ? Zxid.ZERO : seen;
    }

    /// A read-only server cannot know whether a global session has expired.
    private void handshakenWithoutLeader(Conversation conversation, ConnectResponse response) {
        if (response.timeoutMillis() > 0) {
            long connection = conversation.beginning().connection();
            connections.remove(connection);
            leaderless.put(connection, new Leaderless(conversation.beginning(), response.session(), states));
        } else if (conversation.knowsPassword() && !truth.hasLocalSessions()) {
            throw new Violation(
                    "I-READ-ONLY",
                    "%s was told by a read-only server that %s has expired",
                    conversation,
                    conversation.asked());
        }
    }

    /// A new session must have an unused id. A resumed session must have the requested id.
    private void handshaken(Conversation conversation, ConnectResponse response) {
        if (response.timeoutMillis() <= 0) {
            return;
        }
        SessionId asked = conversation.asked();
        if (!asked.equals(SessionId.NONE) && !conversation.knowsPassword()) {
            throw new Violation("I-SESSION-ID", "%s was accepted with a wrong password", conversation);
        }
        SessionId session = response.session();
        SessionHistory known = sessions.get(session);
        if (asked.equals(SessionId.NONE) ? known != null : !asked.equals(session)) {
            throw new Violation(
                    "I-SESSION-ID", "%s asked for session %s and was given %s", conversation, asked, session);
        }
        if (known == null) {
            known = new SessionHistory(session);
            if (begun.contains(session)) {
                known.begunBy(Zxid.ZERO);
            }
            sessions.put(session, known);
            if (asked.equals(SessionId.NONE)) {
                given.add(session);
            }
            if (live) {
                checkBegun();
            }
        }
        conversation.opened(session, known);
    }

    private void checkBegun() {
        given.removeAll(begun);
        if (!given.isEmpty() && !truth.hasLocalSessions()) {
            throw new Violation(
                    "I-ACKED",
                    "a client was granted session %s, which no txn has created",
                    given.iterator().next());
        }
    }

    private void judge(Judged judged, Zxid zxid, Object told) {
        if (zxid.isAfter(newestShown)) {
            newestShown = zxid;
        }
        if (live && zxid.isAfter(commits.last())) {
            throw new Violation(
                    "I-ACKED",
                    "%s received %s, but the last committed zxid is %s",
                    judged.conversation(),
                    told,
                    commits.last());
        }
        if (judged.conversation().unjudged().size() <= 1) {
            judge(judged);
        }
    }

    /// Checks the queued messages whose txns are known.
    private void judge(Judged judged) {
        ArrayDeque<Conversation.Told> unjudged = judged.conversation().unjudged();
        while (!unjudged.isEmpty() && unjudged.getFirst().zxid().isAtMost(commits.last())) {
            judged.hearing().judge(unjudged.removeFirst());
        }
        if (!unjudged.isEmpty()) {
            waiting.add(new Waiting(unjudged.getFirst().zxid(), ++waited, judged));
        }
    }

    // ---- the txns

    /// Called for each committed txn, in order, after the reference has applied it.
    public void committed(TxnHeader header, Txn txn) {
        Commits.Commit commit = new Commits.Commit(header, txn, truth.changesOf(header.zxid()));
        commits.add(commit);
        if (txn instanceof Txn.CreateSession) {
            begun.add(header.session());
        }
        SessionHistory session = sessions.get(header.session());
        Operation write = session == null ? null : session.committed(commit);
        if (write != null) {
            check(write, commit);
        }
        while (!waiting.isEmpty() && waiting.element().zxid().isAtMost(commits.last())) {
            judge(waiting.remove().judged());
        }
    }

    /// The txn must be correct even if the client never receives the reply.
    private void check(Operation write, Commits.Commit commit) {
        Asker asker = new Asker(write.conversation().sessionId(), write.identities());
        String objection = truth.objectionToTxn(new Truth.Asking(write.request(), asker), commit);
        if (objection != null) {
            throw new Violation("I-WRITES-LIN", "%s became txn %s: %s", write, commit.zxid(), objection);
        }
    }

    /// Called after the last txn.
    public void ended() {
        checkBegun();
        @Nullable Waiting first = waiting.peek();
        if (first != null) {
            throw new Violation(
                    "I-ACKED",
                    "%s received %s, but the last committed zxid is %s",
                    first.judged().conversation(),
                    first.judged().conversation().unjudged().peek(),
                    commits.last());
        }
    }
}
