package io.quorate.simulation.checker;

import io.quorate.model.OpCode;
import io.quorate.model.ServerId;
import io.quorate.model.SessionId;
import io.quorate.protocol.client.ConnectResponse;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.ServerMessage;
import io.quorate.protocol.peer.PeerCapabilities.Feature;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.peer.ServerState;
import io.quorate.replica.ConnectionId;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.FailoverSettings;
import io.quorate.simulation.report.Counters;
import io.quorate.simulation.report.Guarantee;
import io.quorate.simulation.world.ServerView;
import io.quorate.simulation.world.SimulationListener;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// I-HOLD-SILENT: a server without a leader sends its clients nothing, not even the reply to a ping. Only clients
/// that were told of the read-only mode are served.
///
/// I-HOLD-BOUND: a connection is held for at most the configured time, and until a third of its session timeout is
/// left, or else for a sixth. It is not kept if its client has been silent for two thirds.
/// All times are on the server's clock.
///
/// I-REPLY-ONCE: no request of a kept connection is forgotten.
final class HoldChecker implements SimulationListener {
    /// An accepted connection.
    private static final class Connection {
        final SessionId session;
        final boolean readOnly;
        final long timeoutNanos;
        final long openedAtNanos;
        final ArrayDeque<Event.ClientRequest> unanswered = new ArrayDeque<>();
        long lastRequestNanos;

        Connection(ConnectResponse response, long nowNanos) {
            session = response.session();
            readOnly = response.readOnly();
            timeoutNanos = TimeUnit.MILLISECONDS.toNanos(response.timeoutMillis());
            openedAtNanos = nowNanos;
            lastRequestNanos = nowNanos;
        }
    }

    private final RoleTracker roles;
    private final long maxHoldNanos;
    private final long minHoldNanos;
    private final Counters counters;

    private final Map<ConnectionId, Connection> connections = new LinkedHashMap<>();
    private long nowNanos;
    private long lastServedNanos;
    /// The latest time at which a leader can have learned of the sessions here.
    private long renewedNanos = Long.MIN_VALUE;
    private boolean leaderIsZooKeeper;

    HoldChecker(RoleTracker roles, FailoverSettings failover, Counters counters) {
        this.roles = roles;
        this.maxHoldNanos = TimeUnit.MILLISECONDS.toNanos(failover.maxHoldMillis());
        minHoldNanos = failover.leaderTimeoutNanos();
        this.counters = counters;
    }

    @Override
    public void stepped(ServerView server, Event event, List<Effect> effects) {
        ServerId id = server.id();
        onEvent(event);
        boolean served = roles.before(id).serving();
        // A new leader may serve and step down within one step.
        boolean beginsToLead = effects.stream()
                .anyMatch(effect -> beginsBroadcast(effect)
                        && effect instanceof Effect.StateChanged(var state, var _)
                        && state == ServerState.LEADING);
        if (served || (beginsToLead && !roles.now(id).isLeading())) {
            lastServedNanos = nowNanos;
        }
        if (roles.before(id).isLeading() || beginsToLead) {
            renewedNanos = nowNanos;
        }
        for (Effect effect : effects) {
            if (effect instanceof Effect.SendToClient(ConnectionId connection, ServerMessage message)) {
                onSent(id, connection, message, effects);
            } else if (effect instanceof Effect.CloseConnection close) {
                connections.remove(close.connection());
            } else if (effect instanceof Effect.SendToPeer(var _, PeerMessage message)) {
                onSentToPeer(message);
            } else if (effect instanceof Effect.HoldEnded ended) {
                count(ended);
            }
        }
        if (!served && roles.now(id).serving()) {
            checkKept(id);
            if (!roles.now(id).isLeading()) {
                checkContinued(id, effects);
            }
        } else if (!served && event instanceof Event.Tick) {
            checkDeadlines(id);
        }
    }

    private void onEvent(Event event) {
        if (event instanceof Event.Tick tick) {
            nowNanos = tick.nowNanos();
        } else if (event instanceof Event.ClientDisconnected(ConnectionId connection)) {
            connections.remove(connection);
        } else if (event instanceof Event.FromLeader(var _, PeerMessage.LeaderInfo info)) {
            leaderIsZooKeeper = !info.capabilities().has(Feature.FAILOVER);
        } else if (event instanceof Event.SnapshotReceived && !connections.isEmpty()) {
            counters.count("hold: snapshot received");
        } else if (event instanceof Event.ClientRequest received) {
            Connection connection = connections.get(received.connection());
            if (connection != null) {
                if (!received.isBacklog()) {
                    connection.lastRequestNanos = nowNanos;
                }
                if (received.xid() > 0) {
                    connection.unanswered.add(received);
                }
            }
        }
    }

    private void onSent(ServerId server, ConnectionId id, ServerMessage message, List<Effect> effects) {
        if (message instanceof ServerMessage.Handshake(ConnectResponse response)) {
            // A refusal is followed by the end of the connection.
            connections.put(id, new Connection(response, nowNanos));
        }
        Connection connection = connections.get(id);
        if (connection == null || connection.readOnly) {
            return;
        }
        if (!roles.before(server).broadcasting() && effects.stream().noneMatch(HoldChecker::beginsBroadcast)) {
            throw Guarantee.I_HOLD_SILENT.violation(
                    "server %s has no leader, but sends %s on connection %s", server, message, id);
        }
        if (message instanceof ServerMessage.Reply reply && reply.xid() > 0) {
            Event.ClientRequest answered = connection.unanswered.poll();
            if (answered != null
                    && isWrite(answered.request())
                    && !roles.before(server).serving()) {
                counters.count("hold: writes answered from the new history");
            }
        }
    }

    private static boolean isWrite(Request request) {
        return request.op().kind() == OpCode.Kind.WRITE && !(request instanceof Request.Malformed);
    }

    private static boolean beginsBroadcast(Effect effect) {
        return effect instanceof Effect.StateChanged(var _, String detail) && TrackedServer.isBroadcast(detail);
    }

    private void onSentToPeer(PeerMessage message) {
        if (message instanceof PeerMessage.LearnerPing) {
            renewedNanos = nowNanos;
        } else if (message instanceof PeerMessage.Forward forward
                && forward.cxid() == 0
                && forward.request().op() == OpCode.SYNC) {
            counters.count(leaderIsZooKeeper ? "hold: same ZooKeeper leader rejoined" : "hold: same leader rejoined");
        }
    }

    private void count(Effect.HoldEnded ended) {
        counters.count("hold ended");
        counters.count("hold: connections kept", ended.kept());
        counters.count("hold: connections closed", ended.closed());
        counters.count("hold: writes sent again", ended.resentWrites());
    }

    private void checkDeadlines(ServerId server) {
        long minNanos = roles.before(server).state() == ServerState.LOOKING ? minHoldNanos : maxHoldNanos;
        connections.forEach((id, connection) -> {
            long activeNanos = Math.max(
                    Math.min(connection.lastRequestNanos, lastServedNanos),
                    Math.max(renewedNanos, connection.openedAtNanos) - connection.timeoutNanos / 3);
            long deadlineNanos = Math.min(
                    lastServedNanos + maxHoldNanos,
                    Math.max(
                            activeNanos + connection.timeoutNanos * 2 / 3,
                            lastServedNanos + Math.min(minNanos, connection.timeoutNanos / 6)));
            if (!connection.readOnly && nowNanos > deadlineNanos) {
                throw Guarantee.I_HOLD_BOUND.violation(
                        "server %s still holds connection %s at %s ns of its clock, but had to close it at %s ns",
                        server, id, nowNanos, deadlineNanos);
            }
        });
    }

    /// The oldest unanswered request of a kept connection waits for the leader, so the leader must get it now.
    /// It may also wait until the session is confirmed. If the client's ping is overdue, that needs the ping.
    private void checkContinued(ServerId server, List<Effect> effects) {
        for (Connection connection : connections.values()) {
            Event.ClientRequest oldest = connection.unanswered.peek();
            if (oldest != null
                    && nowNanos - connection.lastRequestNanos <= connection.timeoutNanos / 3
                    && effects.stream().noneMatch(effect -> forwards(effect, connection.session, oldest.xid()))) {
                throw Guarantee.I_REPLY_ONCE.violation(
                        "server %s ends its hold, but neither answers nor forwards %s", server, oldest);
            }
        }
    }

    private static boolean forwards(Effect effect, SessionId session, int xid) {
        if (effect instanceof Effect.SendToPeer(var _, PeerMessage.Renew(var touched))) {
            return touched.containsKey(session);
        }
        return effect instanceof Effect.SendToPeer(var _, PeerMessage.Forward forward)
                && forward.session().equals(session)
                && forward.cxid() == xid;
    }

    private void checkKept(ServerId server) {
        connections.forEach((id, connection) -> {
            long silenceNanos = nowNanos - connection.lastRequestNanos;
            if (silenceNanos > connection.timeoutNanos * 2 / 3) {
                throw Guarantee.I_HOLD_BOUND.violation(
                        "server %s keeps connection %s, whose client has been silent for %s ms and has left",
                        server, id, TimeUnit.NANOSECONDS.toMillis(silenceNanos));
            }
        });
    }
}
