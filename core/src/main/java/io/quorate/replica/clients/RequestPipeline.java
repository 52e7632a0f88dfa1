package io.quorate.replica.clients;

import io.quorate.model.Identity;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.ClientCodec;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.SessionVoucher;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.protocol.txn.SessionEnd;
import io.quorate.replica.ConnectionId;
import io.quorate.replica.DisconnectReason;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.LoginOutcome;
import io.quorate.replica.MemoryUse;
import io.quorate.replica.SessionsAndWatches;
import io.quorate.replica.Settings;
import io.quorate.replica.context.ServerContext;
import io.quorate.replica.fairness.ClientRule;
import io.quorate.replica.step.Outbox;
import io.quorate.replica.step.ReplicaClock;
import io.quorate.session.LocalSessions;
import io.quorate.session.SessionTracker;
import io.quorate.tree.Applied;
import io.quorate.watch.Watches;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// The entry for all that concerns this server's clients. While there is a leader, it passes their requests to the
/// {@link RequestDispatcher}. Between two leaders, a {@link Hold} keeps the clients.
public final class RequestPipeline {

    private final ServerContext context;

    private final Settings settings;

    private final ReplicaClock clock;
    private final Outbox outbox;
    private final ConnectedClients clients;
    private final Confirmations confirmations;
    private final ClientMemory memory;
    private final SessionHandshakes handshakes;
    private final LocalSessions localSessions;
    private final AuditReporter audit;
    private final RequestDispatcher dispatcher;
    private final LargeReadThrottle throttle;
    private final Replies replies;
    private final RuleEnforcer rules;
    private final UserLogins users;

    /// At most one of these two is set.
    private @Nullable Upstream upstream;

    private @Nullable Hold hold;
    private long sessionsRenewedNanos = Long.MIN_VALUE;

    public RequestPipeline(ServerContext context) {
        this.context = context;
        settings = context.settings();

        clock = context.clock();
        outbox = context.outbox();
        audit = new AuditReporter(settings, outbox);
        SessionAdmission admission = new SessionAdmission(context);
        clients = new ConnectedClients(context, audit, admission);
        confirmations = clients.confirmations();
        memory = new ClientMemory(context, clients);
        handshakes = new SessionHandshakes(context, clients, admission, memory);
        localSessions = context.localSessions();
        throttle = new LargeReadThrottle(settings.service().reads().room(), context.history(), clients);
        replies = new Replies(context, clients, handshakes, audit, throttle, memory);
        rules = new RuleEnforcer(context, clients, this::terminate);
        users = new UserLogins(context, clients);
        dispatcher = new RequestDispatcher(context, clients, memory, audit, replies, rules, users);
    }

    // ---- serving, holding and closing

    /// Starts serving clients, after the held ones have caught up. Writes and syncs go to `leader`.
    public void open(Upstream leader) {
        replies.setLeader(leader);
        if (hold == null) {
            serve(leader);
            confirmations.open(leader, List.of(), this::onReleased);
            rules.refresh();
            users.refresh(context.history().tree().policy());
        } else if (hold.catchUp(leader)) {
            resume(hold, leader);
        }
    }

    private void serve(Upstream leader) {
        upstream = leader;
        localSessions.touchAll(clock.nowMillis());
    }

    /// Continues in the order in which the requests arrived: those in flight, the held ones, the handshakes.
    private void resume(Hold ended, Upstream leader) {
        hold = null;
        ended.closeClientsThatCannotContinue(leader);
        audit.clear();
        serve(leader);
        int resentWrites = 0;
        for (ConnectedClient client : clients.all()) {
            resentWrites += dispatcher.resend(client, leader);
        }
        confirmations.open(
                leader,
                clients.all().stream()
                        .filter(client -> !localSessions.contains(client.session()))
                        .toList(),
                this::onReleased);
        users.refresh(context.history().tree().policy());
        ended.release(this::onReleased, this::onHandshake);
        ended.report(resentWrites);
    }

    /// The leader is lost. Holds the clients for the next one if that is enabled and safe; otherwise closes them.
    public void hold() {
        // The replies to the leader's pings may not have reached it.
        long renewedNanos = Math.min(sessionsRenewedNanos, confirmations.unconfirmedSinceNanos());
        confirmations.onLeaderLost();
        if (hold != null) {
            hold.onLeaderLost();
        } else if (upstream != null && Hold.mayStart(settings, upstream)) {
            hold = new Hold(context, clients, replies, upstream, renewedNanos);
            upstream = null;
            handshakes.close();
            dispatcher.onLeaderLost();
        } else {
            close();
        }
    }

    /// Call after each event during an election.
    public void onLooking() {
        if (hold != null && Hold.cannotSucceed(context)) {
            close();
        }
    }

    /// At this time, the leader knew of the activity of this server's sessions. It limits how long they are held.
    public void onSessionsRenewed(long nanos) {
        sessionsRenewedNanos = Math.max(sessionsRenewedNanos, nanos);
    }

    /// Stops serving or holding, and closes all client connections.
    public void close() {
        if (hold != null) {
            hold.abandon();
            hold = null;
        }
        upstream = null;
        confirmations.onLeaderLost();
        clients.closeAll();
        audit.clear();
        handshakes.close();
        dispatcher.onLeaderLost();
        throttle.clear();
    }

    public boolean isServing() {
        return upstream != null;
    }

    public boolean isHolding() {
        return hold != null;
    }

    public int connections() {
        return clients.count();
    }

    public Watches watches() {
        return clients.watches();
    }

    public MemoryUse.Clients memoryUse() {
        return memory.use();
    }

    public List<SessionsAndWatches.Watch> listWatches() {
        return clients.listWatches();
    }

    public Map<SessionId, Integer> watchCounts() {
        return clients.watchCounts();
    }

    public Map<SessionId, List<Identity>> identities() {
        return clients.identities();
    }

    public Map<ClientRule, Long> clientRules() {
        return rules.counts();
    }

    // ---- the handshake

    public void onHandshake(Event.ClientHandshake handshake) {
        if (upstream != null) {
            if (!rules.rejects(handshake)) {
                handshakes.onHandshake(handshake, upstream);
                users.onIdentified(clients.byConnection(handshake.connection()));
                rules.count(clients.byConnection(handshake.connection()));
            }
        } else if (hold != null && hold.takesHandshakes()) {
            hold.add(handshake);
        } else {
            outbox.emit(new Effect.CloseConnection(
                    handshake.connection(), DisconnectReason.NOT_SERVING, "the server is not serving yet"));
        }
    }

    public int pendingRevalidations() {
        return handshakes.pendingRevalidations();
    }

    /// Handles the leader's decision on whether a session may be resumed on this server.
    public void onRevalidated(SessionId session, boolean valid) {
        handshakes.onRevalidated(session, valid);
    }

    /// The session has moved to an observer of this server, so its old connection is closed. A connection that
    /// still waits for revalidation is newer and stays open.
    public void onSessionMoved(SessionId session) {
        ConnectedClient client = clients.bySession(session);
        if (client != null && client.isOpen()) {
            clients.closeConnection(client, DisconnectReason.SESSION_MOVED);
        }
    }

    /// Ends the hold of clients that cannot wait longer. While serving, expires local sessions and retries deferred
    /// reads.
    ///
    /// @param isElected whether this server leads or follows, even if the epoch has not begun
    public void onTick(boolean isElected) {
        confirmations.onTick();
        replies.onTick(clock.nowNanos());
        context.adminCalls().onTick(clock.nowNanos());
        if (hold != null) {
            hold.expire(isElected);
            if (hold.isOver()) {
                close();
            }
        } else if (upstream != null) {
            handshakes.onTick();
            rules.refresh();
            users.refresh(context.history().tree().policy());
            memory.disconnectHeaviestIfNeeded();
            throttle.releaseDeferred(this::process);
        }
    }

    public long wakeAtNanos() {
        if (hold != null) {
            return Math.min(hold.wakeAtNanos(), confirmations.wakeAtNanos());
        }
        long expiryMillis = localSessions.nextExpiryMillis();
        long expiryNanos = upstream == null || expiryMillis == SessionTracker.NEVER
                ? Long.MAX_VALUE
                : TimeUnit.MILLISECONDS.toNanos(expiryMillis);
        return Math.min(Math.min(expiryNanos, confirmations.wakeAtNanos()), throttle.wakeAtNanos(clock.nowNanos()));
    }

    // ---- requests

    public void onDisconnect(ConnectionId connection) {
        ConnectedClient client = clients.byConnection(connection);
        if (client != null) {
            clients.remove(client);
            throttle.remove(client);
        }
        if (hold != null) {
            hold.onDisconnect(connection);
        }
    }

    /// Closes the session of a connected client, as if it had expired.
    public void terminate(SessionId session) {
        ConnectedClient client = clients.bySession(session);
        if (client == null || upstream == null || !client.isOpen() || client.isClosing()) {
            return;
        }
        if (localSessions.contains(session)) {
            localSessions.remove(session);
            clients.closeConnection(
                    client, DisconnectReason.SESSION_ENDED, "an operator closed session %s".formatted(session));
        } else {
            upstream.write(
                    session, SessionEnd.OPERATOR_CXID, new Request.Bare(OpCode.CLOSE_SESSION), client.identities());
        }
    }

    public void onRequest(Event.ClientRequest received) {
        ConnectedClient client = clients.byConnection(received.connection());
        if (client == null || client.isClosing()) {
            return;
        }
        client.onReceived(clock.nowNanos());
        if (!received.isBacklog()) {
            client.onRequest(clock.nowNanos(), received.xid() == ClientCodec.PING_XID);
        }
        if (received.xid() != ClientCodec.PING_XID) {
            rules.count(client);
        }
        if (users.keeps(client, received)) {
            onActive(client.connection());
        } else {
            pass(client, received);
        }
    }

    private void pass(ConnectedClient client, Event.ClientRequest received) {
        if (upstream != null) {
            admit(client, received, upstream);
        } else if (hold != null) {
            hold.add(received);
        }
    }

    public void onLoginChecked(Event.LoginChecked checked) {
        List<Event.ClientRequest> kept = users.onChecked(checked);
        ConnectedClient client = clients.byConnection(checked.connection());
        rules.closeIfRefused(client);
        int first = checked.outcome() instanceof LoginOutcome.Revoked ? 1 : 0;
        for (int i = first;
                i < kept.size() && client != null && clients.isConnected(client) && !client.isClosing();
                i++) {
            if (i == 0 || !users.keeps(client, kept.get(i))) {
                pass(client, kept.get(i));
            }
        }
    }

    /// Renews the session as a request would.
    public void onActive(ConnectionId connection) {
        ConnectedClient client = clients.byConnection(connection);
        if (client != null && !client.isClosing() && upstream != null) {
            var _ = touch(client, upstream);
        }
    }

    /// Returns whether the session is a global one.
    private boolean touch(ConnectedClient client, Upstream leader) {
        if (localSessions.touch(client.session(), client.timeoutMillis(), clock.nowMillis())) {
            return false;
        }
        leader.touch(client.session(), client.timeoutMillis());
        confirmations.onTouched(client);
        return true;
    }

    /// The request arrived earlier, so it does not show that the client is still there.
    private void onReleased(Event.ClientRequest received) {
        ConnectedClient client = clients.byConnection(received.connection());
        if (client != null && !client.isClosing() && upstream != null) {
            admit(client, received, upstream);
        }
    }

    private void admit(ConnectedClient client, Event.ClientRequest received, Upstream leader) {
        if (!received.isBacklog() && touch(client, leader)) {
            if (SessionVoucher.isAskedBy(received.request()) && leader.keepsAlone(client.session())) {
                client.onKeptAlone();
            }
        }
        if (!confirmations.defer(client, received) && !throttle.deferIfNeeded(client, received)) {
            process(client, received);
        }
    }

    private void process(ConnectedClient client, Event.ClientRequest received) {
        if (upstream != null && !client.isClosing()) {
            dispatcher.dispatch(client, received, upstream);
        }
    }

    public void onSaslEvaluated(Event.SaslEvaluated event) {
        dispatcher.onSaslEvaluated(event);
    }

    // ---- results from the leader

    /// The leader has confirmed the oldest {@link Upstream#renew}.
    public void onRenewed(Zxid lastExpiry) {
        confirmations.onRenewed(lastExpiry, this::onReleased);
    }

    /// Completes the `count` oldest syncs.
    public void onSyncsCompleted(int count) {
        for (int i = 0; i < count; i++) {
            if (hold == null) {
                dispatcher.completeOldestSync();
            } else {
                resume(hold, hold.rejoinedLeader());
            }
        }
    }

    /// A txn has been applied. While clients are held, it may not be committed yet.
    public void onCommit(LoggedTxn txn, Applied applied) {
        if (hold == null) {
            replies.onCommit(txn, applied);
            if (upstream != null) {
                users.refresh(applied.tree().policy());
            }
        } else {
            hold.onApplied(txn, applied);
        }
    }

    /// A txn at the end of the log has been applied for the election. It may never be committed.
    public void onAppliedUncommitted(LoggedTxn txn, Applied applied) {
        if (hold != null) {
            hold.onApplied(txn, applied);
        }
    }

    /// The txns after `zxid` have been removed from the history.
    public void onTruncated(Zxid zxid) {
        if (hold != null) {
            hold.missedTxns().truncate(zxid);
        }
    }

    /// The next tree does not follow from the last one by known txns.
    public void onTreeReplaced() {
        if (hold != null) {
            hold.missedTxns().markIncomplete();
        }
    }
}
