package io.quorate.replica.clients;

import io.quorate.auth.AuthSettings;
import io.quorate.model.ErrorCode;
import io.quorate.model.Invariant;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.operation.EagerAclCheck;
import io.quorate.operation.Extensions;
import io.quorate.operation.FeatureNodes;
import io.quorate.operation.OperationResult;
import io.quorate.operation.Operations;
import io.quorate.operation.ReadContext;
import io.quorate.operation.ReadSettings;
import io.quorate.protocol.client.ClientCodec;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import io.quorate.protocol.client.ServerMessage;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.protocol.txn.Txn;
import io.quorate.replica.ConnectionId;
import io.quorate.replica.DisconnectReason;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.NewSessions;
import io.quorate.replica.SessionsAndWatches;
import io.quorate.replica.Settings;
import io.quorate.replica.state.History;
import io.quorate.replica.state.Membership;
import io.quorate.replica.state.Outbox;
import io.quorate.replica.state.ReplicaClock;
import io.quorate.replica.state.ServerContext;
import io.quorate.session.LocalSessions;
import io.quorate.session.SessionTracker;
import io.quorate.tree.Applied;
import io.quorate.tree.Change;
import io.quorate.tree.TxnResult;
import io.quorate.watch.Watches;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Processes client requests on this server: session, operation, proposal, commit, reply.
///
/// The requests of a session are answered in order. A read waits only for earlier writes of its own session. A
/// write is sent to the leader immediately and is answered when its txn has been applied on this server.
public final class RequestPipeline {
    private static final Request IMPLICIT_SYNC = new Request.PathOnly(OpCode.SYNC, "/");

    private final Settings settings;
    private final History history;
    private final Membership membership;
    private final ReplicaClock clock;
    private final Outbox outbox;
    private final ConnectedClients clients;
    private final SessionHandshakes handshakes;
    private final ClientAuthentication authentication;
    private final LocalSessions localSessions;
    private final AuditReporter audit;
    private final ArrayDeque<Client> syncing = new ArrayDeque<>();
    private final ReadSettings reads;
    private final FeatureNodes allFeatures;
    private final FeatureNodes localFeatures;
    private final LargeReadThrottle throttle;
    private @Nullable Upstream upstream;

    public RequestPipeline(ServerContext context) {
        settings = context.settings();
        history = context.history();
        membership = context.membership();
        clock = context.clock();
        outbox = context.outbox();
        audit = new AuditReporter(settings, outbox);
        clients = new ConnectedClients(settings, outbox, audit);
        handshakes = new SessionHandshakes(context, clients);
        authentication = new ClientAuthentication(settings, outbox, clients);
        localSessions = context.localSessions();
        reads = settings.service().reads();
        throttle = new LargeReadThrottle(reads.room());
        boolean extendedTypes = settings.writes().extendedTypes();
        allFeatures = FeatureNodes.of(true, extendedTypes, reads.requestBytes());
        localFeatures = FeatureNodes.of(false, extendedTypes, reads.requestBytes());
    }

    /// Starts serving clients. Writes and syncs go to `upstream`.
    public void open(Upstream upstream) {
        this.upstream = upstream;
        localSessions.touchAll(clock.nowMillis());
    }

    /// Stops serving and closes all client connections.
    public void close() {
        upstream = null;
        clients.closeAll();
        audit.clear();
        handshakes.close();
        syncing.clear();
        throttle.clear();
    }

    public boolean isServing() {
        return upstream != null;
    }

    public int connections() {
        return clients.count();
    }

    public Watches watches() {
        return clients.watches();
    }

    public List<SessionsAndWatches.Watch> listWatches() {
        return clients.listWatches();
    }

    // ---- the handshake

    public void onHandshake(Event.ClientHandshake handshake) {
        if (upstream == null) {
            outbox.emit(new Effect.CloseConnection(
                    handshake.connection(), DisconnectReason.NOT_SERVING, "the server is not serving yet"));
        } else {
            handshakes.onHandshake(handshake, upstream);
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
            closeConnection(client, DisconnectReason.SESSION_MOVED, "session %s".formatted(session));
        }
    }

    /// Expires local sessions and retries deferred reads, but only while the server is serving.
    public void onTick() {
        if (upstream != null) {
            handshakes.onTick();
            throttle.releaseDeferred((client, deferred) -> {
                if (clients.isConnected(client)) {
                    process(client, deferred.xid(), deferred.request());
                }
                return clients.isConnected(client);
            });
        }
    }

    public long wakeAtNanos() {
        long expiryMillis = localSessions.nextExpiryMillis();
        long expiryNanos = upstream == null || expiryMillis == SessionTracker.NEVER
                ? Long.MAX_VALUE
                : TimeUnit.MILLISECONDS.toNanos(expiryMillis);
        return Math.min(expiryNanos, throttle.wakeAtNanos(clock.nowNanos()));
    }

    // ---- requests

    public void onDisconnect(ConnectionId connection) {
        Client client = clients.byConnection(connection);
        if (client != null) {
            clients.remove(client);
            throttle.remove(client);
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
            closeConnection(client, DisconnectReason.SESSION_ENDED, "an operator closed session %s".formatted(session));
        } else {
            upstream.write(session, 0, new Request.Bare(OpCode.CLOSE_SESSION), client.identities());
        }
    }

    public void onRequest(ConnectionId connection, int xid, Request received) {
        Client client = clients.byConnection(connection);
        if (client == null || upstream == null || client.isClosing()) {
            return;
        }
        if (!localSessions.touch(client.session(), client.timeoutMillis(), clock.nowMillis())) {
            upstream.touch(client.session(), client.timeoutMillis());
        }
        if (!throttle.deferIfNeeded(client, xid, received)) {
            process(client, xid, received);
        }
    }

    private void process(Client client, int xid, Request received) {
        if (upstream == null || client.isClosing()) {
            return;
        }
        Request request = hideUnsupported(received, upstream);
        switch (request) {
            case Request.Auth auth -> authentication.authenticate(client, xid, auth);
            case Request.Malformed(OpCode op, String reason)
            when op == OpCode.AUTH || op == OpCode.SASL ->
                closeConnection(client, DisconnectReason.AUTH_FAILED, "malformed %s request: %s".formatted(op, reason));
            case Request.Sasl sasl -> authentication.onSaslToken(client, xid, sasl);
            case Request ignored when !authentication.checkAuthenticated(client, xid) -> {
                // The client was sent an error and disconnected.
            }
            case Request ignored
            when failsEagerAclCheck(client, request, upstream) -> {
                audit.onReply(client, request, ErrorCode.NO_AUTH, null);
                send(client, ServerMessage.Reply.failed(xid, Zxid.ZERO, ErrorCode.NO_AUTH));
            }
            default -> {
                boolean awaitsLeader = submit(client, xid, request, upstream);
                if (awaitsLeader || !client.queue().isEmpty()) {
                    client.queue().add(new Client.PendingRequest(xid, request, awaitsLeader));
                } else {
                    replyLocally(client, xid, request);
                }
            }
        }
    }

    public void onSaslEvaluated(Event.SaslEvaluated event) {
        authentication.onSaslEvaluated(event);
    }

    /// Treats an extension operation as unknown unless extensions are enabled. Extension writes also need the
    /// leader's support, because a leader without it would never reply.
    private Request hideUnsupported(Request received, Upstream leader) {
        boolean supported = settings.writes().extensions()
                && (leader.supportsExtensions() || !Extensions.needsLeaderSupport(received));
        return supported ? received : Extensions.asUnsupported(received);
    }

    private FeatureNodes features() {
        if (upstream == null || !settings.writes().extensions()) {
            return FeatureNodes.NONE;
        }
        return upstream.supportsExtensions() ? allFeatures : localFeatures;
    }

    /// Whether the eager ACL check rejects the write without involving the leader. It applies only if the client
    /// has no pending request: an earlier write could grant the permission, and replies must stay in order.
    private boolean failsEagerAclCheck(Client client, Request request, Upstream leader) {
        AuthSettings auth = settings.auth();
        return auth.eager()
                && leader.isRemote()
                && client.queue().isEmpty()
                && EagerAclCheck.rejects(
                        request, client.caller(), new ReadContext(history.tree(), clients.watches(), auth));
    }

    /// Sends the request to the leader if local state cannot answer it.
    ///
    /// @return whether the reply must wait for the leader
    private boolean submit(Client client, int xid, Request request, Upstream leader) {
        // Throttled and malformed requests are answered locally, except that a malformed multi consumes a zxid.
        if (request instanceof Request.Throttled
                || (request instanceof Request.Malformed && request.op() != OpCode.MULTI)) {
            return false;
        }
        if (client.isReadOnly() && request.op() != OpCode.CLOSE_SESSION) {
            return false;
        }
        return switch (request.op().kind()) {
            case WRITE -> {
                if (request.op() == OpCode.CLOSE_SESSION && localSessions.contains(client.session())) {
                    client.markClosing();
                    yield false;
                }
                upgradeSessionIfNeeded(request, client, leader);
                leader.write(client.session(), xid, request, client.identities());
                yield true;
            }
            case BARRIER -> {
                syncing.add(client);
                leader.sync(client.session(), xid, request, client.identities());
                yield true;
            }
            case READ -> {
                boolean synced =
                        settings.service().linearizableReads() && request.op().showsState();
                if (synced) {
                    syncing.add(client);
                    leader.sync(client.session(), xid, IMPLICIT_SYNC, client.identities());
                }
                yield synced;
            }
            case SESSION, INTERNAL -> false;
        };
    }

    /// Upgrades a local session to a global one just before it creates an ephemeral znode.
    private void upgradeSessionIfNeeded(Request request, Client client, Upstream leader) {
        SessionId session = client.session();
        if (settings.service().newSessions() == NewSessions.UPGRADABLE
                && localSessions.contains(session)
                && Operations.needsGlobalSession(request)) {
            leader.write(session, 0, new Request.CreateSession(localSessions.upgrade(session)), List.of());
        }
    }

    /// Replies from local state. All earlier requests of the client have been answered.
    private void replyLocally(Client client, int xid, Request request) {
        if (request instanceof Request.Unknown) {
            send(client, ServerMessage.Reply.failed(xid, Zxid.UNKNOWN, ErrorCode.UNIMPLEMENTED));
            closeConnection(
                    client,
                    DisconnectReason.UNKNOWN_OPERATION,
                    "xid %d of session %s".formatted(xid, client.session()));
        } else if (request.op() == OpCode.PING) {
            // The reply always has the ping xid, regardless of the request's xid.
            send(client, new ServerMessage.Reply(ClientCodec.PING_XID, zxid(), ErrorCode.OK, new Response.Empty()));
        } else if (client.isClosing() && request.op() == OpCode.CLOSE_SESSION) {
            localSessions.remove(client.session());
            send(client, new ServerMessage.Reply(xid, zxid(), ErrorCode.OK, new Response.Empty()));
            closeConnection(client, DisconnectReason.CLOSED_BY_CLIENT, "session %s".formatted(client.session()));
        } else if (client.isReadOnly() && needsLeader(request)) {
            audit.onReply(client, request, ErrorCode.NOT_READ_ONLY, null);
            send(client, ServerMessage.Reply.failed(xid, zxid(), ErrorCode.NOT_READ_ONLY));
        } else {
            ReadContext readContext = new ReadContext(
                    history.tree(),
                    clients.watches(),
                    history.recentChanges(),
                    settings.auth(),
                    features(),
                    settings.maxTxnBytes(),
                    reads);
            OperationResult outcome = Operations.read(request, client.caller(), readContext);
            if (readContext.readsFeatureNode(request)) {
                client.markFeaturesRead();
            }
            for (ServerMessage.Notification notification : outcome.missedEvents()) {
                send(client, notification);
            }
            throttle.onResponse(outcome.response());
            audit.onReply(client, request, outcome.error(), null);
            send(client, new ServerMessage.Reply(xid, zxid(), outcome.error(), outcome.response()));
        }
    }

    private static boolean needsLeader(Request request) {
        return request.op().kind() == OpCode.Kind.WRITE || request.op().kind() == OpCode.Kind.BARRIER;
    }

    private void replyToQueuedRequests(Client client) {
        while (!client.queue().isEmpty() && !client.queue().element().awaitsLeader()) {
            Client.PendingRequest next = client.queue().remove();
            replyLocally(client, next.xid(), next.request());
        }
    }

    // ---- results from the leader

    /// Completes the `count` oldest syncs.
    public void onSyncsCompleted(int count) {
        for (int i = 0; i < count; i++) {
            completeOldestSync();
        }
    }

    private void completeOldestSync() {
        Client client = syncing.poll();
        if (client != null && clients.isConnected(client)) {
            client.completeOldestSync();
            replyToQueuedRequests(client);
        }
    }

    /// A txn has been applied: sends the watch events first, then the reply.
    public void onCommit(LoggedTxn txn, Applied applied) {
        for (Change change : applied.changes()) {
            clients.triggerWatches(change, txn.zxid());
        }
        audit.onCommit(txn, applied);
        Client client = clients.bySession(txn.header().session());
        if (client == null) {
            return;
        }
        switch (txn.txn()) {
            case Txn.CreateSession ignored -> {
                if (handshakes.awaitsNewSession(client)) {
                    handshakes.accept(client);
                }
            }
            case Txn.CloseSession ignored -> {
                Client.PendingRequest head = client.queue().peek();
                boolean byClient = head != null && head.request().op() == OpCode.CLOSE_SESSION;
                replyToWrite(client, txn.header().cxid(), applied.result());
                closeConnection(
                        client,
                        byClient ? DisconnectReason.CLOSED_BY_CLIENT : DisconnectReason.SESSION_ENDED,
                        "session %s".formatted(client.session()));
            }
            case Txn.Failed ignored
            when handshakes.awaitsNewSession(client) ->
                handshakes.refuseSession(client, "the session could not be created");
            case Txn.ZnodeTxn ignored -> replyToWrite(client, txn.header().cxid(), applied.result());
            case Txn.Multi ignored -> replyToWrite(client, txn.header().cxid(), applied.result());
            case Txn.Failed ignored -> replyToWrite(client, txn.header().cxid(), applied.result());
        }
    }

    private void replyToWrite(Client client, int cxid, TxnResult result) {
        Client.PendingRequest head = client.queue().peek();
        if (head == null || !head.awaitsTxn() || head.xid() != cxid) {
            // The request was sent through another server, before the session moved here.
            return;
        }
        if (result.error() == ErrorCode.SESSION_MOVED) {
            closeConnection(client, DisconnectReason.SESSION_MOVED, "session %s".formatted(client.session()));
            return;
        }
        client.queue().remove();
        OperationResult outcome = result.type() == OpCode.RECONFIG && result.error() == ErrorCode.OK
                ? reconfigResponse(result)
                : Operations.reply(head.request(), result);
        ErrorCode error = translateError(client, outcome.error());
        audit.onReply(client, head.request(), error, result);
        send(client, new ServerMessage.Reply(cxid, zxid(), error, outcome.response()));
        if (result.type() != OpCode.CLOSE_SESSION) {
            // Requests that follow a closeSession get no reply.
            replyToQueuedRequests(client);
        }
    }

    /// The reply to a reconfig: this server's active configuration, as a read would return it.
    private OperationResult reconfigResponse(TxnResult result) {
        byte[] text = membership.configText().getBytes(StandardCharsets.UTF_8);
        return OperationResult.of(
                new Response.Data(text, Invariant.requireNonNull(result.stat(), "no stat in %s", result)));
    }

    /// ZooKeeper's leader reports an expired session when a local session tries to create an ephemeral znode.
    /// This replaces that error with the accurate one.
    private ErrorCode translateError(Client client, ErrorCode error) {
        return error == ErrorCode.SESSION_EXPIRED && localSessions.contains(client.session())
                ? ErrorCode.EPHEMERAL_ON_LOCAL_SESSION
                : error;
    }

    private Zxid zxid() {
        return history.tree().zxid();
    }

    private void send(Client client, ServerMessage message) {
        clients.send(client, message);
    }

    private void closeConnection(Client client, DisconnectReason reason, String detail) {
        clients.closeConnection(client, reason, detail);
    }
}
