package io.quorate.replica.clients;

import io.quorate.auth.AuthSettings;
import io.quorate.model.ErrorCode;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.operation.EagerAclCheck;
import io.quorate.operation.Extensions;
import io.quorate.operation.Operations;
import io.quorate.protocol.client.ClientCodec;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.ServerMessage;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.replica.ConnectionId;
import io.quorate.replica.DisconnectReason;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.MemoryUse;
import io.quorate.replica.NewSessions;
import io.quorate.replica.SessionsAndWatches;
import io.quorate.replica.Settings;
import io.quorate.replica.fairness.ClientRule;
import io.quorate.replica.state.History;
import io.quorate.replica.state.Outbox;
import io.quorate.replica.state.ReplicaClock;
import io.quorate.replica.state.ServerContext;
import io.quorate.session.LocalSessions;
import io.quorate.session.SessionTracker;
import io.quorate.tree.Applied;
import io.quorate.watch.Watches;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Processes client requests on this server: session, operation, proposal, commit, reply.
///
/// The requests of a session are answered in order. A read waits only for earlier writes of its own session. A
/// write is sent to the leader immediately and is answered when its txn has been applied on this server.
/// Between two leaders, a {@link Hold} keeps the clients.
public final class RequestPipeline {
    static final Request IMPLICIT_SYNC = new Request.PathOnly(OpCode.SYNC, "/");

    private final ServerContext context;

    private final Settings settings;
    private final History history;

    private final ReplicaClock clock;
    private final Outbox outbox;
    private final ConnectedClients clients;
    private final Confirmations confirmations;
    private final ClientMemory memory;
    private final SessionHandshakes handshakes;
    private final ClientAuthentication authentication;
    private final LocalSessions localSessions;
    private final AuditReporter audit;
    private final ArrayDeque<Client> syncing = new ArrayDeque<>();
    private final LargeReadThrottle throttle;
    private final Replies replies;
    private final RuleEnforcer rules;

    /// At most one of these two is set.
    private @Nullable Upstream upstream;

    private @Nullable Hold hold;
    private long sessionsRenewedNanos = Long.MIN_VALUE;

    public RequestPipeline(ServerContext context) {
        this.context = context;
        settings = context.settings();
        history = context.history();

        clock = context.clock();
        outbox = context.outbox();
        audit = new AuditReporter(settings, outbox);
        SessionAdmission admission = new SessionAdmission(context);
        clients = new ConnectedClients(context, audit, admission);
        confirmations = clients.confirmations();
        memory = new ClientMemory(context, clients);
        handshakes = new SessionHandshakes(context, clients, admission, memory);
        authentication = new ClientAuthentication(settings, outbox, clients);
        localSessions = context.localSessions();
        throttle = new LargeReadThrottle(settings.service().reads().room(), clients);
        replies = new Replies(context, clients, handshakes, audit, throttle, memory);
        rules = new RuleEnforcer(context, clients, this::terminate);
    }

    // ---- serving, holding and closing

    /// Starts serving clients, after the held ones have caught up. Writes and syncs go to `leader`.
    public void open(Upstream leader) {
        replies.setLeader(leader);
        if (hold == null) {
            serve(leader);
            confirmations.open(leader, List.of(), this::onReleased);
            rules.refresh();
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
        for (Client client : clients.all()) {
            resentWrites += resend(client, leader);
        }
        confirmations.open(
                leader,
                clients.all().stream()
                        .filter(client -> !localSessions.contains(client.session()))
                        .toList(),
                this::onReleased);
        ended.release(this::onReleased, this::onHandshake);
        ended.report(resentWrites);
    }

    /// Sends the client's unanswered writes and syncs again, and returns the number of writes.
    private int resend(Client client, Upstream leader) {
        int writes = 0;
        for (Client.PendingRequest pending : client.queue()) {
            if (pending.awaitsTxn()) {
                leader.write(client.session(), pending.xid(), pending.request(), pending.identities());
                if (writes++ == 0) {
                    client.onResent(pending.xid());
                }
            } else if (pending.awaitsSync()) {
                sync(client, pending.xid(), pending.request(), leader);
            }
        }
        return writes;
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
            syncing.clear();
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
        syncing.clear();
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

    public Map<ClientRule, Long> clientRules() {
        return rules.counts();
    }

    // ---- the handshake

    public void onHandshake(Event.ClientHandshake handshake) {
        if (upstream != null) {
            if (!rules.rejects(handshake)) {
                handshakes.onHandshake(handshake, upstream);
                rules.count(clients.byConnection(handshake.connection()));
            }
        } else if (hold != null && hold.takesHandshakes()) {
            hold.add(handshake);
        } else {
            outbox.emit(new Effect.CloseConnection(
                    handshake.connection(), DisconnectReason.NOT_SERVING, "the server is not serving yet"));
        }
    }

    /// Handles the leader's decision on whether a session may be resumed on this server.
    public void onRevalidated(SessionId session, boolean valid) {
        handshakes.onRevalidated(session, valid);
    }

    /// The session has moved to an observer of this server, so its old connection is closed. A connection that
    /// still waits for revalidation is newer and stays open.
    public void onSessionMoved(SessionId session) {
        Client client = clients.bySession(session);
        if (client != null && client.isOpen()) {
            clients.closeConnection(client, DisconnectReason.SESSION_MOVED);
        }
    }

    /// Ends the hold of clients that cannot wait longer. While serving, expires local sessions and retries deferred
    /// reads.
    public void onTick() {
        confirmations.onTick();
        replies.onTick(clock.nowNanos());
        if (hold != null) {
            hold.expire();
            if (hold.isOver()) {
                close();
            }
        } else if (upstream != null) {
            handshakes.onTick();
            rules.refresh();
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
        Client client = clients.byConnection(connection);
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
        Client client = clients.bySession(session);
        if (client == null || upstream == null || !client.isOpen() || client.isClosing()) {
            return;
        }
        if (localSessions.contains(session)) {
            localSessions.remove(session);
            clients.closeConnection(
                    client, DisconnectReason.SESSION_ENDED, "an operator closed session %s".formatted(session));
        } else {
            upstream.write(session, 0, new Request.Bare(OpCode.CLOSE_SESSION), client.identities());
        }
    }

    public void onRequest(Event.ClientRequest received) {
        Client client = clients.byConnection(received.connection());
        if (client == null || client.isClosing()) {
            return;
        }
        client.onRequest(clock.nowNanos(), received.xid() == ClientCodec.PING_XID);
        if (received.xid() != ClientCodec.PING_XID) {
            rules.count(client);
        }
        if (upstream != null) {
            admit(client, received, upstream);
        } else if (hold != null) {
            hold.add(received);
        }
    }

    /// The request arrived earlier, so it does not show that the client is still there.
    private void onReleased(Event.ClientRequest received) {
        Client client = clients.byConnection(received.connection());
        if (client != null && !client.isClosing() && upstream != null) {
            admit(client, received, upstream);
        }
    }

    private void admit(Client client, Event.ClientRequest received, Upstream leader) {
        if (!localSessions.touch(client.session(), client.timeoutMillis(), clock.nowMillis())) {
            leader.touch(client.session(), client.timeoutMillis());
            if (confirmations.defer(client, received)) {
                return;
            }
        }
        if (!throttle.deferIfNeeded(client, received)) {
            process(client, received);
        }
    }

    private void process(Client client, Event.ClientRequest received) {
        if (upstream == null || client.isClosing()) {
            return;
        }
        int xid = received.xid();
        Request request = hideUnsupported(received.request(), upstream);
        OpCode op = request.op();
        if ((op == OpCode.AUTH || op == OpCode.SASL) && authenticates(client, xid, request)) {
            rules.closeIfRefused(client);
            return;
        }
        if (!authentication.checkAuthenticated(client, xid)) {
            // The client was sent an error and disconnected.
            return;
        }
        if (failsEagerAclCheck(client, request, upstream)) {
            audit.onReply(client, request, ErrorCode.NO_AUTH, null);
            clients.send(client, ServerMessage.Reply.failed(xid, Zxid.ZERO, ErrorCode.NO_AUTH));
            return;
        }
        boolean awaitsLeader = submit(client, xid, request, op, upstream);
        if (awaitsLeader || !client.queue().isEmpty()) {
            client.queue().add(new Client.PendingRequest(xid, request, awaitsLeader, client.identities()));
            if (op.kind() != OpCode.Kind.WRITE && !upstream.isRemote()) {
                // This read will need the state after its session's last write, which is usually the newest.
                history.keepNewestState();
            }
        } else {
            replies.replyLocally(client, xid, request);
        }
    }

    /// Handles credentials or a SASL token. Returns false for a throttled request, which has neither.
    private boolean authenticates(Client client, int xid, Request request) {
        switch (request) {
            case Request.Auth auth -> {
                if (!memory.refuses(client, auth)) {
                    authentication.authenticate(client, xid, auth);
                }
            }
            case Request.Sasl sasl -> authentication.onSaslToken(client, xid, sasl);
            case Request.Malformed(OpCode op, String reason) ->
                clients.closeConnection(
                        client, DisconnectReason.AUTH_FAILED, "malformed %s request: %s".formatted(op, reason));
            default -> {
                return false;
            }
        }
        return true;
    }

    public void onSaslEvaluated(Event.SaslEvaluated event) {
        authentication.onSaslEvaluated(event);
        rules.closeIfRefused(clients.byConnection(event.connection()));
    }

    /// Treats an extension operation as unknown unless extensions are enabled. Extension writes also need the
    /// leader's support, because a leader without it would never reply.
    private Request hideUnsupported(Request received, Upstream leader) {
        if (!received.op().isExtension() && !(received instanceof Request.Multi)) {
            return received;
        }
        boolean supported = settings.writes().extensions()
                && (leader.supportsExtensions() || !Extensions.needsLeaderSupport(received));
        return supported ? received : Extensions.asUnsupported(received);
    }

    /// Whether the eager ACL check rejects the write without involving the leader. It applies only if the client
    /// has no pending request: an earlier write could grant the permission, and replies must stay in order.
    private boolean failsEagerAclCheck(Client client, Request request, Upstream leader) {
        AuthSettings auth = settings.auth();
        return auth.eager()
                && leader.isRemote()
                && client.queue().isEmpty()
                && EagerAclCheck.rejects(request, client.caller(), history.tree(), auth);
    }

    /// Sends the request to the leader if local state cannot answer it.
    ///
    /// @return whether the reply must wait for the leader
    private boolean submit(Client client, int xid, Request request, OpCode op, Upstream leader) {
        // Throttled and malformed requests are answered locally, except that a malformed multi consumes a zxid.
        if (request instanceof Request.Throttled || (request instanceof Request.Malformed && op != OpCode.MULTI)) {
            return false;
        }
        if (client.isReadOnly() && op != OpCode.CLOSE_SESSION) {
            return false;
        }
        return switch (op.kind()) {
            case WRITE -> {
                if (op == OpCode.CLOSE_SESSION && localSessions.contains(client.session())) {
                    client.markClosing();
                    yield false;
                }
                upgradeSessionIfNeeded(request, client, leader);
                leader.write(client.session(), xid, request, client.identities());
                yield true;
            }
            case BARRIER -> {
                sync(client, xid, request, leader);
                yield true;
            }
            case READ -> op.showsState() && syncBeforeRead(client, xid, request, leader);
            case SESSION, INTERNAL -> false;
        };
    }

    /// @return whether the read must wait
    private boolean syncBeforeRead(Client client, int xid, Request read, Upstream leader) {
        if (settings.service().linearizableReads()) {
            sync(client, xid, read, leader);
            return true;
        }
        return leader.syncIfBehind(read) && syncing.add(client);
    }

    /// @param request a sync, or a linearizable read
    private void sync(Client client, int xid, Request request, Upstream leader) {
        syncing.add(client);
        leader.sync(client.session(), xid, request.op() == OpCode.SYNC ? request : IMPLICIT_SYNC, client.identities());
    }

    /// Upgrades a local session to a global one just before it creates an ephemeral znode.
    private void upgradeSessionIfNeeded(Request request, Client client, Upstream leader) {
        SessionId session = client.session();
        if (settings.service().newSessions() == NewSessions.UPGRADABLE
                && localSessions.contains(session)
                && Operations.needsGlobalSession(request)) {
            confirmations.startTimeout(client);
            leader.write(session, 0, new Request.CreateSession(localSessions.upgrade(session)), List.of());
        }
    }

    // ---- results from the leader

    /// The leader has confirmed the oldest {@link Upstream#renew}.
    public void onRenewed() {
        confirmations.onRenewed(this::onReleased);
    }

    /// Completes the `count` oldest syncs.
    public void onSyncsCompleted(int count) {
        for (int i = 0; i < count; i++) {
            if (hold == null) {
                completeOldestSync();
            } else {
                resume(hold, hold.rejoinedLeader());
            }
        }
    }

    private void completeOldestSync() {
        Client client = syncing.poll();
        if (client != null && clients.isConnected(client)) {
            client.completeOldestSync();
            replies.replyToQueuedRequests(client);
        }
    }

    /// A txn has been applied. While clients are held, it may not be committed yet.
    public void onCommit(LoggedTxn txn, Applied applied) {
        if (hold == null) {
            replies.onCommit(txn, applied);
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

    /// A snapshot has replaced the history.
    public void onSnapshotReceived() {
        if (hold != null) {
            hold.missedTxns().markIncomplete();
        }
    }
}
