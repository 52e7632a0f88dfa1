package io.quorate.replica.clients;

import io.quorate.auth.AuthSettings;
import io.quorate.model.ErrorCode;
import io.quorate.model.Invariant;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.operation.Answer;
import io.quorate.operation.EagerCheck;
import io.quorate.operation.Extensions;
import io.quorate.operation.FeatureNodes;
import io.quorate.operation.Operations;
import io.quorate.operation.ReadContext;
import io.quorate.operation.ReadSettings;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import io.quorate.protocol.client.ServerMessage;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.protocol.txn.Txn;
import io.quorate.replica.ConnectionId;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.HangUpReason;
import io.quorate.replica.NewSessions;
import io.quorate.replica.Settings;
import io.quorate.replica.Survey;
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
    private static final int PING_XID = -2;
    private static final Request SYNC_OF_A_READ = new Request.PathOnly(OpCode.SYNC, "/");

    private final Settings settings;
    private final History history;
    private final Membership membership;
    private final ReplicaClock clock;
    private final Outbox outbox;
    private final ConnectedClients clients;
    private final SessionHandshakes handshakes;
    private final ClientAuthentication authentication;
    private final LocalSessions local;
    private final AuditReporter audit;
    private final ArrayDeque<Client> syncing = new ArrayDeque<>();
    private final ReadSettings reads;
    private final FeatureNodes allFeatures;
    private final FeatureNodes ownFeatures;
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
        local = context.localSessions();
        reads = settings.service().reads();
        throttle = new LargeReadThrottle(reads.room());
        boolean extendedTypes = settings.writes().extendedTypes();
        allFeatures = FeatureNodes.of(true, extendedTypes, reads.requestBytes());
        ownFeatures = FeatureNodes.of(false, extendedTypes, reads.requestBytes());
    }

    /// Starts serving clients. Writes and syncs go to `upstream`.
    public void open(Upstream upstream) {
        this.upstream = upstream;
        local.renewAll(clock.nowMillis());
    }

    /// Stops serving and closes all client connections.
    public void close() {
        upstream = null;
        clients.dismissAll();
        audit.forget();
        handshakes.close();
        syncing.clear();
        throttle.forgetAll();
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

    public List<Survey.Watch> watched() {
        return clients.watched();
    }

    // ---- the handshake

    public void handshake(Event.ClientHandshake handshake) {
        if (upstream == null) {
            outbox.emit(new Effect.HangUp(
                    handshake.connection(), HangUpReason.NOT_SERVING, "the server is not serving yet"));
        } else {
            handshakes.handshake(handshake, upstream);
        }
    }

    /// Handles the leader's decision on whether a session may be resumed on this server.
    public void revalidated(SessionId session, boolean valid) {
        handshakes.revalidated(session, valid);
    }

    /// The session has moved to an observer of this server, so its old connection is closed. A connection that
    /// still waits for revalidation is newer and stays open.
    public void moved(SessionId session) {
        Client client = clients.of(session);
        if (client != null && client.isOpen()) {
            hangUp(client, HangUpReason.SESSION_MOVED, "session %s".formatted(session));
        }
    }

    /// Expires local sessions and retries deferred reads, but only while the server is serving.
    public void timePassed() {
        if (upstream != null) {
            handshakes.timePassed();
            throttle.end((client, asked) -> {
                if (clients.isHere(client)) {
                    hear(client, asked.xid(), asked.request());
                }
                return clients.isHere(client);
            });
        }
    }

    public long wakeAtNanos() {
        long expiryMillis = local.nextExpiryMillis();
        long expiryNanos = upstream == null || expiryMillis == SessionTracker.NEVER
                ? Long.MAX_VALUE
                : TimeUnit.MILLISECONDS.toNanos(expiryMillis);
        return Math.min(expiryNanos, throttle.wakeAtNanos(clock.nowNanos()));
    }

    // ---- requests

    public void gone(ConnectionId connection) {
        Client client = clients.at(connection);
        if (client != null) {
            clients.forget(client);
            throttle.forget(client);
        }
    }

    /// Closes the session of a connected client, as if it had expired.
    public void terminate(SessionId session) {
        Client client = clients.of(session);
        if (client == null || upstream == null || !client.isOpen() || client.hasSaidGoodbye()) {
            return;
        }
        if (local.contains(session)) {
            local.end(session);
            hangUp(client, HangUpReason.SESSION_OVER, "an operator closed session %s".formatted(session));
        } else {
            upstream.write(session, 0, new Request.Bare(OpCode.CLOSE_SESSION), client.identities());
        }
    }

    public void request(ConnectionId connection, int xid, Request asked) {
        Client client = clients.at(connection);
        if (client == null || upstream == null || client.hasSaidGoodbye()) {
            return;
        }
        if (!local.touch(client.session(), client.timeoutMillis(), clock.nowMillis())) {
            upstream.touch(client.session(), client.timeoutMillis());
        }
        if (!throttle.concerns(client, xid, asked)) {
            hear(client, xid, asked);
        }
    }

    private void hear(Client client, int xid, Request asked) {
        if (upstream == null || client.hasSaidGoodbye()) {
            return;
        }
        Request request = understood(asked, upstream);
        switch (request) {
            case Request.Auth auth -> authentication.authenticate(client, xid, auth);
            case Request.Malformed(OpCode op, String why)
            when op == OpCode.AUTH || op == OpCode.SASL ->
                hangUp(client, HangUpReason.AUTH_FAILED, "malformed %s request: %s".formatted(op, why));
            case Request.Sasl sasl -> authentication.negotiate(client, xid, sasl);
            case Request ignored when !authentication.admits(client, xid) -> {
                // The client was sent an error and disconnected.
            }
            case Request ignored
            when isHopeless(client, request, upstream) -> {
                audit.answered(client, request, ErrorCode.NO_AUTH, null);
                say(client, ServerMessage.Reply.failed(xid, Zxid.ZERO, ErrorCode.NO_AUTH));
            }
            default -> {
                boolean awaited = submit(client, xid, request, upstream);
                if (awaited || !client.queue().isEmpty()) {
                    client.queue().add(new Client.Waiting(xid, request, awaited));
                } else {
                    answer(client, xid, request);
                }
            }
        }
    }

    public void negotiated(Event.Negotiated event) {
        authentication.negotiated(event);
    }

    /// Treats an extension operation as unknown unless extensions are enabled. Extension writes also need the
    /// leader's support, because a leader without it would never reply.
    private Request understood(Request asked, Upstream leader) {
        boolean known = settings.writes().extensions() && (leader.takesExtensions() || !Extensions.needLeader(asked));
        return known ? asked : Extensions.hidden(asked);
    }

    private FeatureNodes features() {
        if (upstream == null || !settings.writes().extensions()) {
            return FeatureNodes.NONE;
        }
        return upstream.takesExtensions() ? allFeatures : ownFeatures;
    }

    /// Whether the eager ACL check rejects the write without involving the leader. It applies only if the client
    /// has no pending request: an earlier write could grant the permission, and replies must stay in order.
    private boolean isHopeless(Client client, Request request, Upstream leader) {
        AuthSettings auth = settings.auth();
        return auth.eager()
                && leader.isElsewhere()
                && client.queue().isEmpty()
                && EagerCheck.refuses(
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
                if (request.op() == OpCode.CLOSE_SESSION && local.contains(client.session())) {
                    client.saysGoodbye();
                    yield false;
                }
                upgradeFor(request, client, leader);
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
                    leader.sync(client.session(), xid, SYNC_OF_A_READ, client.identities());
                }
                yield synced;
            }
            case SESSION, INTERNAL -> false;
        };
    }

    /// Upgrades a local session to a global one just before it creates an ephemeral znode.
    private void upgradeFor(Request request, Client client, Upstream leader) {
        SessionId session = client.session();
        if (settings.service().newSessions() == NewSessions.UPGRADABLE
                && local.contains(session)
                && Operations.needsGlobalSession(request)) {
            leader.write(session, 0, new Request.CreateSession(local.upgrade(session)), List.of());
        }
    }

    /// Replies from local state. All earlier requests of the client have been answered.
    private void answer(Client client, int xid, Request request) {
        if (request instanceof Request.Unknown) {
            say(client, ServerMessage.Reply.failed(xid, Zxid.UNKNOWN, ErrorCode.UNIMPLEMENTED));
            hangUp(client, HangUpReason.UNKNOWN_OPERATION, "xid %d of session %s".formatted(xid, client.session()));
        } else if (request.op() == OpCode.PING) {
            // The reply always has the ping xid, regardless of the request's xid.
            say(client, new ServerMessage.Reply(PING_XID, zxid(), ErrorCode.OK, new Response.Empty()));
        } else if (client.hasSaidGoodbye() && request.op() == OpCode.CLOSE_SESSION) {
            local.end(client.session());
            say(client, new ServerMessage.Reply(xid, zxid(), ErrorCode.OK, new Response.Empty()));
            hangUp(client, HangUpReason.CLOSED_BY_CLIENT, "session %s".formatted(client.session()));
        } else if (client.isReadOnly() && wantsLeader(request)) {
            audit.answered(client, request, ErrorCode.NOT_READ_ONLY, null);
            say(client, ServerMessage.Reply.failed(xid, zxid(), ErrorCode.NOT_READ_ONLY));
        } else {
            ReadContext reading = new ReadContext(
                    history.tree(),
                    clients.watches(),
                    history.recentChanges(),
                    settings.auth(),
                    features(),
                    settings.maxTxnBytes(),
                    reads);
            Answer answer = Operations.read(request, client.caller(), reading);
            if (reading.tellsFeatures(request)) {
                client.readFeatures();
            }
            for (ServerMessage.Notification notification : answer.catchUp()) {
                say(client, notification);
            }
            throttle.answered(answer.response());
            audit.answered(client, request, answer.error(), null);
            say(client, new ServerMessage.Reply(xid, zxid(), answer.error(), answer.response()));
        }
    }

    private static boolean wantsLeader(Request request) {
        return request.op().kind() == OpCode.Kind.WRITE || request.op().kind() == OpCode.Kind.BARRIER;
    }

    private void answerWhatWaited(Client client) {
        while (!client.queue().isEmpty() && !client.queue().element().awaited()) {
            Client.Waiting next = client.queue().remove();
            answer(client, next.xid(), next.request());
        }
    }

    // ---- results from the leader

    /// Completes the `count` oldest syncs.
    public void synced(int count) {
        for (int i = 0; i < count; i++) {
            completeOldestSync();
        }
    }

    private void completeOldestSync() {
        Client client = syncing.poll();
        if (client != null && clients.isHere(client)) {
            client.synced();
            answerWhatWaited(client);
        }
    }

    /// A txn has been applied: sends the watch events first, then the reply.
    public void committed(LoggedTxn txn, Applied applied) {
        for (Change change : applied.changes()) {
            clients.fire(change, txn.zxid());
        }
        audit.committed(txn, applied);
        Client client = clients.of(txn.header().session());
        if (client == null) {
            return;
        }
        switch (txn.txn()) {
            case Txn.CreateSession ignored -> {
                if (handshakes.isBeginning(client)) {
                    handshakes.welcome(client);
                }
            }
            case Txn.CloseSession ignored -> {
                Client.Waiting head = client.queue().peek();
                boolean asked = head != null && head.request().op() == OpCode.CLOSE_SESSION;
                reply(client, txn.header().cxid(), applied.result());
                hangUp(
                        client,
                        asked ? HangUpReason.CLOSED_BY_CLIENT : HangUpReason.SESSION_OVER,
                        "session %s".formatted(client.session()));
            }
            case Txn.Failed ignored
            when handshakes.isBeginning(client) -> handshakes.refuse(client, "the session could not be created");
            case Txn.OfZnode ignored -> reply(client, txn.header().cxid(), applied.result());
            case Txn.Multi ignored -> reply(client, txn.header().cxid(), applied.result());
            case Txn.Failed ignored -> reply(client, txn.header().cxid(), applied.result());
        }
    }

    private void reply(Client client, int cxid, TxnResult result) {
        Client.Waiting head = client.queue().peek();
        if (head == null || !head.awaitsTxn() || head.xid() != cxid) {
            // The request was sent through another server, before the session moved here.
            return;
        }
        if (result.error() == ErrorCode.SESSION_MOVED) {
            hangUp(client, HangUpReason.SESSION_MOVED, "session %s".formatted(client.session()));
            return;
        }
        client.queue().remove();
        Answer answer = result.type() == OpCode.RECONFIG && result.error() == ErrorCode.OK
                ? reconfigured(result)
                : Operations.answer(head.request(), result);
        ErrorCode error = explained(client, answer.error());
        audit.answered(client, head.request(), error, result);
        say(client, new ServerMessage.Reply(cxid, zxid(), error, answer.response()));
        if (result.type() != OpCode.CLOSE_SESSION) {
            // Requests that follow a closeSession get no reply.
            answerWhatWaited(client);
        }
    }

    /// The reply to a reconfig: this server's active configuration, as a read would return it.
    private Answer reconfigured(TxnResult result) {
        byte[] text = membership.configText().getBytes(StandardCharsets.UTF_8);
        return Answer.of(new Response.Data(text, Invariant.present(result.stat(), "no stat in %s", result)));
    }

    /// ZooKeeper's leader reports an expired session when a local session tries to create an ephemeral znode.
    /// This replaces that error with the accurate one.
    private ErrorCode explained(Client client, ErrorCode error) {
        return error == ErrorCode.SESSION_EXPIRED && local.contains(client.session())
                ? ErrorCode.EPHEMERAL_ON_LOCAL_SESSION
                : error;
    }

    private Zxid zxid() {
        return history.tree().zxid();
    }

    private void say(Client client, ServerMessage message) {
        clients.say(client, message);
    }

    private void hangUp(Client client, HangUpReason reason, String detail) {
        clients.hangUp(client, reason, detail);
    }
}
