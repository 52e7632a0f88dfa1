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
import io.quorate.simulation.report.Guarantee;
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
/// I-MOVED: from then on, no write of an older connection succeeds, in any epoch. A move that ZooKeeper grants
/// promises less, and is left to the history checker: no write of an older connection follows one of a newer.
///
/// Connection ids grow in the order in which clients connect.
final class MoveChecker implements SimulationListener {
    private static final int MOVE_XID = Integer.MIN_VALUE;

    /// An accepted connection.
    private static final class Connection {
        final ServerId server;
        final ConnectionId id;
        final Session session;

        /// The server had applied at least this txn when it accepted the connection.
        final Zxid acceptedAfter;

        /// The first newer connection that was accepted under a Quorate leader.
        @Nullable
        Connection successor;

        Connection(ServerId server, ConnectionId id, Session session, Zxid acceptedAfter) {
            this.server = server;
            this.id = id;
            this.session = session;
            this.acceptedAfter = acceptedAfter;
        }
    }

    private static final class Session {
        /// The connections without a successor.
        final List<Connection> current = new ArrayList<>();

        /// The connection of each write, by xid.
        final Map<Integer, Connection> writers = new HashMap<>();

        boolean global;
        Zxid lastMove = Zxid.ZERO;

        /// Whether ZooKeeper has granted a move since the last logged one.
        boolean hasUnloggedMove;
    }

    /// What is known of a server since its start.
    private static final class Tracked {
        final Map<ConnectionId, Connection> connections = new HashMap<>();
        Zxid applied = Zxid.ZERO;

        @Nullable
        ServerId leader;
    }

    private final boolean logsMoves;
    private final Counters counters;

    // Hash order cannot affect a run: nothing depends on the order of these.
    private final Map<ServerId, Tracked> servers = new HashMap<>();
    private final Map<SessionId, Session> sessions = new HashMap<>();
    private final Set<ServerId> zooKeepers = new HashSet<>();

    /// @param logsMoves whether Quorate's leaders are configured to log moves
    MoveChecker(boolean logsMoves, Counters counters) {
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
    }

    private static void onEvent(Tracked tracked, Event event) {
        if (event instanceof Event.ClientDisconnected(ConnectionId connection)) {
            tracked.connections.remove(connection);
        } else if (event instanceof Event.ClientRequest(ConnectionId id, int xid, Request request, boolean _)) {
            Connection connection = tracked.connections.get(id);
            if (connection != null && request.op().kind() == OpCode.Kind.WRITE) {
                connection.session.writers.put(xid, connection);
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
            throw Guarantee.I_MOVE_LOGGED.violation(
                    "server %s accepts session %s, but no move is committed since server %s accepted it after %s",
                    newer.server, id, older.server, older.acceptedAfter);
        }
    }

    private Session session(SessionId id) {
        return sessions.computeIfAbsent(id, _ -> new Session());
    }

    void commit(LoggedTxn txn) {
        Session session = session(txn.header().session());
        Connection writer = session.writers.get(txn.header().cxid());
        if (txn.txn() instanceof Txn.CreateSession) {
            session.global = true;
        } else if (txn.header().cxid() == MOVE_XID && txn.txn().equals(new Txn.Failed(ErrorCode.SESSION_MOVED))) {
            counters.count("session move committed");
            session.lastMove = txn.zxid();
            session.hasUnloggedMove = false;
        } else if (writer != null && changesZnodes(txn.txn())) {
            checkNotLeft(txn, writer);
        }
    }

    /// A closeSession is accepted through any connection.
    private static boolean changesZnodes(Txn txn) {
        return txn instanceof Txn.ZnodeTxn
                || (txn instanceof Txn.Multi(List<Txn> members)
                        && members.stream().noneMatch(Txn.Failed.class::isInstance));
    }

    private static void checkNotLeft(LoggedTxn txn, Connection connection) {
        Connection successor = connection.successor;
        if (successor != null) {
            throw Guarantee.I_MOVED.violation(
                    "%s succeeds through connection %s at server %s, after server %s has accepted connection %s",
                    txn, connection.id, connection.server, successor.server, successor.id);
        }
    }
}
