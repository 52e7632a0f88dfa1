package io.quorate.replica.clients;

import io.quorate.auth.IpScheme;
import io.quorate.model.Identity;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.operation.Caller;
import io.quorate.protocol.client.Request;
import io.quorate.replica.ConnectionId;
import io.quorate.replica.Event;
import io.quorate.replica.PendingQueue;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A client on this server: its connection, session, identities, and the requests that wait for their
/// turn.
final class Client {
    /// A request in the order of its session. `awaited` ones are done when the leader says so; the
    /// others as soon as they are the first.
    record Waiting(int xid, Request request, boolean awaited) {
        boolean awaitsTxn() {
            return awaited && request.op().kind() == OpCode.Kind.WRITE;
        }

        /// A sync, or a read that is preceded by one.
        boolean awaitsSync() {
            return awaited && !awaitsTxn();
        }

        private Waiting done() {
            return new Waiting(xid, request, false);
        }
    }

    private final ConnectionId connection;
    private final String address;
    private final boolean hasReadOnlyFlag;
    private final boolean readOnly;
    private final boolean own;
    private final int timeoutMillis;
    private final SessionId session;
    private final PendingQueue<Waiting> queue = new PendingQueue<>();
    private List<Identity> identities;
    private @Nullable Caller caller;
    private boolean open;
    private boolean knowsFeatures;
    private boolean leaving;
    private boolean judged;
    private boolean hasNegotiated;

    /// @param readOnly whether it is served although there is no leader
    /// @param proved who it is by its certificate
    Client(
            Event.ClientHandshake handshake,
            List<Identity> proved,
            SessionId session,
            int timeoutMillis,
            boolean readOnly) {
        this.readOnly = readOnly;
        connection = handshake.connection();
        address = handshake.address();
        own = handshake.own();
        hasReadOnlyFlag = handshake.request().hasReadOnlyFlag();
        this.session = session;
        this.timeoutMillis = timeoutMillis;
        Identity byAddress = IpScheme.identityOf(address);
        identities = proved.isEmpty()
                ? List.of(byAddress)
                : Stream.concat(Stream.of(byAddress), proved.stream()).toList();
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

    /// Whether the server has opened the connection itself, for a visitor of its console.
    boolean isOwn() {
        return own;
    }

    /// Whether the handshake has been answered.
    boolean isOpen() {
        return open;
    }

    void opened() {
        open = true;
    }

    /// The session's last request is waiting for its turn.
    void saysGoodbye() {
        leaving = true;
    }

    boolean hasSaidGoodbye() {
        return leaving;
    }

    /// It has read which extension operations there are.
    void readFeatures() {
        knowsFeatures = true;
        caller = null;
    }

    /// A token of SASL is being judged, or has been.
    void judged(boolean now) {
        judged = now;
        hasNegotiated = true;
    }

    boolean isJudged() {
        return judged;
    }

    /// Whether it has ever said anything of SASL.
    boolean hasNegotiated() {
        return hasNegotiated;
    }

    List<Identity> identities() {
        return identities;
    }

    void addIdentities(List<Identity> more) {
        List<Identity> all = new ArrayList<>(identities);
        more.stream().filter(identity -> !all.contains(identity)).forEach(all::add);
        identities = List.copyOf(all);
        caller = null;
    }

    PendingQueue<Waiting> queue() {
        return queue;
    }

    /// The oldest of its syncs is done. Writes before it may still be under way, if an observer master has kept them.
    void synced() {
        ArrayDeque<Waiting> before = new ArrayDeque<>(1);
        while (!queue.isEmpty() && !queue.element().awaitsSync()) {
            before.add(queue.remove());
        }
        if (!queue.isEmpty()) {
            queue.addFirst(queue.remove().done());
        }
        while (!before.isEmpty()) {
            queue.addFirst(before.removeLast());
        }
    }

    Caller caller() {
        Caller known = caller;
        if (known == null) {
            known = new Caller(session, connection.value(), address, identities, knowsFeatures);
            caller = known;
        }
        return known;
    }
}
