package io.quorate.replica.clients;

import io.quorate.auth.AuthSettings;
import io.quorate.auth.IpScheme;
import io.quorate.model.Identity;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.operation.Caller;
import io.quorate.protocol.client.Request;
import io.quorate.replica.ConnectionId;
import io.quorate.replica.Event;
import io.quorate.replica.PendingQueue;
import io.quorate.replica.fairness.ClientNames;
import io.quorate.tree.MemoryCost;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A client of this server: its connection, session, identities and pending requests.
final class ConnectedClient {
    /// A pending request. If `awaitsLeader`, it completes when the leader has processed it; otherwise it
    /// completes when it reaches the head of the queue.
    ///
    /// @param identities those that the client had when it sent the request
    record PendingRequest(int xid, Request request, boolean awaitsLeader, List<Identity> identities) {
        boolean awaitsTxn() {
            return awaitsLeader && request.op().kind() == OpCode.Kind.WRITE;
        }

        /// Whether this is an incomplete sync, or a linearizable read whose implicit sync is incomplete.
        boolean awaitsSync() {
            return awaitsLeader && !awaitsTxn();
        }

        private PendingRequest completed() {
            return new PendingRequest(xid, request, false, identities);
        }
    }

    /// Whether this is still the session's newest connection, as far as the txns show.
    enum Ownership {
        OWNER,
        /// Another connection has written since this one did. It may be an older or a newer connection.
        UNCERTAIN,
        /// The session has resumed on another server.
        MOVED
    }

    private final ConnectionId connection;
    private final String address;
    private final boolean hasReadOnlyFlag;
    private final boolean readOnly;
    private final boolean internal;
    private final boolean hasNewSession;
    private final int timeoutMillis;
    private final SessionId session;
    private final PendingQueue<PendingRequest> queue = new PendingQueue<>();
    private final WatchNotifier.Run eventRun = new WatchNotifier.Run();
    private List<Identity> identities;
    private long identityBytes;
    private @Nullable Caller caller;
    private @Nullable String name;
    private @Nullable List<String> ruleNames;
    private Ownership ownership = Ownership.OWNER;

    /// The connect request until it is accepted.
    private Event.@Nullable ClientHandshake handshake;

    private long openedAtNanos;
    private long lastRequestNanos;
    private long lastReceivedNanos;
    private long keptAloneNanos = Long.MIN_VALUE;

    /// When the session was last touched for this connection, and up to when a quorum knows of that.
    private long touchedNanos = Long.MIN_VALUE;

    private long confirmedNanos = Long.MIN_VALUE;
    private boolean awaitsReport;
    private boolean pingsRarely;
    private boolean wasLastPingPunctual;
    private long sendUntilNanos = Long.MAX_VALUE;

    /// The oldest write at the last resend, and how often that one has been resent.
    private int resentXid;

    private int resends;

    private boolean mayHaveMovedUnlogged;
    private boolean knowsFeatures;
    private boolean closing;
    private boolean evaluatingSasl;
    private boolean hasUsedSasl;
    private boolean hasMissedEvents;

    /// @param certificateIdentities the identities from the client's certificate
    /// @param readOnly whether the client is served in read-only mode
    ConnectedClient(
            Event.ClientHandshake handshake,
            List<Identity> certificateIdentities,
            SessionId session,
            int timeoutMillis,
            boolean readOnly) {
        this.readOnly = readOnly;
        this.handshake = handshake;
        connection = handshake.connection();
        address = handshake.address();
        internal = handshake.internal();
        hasNewSession = handshake.request().session().equals(SessionId.NONE);
        hasReadOnlyFlag = handshake.request().hasReadOnlyFlag();
        this.session = session;
        this.timeoutMillis = timeoutMillis;
        Identity byAddress = IpScheme.identityOf(address);
        identities = certificateIdentities.isEmpty()
                ? List.of(byAddress)
                : Stream.concat(Stream.of(byAddress), certificateIdentities.stream())
                        .toList();
    }

    ConnectionId connection() {
        return connection;
    }

    String address() {
        return address;
    }

    SessionId session() {
        return session;
    }

    int timeoutMillis() {
        return timeoutMillis;
    }

    boolean hasReadOnlyFlag() {
        return hasReadOnlyFlag;
    }

    boolean isReadOnly() {
        return readOnly;
    }

    /// Whether the server opened the connection itself, for a user of the web console.
    boolean isInternal() {
        return internal;
    }

    /// Whether the session was created for this connection.
    boolean hasNewSession() {
        return hasNewSession;
    }

    /// Whether the connect response has been sent.
    boolean isOpen() {
        return handshake == null;
    }

    /// The connect request; null once the connect response has been sent.
    Event.@Nullable ClientHandshake handshake() {
        return handshake;
    }

    void markOpen(long nowNanos) {
        handshake = null;
        openedAtNanos = nowNanos;
        lastRequestNanos = nowNanos;
    }

    long openedAtNanos() {
        return openedAtNanos;
    }

    /// Also for a request of a backlog, which may have arrived long before.
    void onReceived(long nowNanos) {
        lastReceivedNanos = nowNanos;
    }

    /// The client has sent all its pending requests before this time.
    long lastReceivedNanos() {
        return lastReceivedNanos;
    }

    void onRequest(long nowNanos, boolean isPing) {
        if (isPing) {
            boolean isLate = nowNanos - lastRequestNanos > timeoutNanos() * 2 / 5;
            // One late ping after a punctual one may only have waited for a paused server.
            pingsRarely = isLate && !wasLastPingPunctual;
            wasLastPingPunctual = !isLate;
        }
        lastRequestNanos = nowNanos;
    }

    /// Whether the last two pings, or the only one, came long after a third of the timeout, when stock clients ping.
    boolean pingsRarely() {
        return pingsRarely;
    }

    long lastRequestNanos() {
        return lastRequestNanos;
    }

    long timeoutNanos() {
        return TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
    }

    /// Until when the client may be sent messages, by the rule of {@link Confirmations}.
    long sendUntilNanos() {
        return sendUntilNanos;
    }

    /// Returns whether this is the first touch since the last report.
    boolean onTouched(long nowNanos) {
        boolean isFirst = !awaitsReport;
        touchedNanos = nowNanos;
        awaitsReport = true;
        return isFirst;
    }

    /// The time of the last touch, for a report.
    long takeActivity() {
        awaitsReport = false;
        return touchedNanos;
    }

    boolean isReported() {
        return !awaitsReport && touchedNanos >= lastRequestNanos;
    }

    void confirm(long activeNanos, long untilNanos) {
        confirmedNanos = activeNanos;
        sendUntilNanos = untilNanos;
    }

    /// A standalone server has restarted the session's timeout, after the last request.
    void onKeptAlone() {
        keptAloneNanos = lastRequestNanos;
    }

    /// `Long.MIN_VALUE` if the leader confirms nothing.
    long lastConfirmedRequestNanos() {
        return sendUntilNanos == Long.MAX_VALUE ? keptAloneNanos : Math.min(confirmedNanos, lastRequestNanos);
    }

    /// Whether a quorum knows of the client's last request.
    boolean isConfirmed() {
        return confirmedNanos >= lastRequestNanos;
    }

    boolean isLastTouchConfirmed() {
        return isConfirmed() && confirmedNanos >= touchedNanos;
    }

    Ownership ownership() {
        return ownership;
    }

    /// A move is final: the client has a newer connection.
    void setOwnership(Ownership shown) {
        if (ownership != Ownership.MOVED) {
            ownership = shown;
        }
    }

    /// The connection has been open under a leader that moves sessions without a txn.
    void markMayHaveMovedUnlogged() {
        mayHaveMovedUnlogged = true;
    }

    boolean mayHaveMovedUnlogged() {
        return mayHaveMovedUnlogged;
    }

    boolean hasWritesInFlight() {
        return queue.stream().anyMatch(PendingRequest::awaitsTxn);
    }

    /// The writes in flight, from this one on, have been sent again.
    void onResent(int oldestXid) {
        resends = oldestXid == resentXid ? resends + 1 : 1;
        resentXid = oldestXid;
    }

    /// Whether a write is in flight that has been sent again so often.
    boolean hasResentInVain(int times) {
        return resends >= times && queue.stream().anyMatch(each -> each.awaitsTxn() && each.xid() == resentXid);
    }

    boolean knowsFeatures() {
        return knowsFeatures;
    }

    /// The client has asked to close its local session. Later requests are ignored.
    void markClosing() {
        closing = true;
    }

    boolean isClosing() {
        return closing;
    }

    /// The client has read the feature flags, which list the extension operations.
    void markFeaturesRead() {
        knowsFeatures = true;
        caller = null;
    }

    /// Records the start or the end of the evaluation of a SASL token.
    void setEvaluatingSasl(boolean evaluating) {
        evaluatingSasl = evaluating;
        hasUsedSasl = true;
    }

    boolean isEvaluatingSasl() {
        return evaluatingSasl;
    }

    /// Whether the client has ever sent a SASL token.
    boolean hasUsedSasl() {
        return hasUsedSasl;
    }

    List<Identity> identities() {
        return identities;
    }

    /// The memory of the identities that were added after the handshake.
    long identityBytes() {
        return identityBytes;
    }

    void addIdentities(List<Identity> more) {
        List<Identity> all = new ArrayList<>(identities);
        more.stream().filter(identity -> !all.contains(identity)).forEach(all::add);
        all.subList(identities.size(), all.size()).forEach(added -> identityBytes += MemoryCost.ofIdentity(added));
        identities = List.copyOf(all);
        name = null;
        ruleNames = null;
        caller = null;
    }

    String name(AuthSettings auth) {
        if (name == null) {
            name = ClientNames.of(identities, auth);
        }
        return name;
    }

    List<String> ruleNames(AuthSettings auth) {
        if (ruleNames == null) {
            ruleNames = ClientNames.forRules(identities, auth);
        }
        return ruleNames;
    }

    /// A watch has fired where the client had no grant.
    void markMissedEvents() {
        hasMissedEvents = true;
    }

    boolean hasMissedEvents() {
        return hasMissedEvents;
    }

    WatchNotifier.Run eventRun() {
        return eventRun;
    }

    PendingQueue<PendingRequest> queue() {
        return queue;
    }

    /// Completes the client's oldest sync. Earlier writes may still be in flight if an observer master has held
    /// them back.
    void completeOldestSync() {
        ArrayDeque<PendingRequest> before = new ArrayDeque<>(1);
        while (!queue.isEmpty() && !queue.element().awaitsSync()) {
            before.add(queue.remove());
        }
        if (!queue.isEmpty()) {
            queue.addFirst(queue.remove().completed());
        }
        while (!before.isEmpty()) {
            queue.addFirst(before.removeLast());
        }
    }

    Caller caller() {
        Caller cached = caller;
        if (cached == null) {
            cached = new Caller(session, connection.value(), identities, knowsFeatures);
            caller = cached;
        }
        return cached;
    }
}
