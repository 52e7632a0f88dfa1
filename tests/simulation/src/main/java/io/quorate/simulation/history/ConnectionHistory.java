package io.quorate.simulation.history;

import io.quorate.model.ErrorCode;
import io.quorate.model.Identity;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.ConnectRequest;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.ServerMessage.Notification;
import io.quorate.protocol.client.ServerMessage.Reply;
import io.quorate.simulation.report.Guarantee;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The requests and replies of one connection. Checks their order at once. Checks that need the committed txns
/// are queued as {@link Received}.
final class ConnectionHistory {
    private static final int AUTH_XID = -4;

    /// A message that the client received. It is checked once the state that it refers to is known.
    sealed interface Received {
        /// The newest txn that the check needs.
        Zxid zxid();

        record Answer(Operation operation, Reply reply) implements Received {
            @Override
            public Zxid zxid() {
                return reply.zxid();
            }
        }

        record Event(Notification notification) implements Received {
            @Override
            public Zxid zxid() {
                return notification.zxid();
            }
        }

        /// An auth request succeeded, so the connection has another identity.
        record Authenticated(@Nullable Identity identity) implements Received {
            @Override
            public Zxid zxid() {
                return Zxid.ZERO;
            }
        }
    }

    final ClientEvent.Connecting connect;
    private final boolean linearizableReads;
    private final ArrayDeque<Operation> outstanding = new ArrayDeque<>();
    private final ArrayDeque<Request.Auth> authRequests = new ArrayDeque<>();
    /// The received messages that are not checked yet, oldest first. The checker removes those that it checks.
    final ArrayDeque<Received> unchecked = new ArrayDeque<>();
    private @Nullable SessionHistory session;
    SessionId sessionId = SessionId.NONE;
    private List<Identity> identities = List.of();
    private Zxid lastSeenZxid;
    private Zxid lastEvent = Zxid.ZERO;
    /// The index of this connection among the connections of its session.
    int ordinal;
    private int writes;
    int writesCommitted;
    /// The number of writes up to the last one of which a copy was rejected.
    int writesRejected;
    private boolean hasFailed;

    /// @param linearizableReads whether every read must be as fresh as a read after a sync
    /// @param seen the last zxid that the client has seen; replies must not be older
    ConnectionHistory(ClientEvent.Connecting connect, boolean linearizableReads, Zxid seen) {
        this.connect = connect;
        this.linearizableReads = linearizableReads;
        lastSeenZxid = seen;
    }

    // ---- session

    void opened(SessionId id, SessionHistory history) {
        if (session != null) {
            throw Guarantee.I_REPLY_ONCE.violation("the handshake of %s was answered twice", this);
        }
        sessionId = id;
        session = history;
        ordinal = history.connected();
    }

    /// The session that the client wants to resume.
    SessionId asked() {
        return connect.request().session();
    }

    boolean knowsPassword() {
        ConnectRequest request = connect.request();
        return Arrays.equals(request.password(), request.session().password());
    }

    SessionHistory session() {
        if (session == null) {
            throw new IllegalStateException(this + " is in use before its handshake has been answered");
        }
        return session;
    }

    void markRejected(Operation write) {
        writesRejected = Math.max(writesRejected, write.writeNumber + 1);
    }

    // ---- requests

    void asked(ClientEvent.RequestSent invoked, Zxid floor) {
        if (invoked.request() instanceof Request.Auth auth) {
            authRequests.add(auth);
            identities = Identities.plus(identities, Identities.of(auth));
            return;
        }
        boolean write = Operation.becomesTxn(invoked.request());
        Operation operation = new Operation(this, invoked, floor, write ? writes++ : -1, identities);
        outstanding.add(operation);
        if (write) {
            session().onWrite(operation);
        }
    }

    // ---- replies and watch events

    void onReceived(Reply reply) {
        if (hasFailed) {
            throw Guarantee.I_REPLY_ONCE.violation(
                    "%s received %s after a reply that closes the connection", this, reply);
        }
        if (reply.xid() == AUTH_XID) {
            onAuthReply(reply);
            return;
        }
        Operation operation = outstanding.poll();
        if (operation == null) {
            throw Guarantee.I_REPLY_ONCE.violation("%s received %s without an outstanding request", this, reply);
        }
        if (operation.xid != reply.xid()) {
            boolean asked = outstanding.stream().anyMatch(other -> other.xid == reply.xid());
            throw (asked ? Guarantee.I_FIFO : Guarantee.I_REPLY_ONCE)
                    .violation("%s received %s before the reply to %s", this, reply, operation);
        }
        if (operation.request instanceof Request.Unknown) {
            // The reply to an unknown operation refers to no state.
            hasFailed = true;
            return;
        }
        checkMonotonic(reply);
        if (mustBeFresh(operation, reply) && operation.minZxid.isAfter(reply.zxid())) {
            throw (operation.request.op() == OpCode.SYNC ? Guarantee.I_SYNC : Guarantee.I_READ_LIN)
                    .violation(
                            "%s was answered at %s, but a client had seen %s before the request was sent",
                            operation, reply.zxid(), operation.minZxid);
        }
        unchecked.add(new Received.Answer(operation, reply));
    }

    private boolean mustBeFresh(Operation operation, Reply reply) {
        Request request = operation.request;
        return request.op() == OpCode.SYNC
                ? reply.error() == ErrorCode.OK
                : linearizableReads && request.op().showsState() && !(request instanceof Request.Malformed);
    }

    private void onAuthReply(Reply reply) {
        Request.Auth authRequest = authRequests.poll();
        if (authRequest == null) {
            throw Guarantee.I_REPLY_ONCE.violation("%s received %s without an outstanding auth request", this, reply);
        }
        if (reply.error() == ErrorCode.OK) {
            unchecked.add(new Received.Authenticated(Identities.of(authRequest)));
        } else {
            hasFailed = true;
        }
    }

    private void checkMonotonic(Reply reply) {
        Zxid zxid = reply.zxid();
        if (lastSeenZxid.isAfter(zxid)) {
            throw Guarantee.I_MONOTONIC.violation("%s received %s after it had seen %s", this, reply, lastSeenZxid);
        }
        if (lastEvent.isAfter(zxid)) {
            throw Guarantee.I_MONOTONIC.violation("%s received %s after a watch event of %s", this, reply, lastEvent);
        }
        lastSeenZxid = zxid;
    }

    void onReceived(Notification notification) {
        Zxid zxid = notification.zxid();
        if (!zxid.equals(Zxid.UNKNOWN)) {
            if (zxid.isAtMost(lastSeenZxid)) {
                throw Guarantee.I_WATCH_ORDER.violation(
                        "%s received %s after it had seen %s", this, notification, lastSeenZxid);
            }
            if (lastEvent.isAfter(zxid)) {
                throw Guarantee.I_WATCH_ORDER.violation(
                        "%s received %s after a watch event of %s", this, notification, lastEvent);
            }
            lastEvent = zxid;
        }
        unchecked.add(new Received.Event(notification));
    }

    @Override
    public String toString() {
        return "client %d in session %s on connection %d to server %s"
                .formatted(connect.client(), sessionId, connect.connection(), connect.server());
    }
}
