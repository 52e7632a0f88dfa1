package io.quorate.simulation.checker;

import io.quorate.model.OpCode;
import io.quorate.model.ServerId;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.ClientCodec;
import io.quorate.protocol.client.ConnectResponse;
import io.quorate.protocol.client.ServerMessage;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.peer.ServerState;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.replica.ConnectionId;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.LinkId;
import io.quorate.simulation.report.Counters;
import io.quorate.simulation.report.Guarantee;
import io.quorate.simulation.world.ServerView;
import io.quorate.simulation.world.SimulationListener;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// I-REPLY-ONCE: a server answers each request on a healthy connection. Otherwise the client times
/// out and reconnects, which looks like any lost connection.
///
/// Faults can delay a reply for any time, so the wait is counted in {@link HealthyRounds} of the
/// leader. A round counts for a connection if its server serves, has applied all proposals, and has
/// recently received a message from the client. Servers under ZooKeeper's leader or an observer master
/// have no rounds.
public final class AnswerChecker implements SimulationListener {
    /// A round can end while the session is being confirmed, while the request is on its way to the
    /// leader, and while the session is being confirmed again for the reply. This is twice as many.
    static final int MAX_ROUNDS = 6;

    /// A server may withhold the replies of a client that is silent for a third of its timeout.
    private static final int SILENCE_DIVISOR = 4;

    private static final class Connection {
        final SessionId session;
        final long timeoutNanos;
        final ArrayDeque<Event.ClientRequest> unanswered = new ArrayDeque<>();
        long lastRequestNanos;

        /// How long the oldest request has been the oldest.
        int rounds;

        Connection(ConnectResponse response) {
            session = response.session();
            timeoutNanos = TimeUnit.MILLISECONDS.toNanos(response.timeoutMillis());
        }
    }

    private static final class Server {
        final ServerView view;
        final Map<ConnectionId, Connection> connections = new LinkedHashMap<>();
        final HealthyRounds rounds;
        boolean leads;

        Server(ServerView view, long tickNanos) {
            this.view = view;
            rounds = new HealthyRounds(tickNanos);
        }
    }

    private final Map<ServerId, Server> servers = new LinkedHashMap<>();
    private final long tickNanos;
    private final Counters counters;

    /// @param counters counts the covered cases
    public AnswerChecker(int tickMillis, Counters counters) {
        tickNanos = TimeUnit.MILLISECONDS.toNanos(tickMillis);
        this.counters = counters;
    }

    @Override
    public void stopped(ServerView server, String why, boolean powerLost) {
        servers.remove(server.id());
        restartCounts();
    }

    @Override
    public void stepped(ServerView view, Event event, List<Effect> effects) {
        if (view.isForeign()) {
            return;
        }
        Server server = servers.get(view.id());
        if (server == null) {
            server = new Server(view, tickNanos);
            servers.put(view.id(), server);
        }
        onEvent(server, event);
        for (Effect effect : effects) {
            onEffect(server, effect);
        }
        if (server.rounds.takeDisturbance()) {
            restartCounts();
        } else if (server.leads && event instanceof Event.Tick) {
            Zxid applied = view.tree().zxid();
            if (server.rounds.tryEnd(view.localNanos(), applied)) {
                countRound(view.id(), applied);
                server.rounds.learners().forEach(learner -> countRound(learner, applied));
            }
        }
    }

    private void onEvent(Server server, Event event) {
        if (event instanceof Event.ClientRequest request) {
            Connection connection = server.connections.get(request.connection());
            if (connection != null && request.request().op() != OpCode.AUTH) {
                connection.unanswered.add(request);
                connection.lastRequestNanos = server.view.localNanos();
            }
        } else if (event instanceof Event.FromLearner(LinkId link, var message)) {
            server.rounds.onReceived(link, message, server.view.localNanos());
            if (message instanceof PeerMessage.Revalidate moving && !server.leads) {
                forgetConnectionsOf(moving.session());
            }
        } else if (event instanceof Event.ClientHandshake handshake) {
            forgetConnectionsOf(handshake.request().session());
        } else if (event instanceof Event.ClientDisconnected(ConnectionId connection)) {
            server.connections.remove(connection);
        } else if (event instanceof Event.TransferProgress && !server.leads) {
            // Pings overtake a large request that is still on its way to the leader.
            server.connections.values().forEach(connection -> connection.rounds = 0);
        } else if (event instanceof Event.LinkLost(LinkId link)) {
            server.rounds.onClosed(link);
        }
    }

    private void onEffect(Server server, Effect effect) {
        if (effect instanceof Effect.SendToPeer(LinkId link, PeerMessage message)) {
            server.rounds.onSent(link, message, server.view);
        } else if (effect instanceof Effect.SendToClient(ConnectionId connection, ServerMessage message)) {
            onSent(server, connection, message);
        } else if (effect instanceof Effect.Append(LoggedTxn txn)) {
            server.rounds.onLogged(txn.zxid());
        } else if (effect instanceof Effect.CloseConnection close) {
            server.connections.remove(close.connection());
        } else if (effect instanceof Effect.CloseLink(LinkId link)) {
            server.rounds.onClosed(link);
        } else if (effect instanceof Effect.StateChanged(ServerState state, String detail)) {
            server.leads = state == ServerState.LEADING && TrackedServer.isBroadcast(detail);
            if (state == ServerState.LOOKING) {
                server.rounds.closeAll();
            }
            restartCounts();
        }
    }

    private static void onSent(Server server, ConnectionId id, ServerMessage message) {
        if (message instanceof ServerMessage.Handshake(ConnectResponse response)) {
            if (response.timeoutMillis() > 0 && !response.readOnly()) {
                server.connections.put(id, new Connection(response));
            }
        } else if (message instanceof ServerMessage.Reply reply && reply.xid() != ClientCodec.AUTH_XID) {
            Connection connection = server.connections.get(id);
            if (connection != null) {
                connection.unanswered.poll();
                connection.rounds = 0;
            }
        }
    }

    /// The session moves. An observer master then drops the requests of its former connection.
    private void forgetConnectionsOf(SessionId session) {
        for (Server server : servers.values()) {
            server.connections.values().removeIf(connection -> connection.session.equals(session));
        }
    }

    private void restartCounts() {
        for (Server server : servers.values()) {
            server.connections.values().forEach(connection -> connection.rounds = 0);
        }
    }

    private void countRound(ServerId id, Zxid applied) {
        Server server = servers.get(id);
        if (server == null || !server.view.tree().zxid().equals(applied)) {
            return;
        }
        for (Connection connection : server.connections.values()) {
            Event.ClientRequest oldest = connection.unanswered.peek();
            if (oldest == null
                    || server.view.localNanos() - connection.lastRequestNanos
                            > connection.timeoutNanos / SILENCE_DIVISOR
                    || !server.view.status().serving()) {
                continue;
            }
            counters.count("request unanswered after healthy round " + ++connection.rounds);
            if (connection.rounds >= MAX_ROUNDS) {
                throw Guarantee.I_REPLY_ONCE.violation(
                        "server %s has applied all proposals up to %s, but has not answered %s of session %s"
                                + " in %s healthy rounds",
                        id, applied, oldest, connection.session, MAX_ROUNDS);
            }
        }
    }
}
