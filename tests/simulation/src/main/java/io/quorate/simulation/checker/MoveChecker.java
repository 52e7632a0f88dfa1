package io.quorate.simulation.checker;

import io.quorate.model.ErrorCode;
import io.quorate.model.OpCode;
import io.quorate.model.ServerId;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.ConnectResponse;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.ServerMessage;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.protocol.txn.Txn;
import io.quorate.replica.ConnectionId;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.Recovered;
import io.quorate.simulation.report.Counters;
import io.quorate.simulation.report.InvariantViolation;
import io.quorate.simulation.world.ServerView;
import io.quorate.simulation.world.SimulationListener;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// I-MOVE-LOGGED: under a Quorate leader, a session resumes on another server only after a txn for the move is
/// committed.
///
/// I-MOVED: from then on, no write of an older connection succeeds, in any epoch. The only exception is a write that
/// arrives after its server got a snapshot in place of the move's txn. A move that ZooKeeper grants promises less, and
/// is left to the history checker: no write of an older connection follows a write of a newer one.
///
/// Connection ids grow in the order in which clients connect.
final class MoveChecker implements SimulationListener {
    private static final int MOVE_XID = Integer.MIN_VALUE;

    /// The txns that a server never saw, because it got a snapshot.
    private record Gap(Zxid after, Zxid upTo) {
        boolean contains(Zxid zxid) {
            return zxid.isAfter(after) && zxid.isAtMost(upTo);
        }
    }

    /// An accepted connection.
    private static final class Connection {
        final ServerId server;
        final ConnectionId id;
        final Session session;

        /// The server had applied at least this txn when it accepted the connection.
        final Zxid acceptedAfter;

        final List<Gap> gaps = new ArrayList<>();

        /// The first newer connection that was accepted under a Quorate leader.
        @Nullable
        Connection successor;

        /// The newest move's txn when the successor was accepted.
        Zxid leftBy = Zxid.ZERO;

        Connection(ServerId server, ConnectionId id, Session session, Zxid acceptedAfter) {
            this.server = server;
            this.id = id;
            this.session = session;
            this.acceptedAfter = acceptedAfter;
        }
    }

    /// @param knownGaps how many gaps the connection had when the write arrived
    private record Write(Connection connection, int knownGaps) {}

    private static final class Session {
        /// The connections without a successor.
        final List<Connection> current = new ArrayList<>();

        final Map<Integer, Write> writes = new HashMap<>();
        boolean global;
        Zxid lastMove = Zxid.ZERO;

        /// Whether ZooKeeper has granted a move since the last logged one.
        boolean hasUnloggedMove;
    }

    /// What is known of a server since its start.
    private static final class Tracked {
        final Map<ConnectionId, Connection> connections = new HashMap<>();
        Zxid applied = Zxid.ZERO;

        /// The last txn that the server applied while it served.
        Zxid served = Zxid.ZERO;

        @Nullable
        ServerId leader;
    }

    private final RoleTracker roles;
    private final boolean logsMoves;
    private final Counters counters;

    // Hash order cannot affect a run: nothing depends on the order of these.
    private final Map<ServerId, Tracked> servers = new HashMap<>();
    private final Map<SessionId, Session> sessions = new HashMap<>();
    private final Set<ServerId> zooKeepers = new HashSet<>();

    /// @param logsMoves whether Quorate's leaders are configured to log moves
    MoveChecker(RoleTracker roles, boolean logsMoves, Counters counters) {
        this.roles = roles;
        this.logsMoves = logsMoves;
        this.counters = counters;
    }

    @Override
    public void started(ServerView server, Recovered recovered) {
        servers.remove(server.id());
        if (server.isForeign()) {
            zooKeepers.add(server.id());
        }
    }

    @Override
    public void stepped(ServerView server, Event event, List<Effect> effects) {
        if (!logsMoves) {
            return;
        }
        Tracked tracked = servers.computeIfAbsent(server.id(), _ -> new Tracked());
        onEvent(tracked, event);
        for (Effect effect : effects) {
            if (effect instanceof Effect.SendToClient(var connection, ServerMessage.Handshake(var response))) {
                onAccepted(server.id(), tracked, connection, response);
            } else if (effect instanceof Effect.CloseConnection close) {
                tracked.connections.remove(close.connection());
            } else if (effect instanceof Effect.ConnectToLeader(var _, ServerId leader, long _)) {
                tracked.leader = leader;
            } else if (effect instanceof Effect.AcceptLearners(boolean open) && open) {
                tracked.leader = server.id();
            }
        }
        tracked.applied = server.tree().zxid();
        if (roles.now(server.id()).serving()) {
            tracked.served = tracked.applied;
        }
    }

    private static void onEvent(Tracked tracked, Event event) {
        if (event instanceof Event.ClientDisconnected(ConnectionId connection)) {
            tracked.connections.remove(connection);
        } else if (event instanceof Event.SnapshotReceived(var _, var tree)) {
            Gap gap = new Gap(tracked.served, tree.zxid());
            tracked.connections.values().forEach(connection -> connection.gaps.add(gap));
        } else if (event instanceof Event.ClientRequest(ConnectionId id, int xid, Request request)) {
            Connection connection = tracked.connections.get(id);
            if (connection != null && request.op().kind() == OpCode.Kind.WRITE) {
                connection.session.writes.put(xid, new Write(connection, connection.gaps.size()));
            }
        }
    }

    private void onAccepted(ServerId server, Tracked tracked, ConnectionId id, ConnectResponse response) {
        if (response.timeoutMillis() <= 0 || response.readOnly()) {
            return;
        }
        Session session = session(response.session());
        Connection accepted = new Connection(server, id, session, tracked.applied);
        tracked.connections.put(id, accepted);
        if (zooKeepers.contains(tracked.leader)) {
            session.hasUnloggedMove |= session.current.stream().anyMatch(other -> !other.server.equals(server));
        } else if (session.global) {
            for (Connection older : session.current) {
                if (older.id.value() < id.value()) {
                    checkLogged(response.session(), older, accepted);
                    older.successor = accepted;
                    older.leftBy = session.lastMove;
                }
            }
            session.current.removeIf(older -> older.successor != null);
        }
        session.current.add(accepted);
    }

    /// After an unlogged move, the former server may have regained the session with a write.
    private static void checkLogged(SessionId id, Connection older, Connection newer) {
        Session session = newer.session;
        boolean isLogged =
                session.lastMove.isAfter(older.acceptedAfter) || session.lastMove.isAfter(newer.acceptedAfter);
        if (!isLogged && !older.server.equals(newer.server) && !session.hasUnloggedMove) {
            throw new InvariantViolation(
                    "I-MOVE-LOGGED",
                    "server %s accepts session %s, but no move is committed since server %s accepted it after %s",
                    newer.server,
                    id,
                    older.server,
                    older.acceptedAfter);
        }
    }

    private Session session(SessionId id) {
        return sessions.computeIfAbsent(id, _ -> new Session());
    }

    void commit(LoggedTxn txn) {
        Session session = session(txn.header().session());
        Write write = session.writes.get(txn.header().cxid());
        if (txn.txn() instanceof Txn.CreateSession) {
            session.global = true;
        } else if (txn.header().cxid() == MOVE_XID && txn.txn().equals(new Txn.Failed(ErrorCode.SESSION_MOVED))) {
            counters.count("session move committed");
            session.lastMove = txn.zxid();
            session.hasUnloggedMove = false;
        } else if (write != null && changesZnodes(txn.txn())) {
            checkNotLeft(txn, write);
        }
    }

    /// A closeSession is accepted through any connection.
    private static boolean changesZnodes(Txn txn) {
        return txn instanceof Txn.ZnodeTxn
                || (txn instanceof Txn.Multi(List<Txn> members)
                        && members.stream().noneMatch(Txn.Failed.class::isInstance));
    }

    private void checkNotLeft(LoggedTxn txn, Write write) {
        Connection connection = write.connection();
        Connection successor = connection.successor;
        if (successor == null) {
            return;
        }
        if (connection.gaps.stream().limit(write.knownGaps()).noneMatch(gap -> gap.contains(connection.leftBy))) {
            throw new InvariantViolation(
                    "I-MOVED",
                    "%s succeeds through connection %s at server %s, after server %s has accepted connection %s",
                    txn,
                    connection.id,
                    connection.server,
                    successor.server,
                    successor.id);
        }
        counters.count("write after a move that a snapshot hid");
    }
}
