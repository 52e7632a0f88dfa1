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
import java.util.HashMap;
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

    /// What is known of a server since its start.
    private static final class Tracked {
        final Map<ConnectionId, Connection> connections = new LinkedHashMap<>();
        long nowNanos;
        long lastServedNanos;

        /// The latest time at which a leader can have learned of the sessions here.
        long renewedNanos = Long.MIN_VALUE;

        boolean leaderIsZooKeeper;
    }

    private final RoleTracker roles;
    private final long maxHoldNanos;
    private final long minHoldNanos;
    private final Counters counters;

    // Never iterated, so hash order cannot affect a run.
    private final Map<ServerId, Tracked> servers = new HashMap<>();

    HoldChecker(RoleTracker roles, FailoverSettings failover, Counters counters) {
        this.roles = roles;
        this.maxHoldNanos = TimeUnit.MILLISECONDS.toNanos(failover.maxHoldMillis());
        minHoldNanos = failover.leaderTimeoutNanos();
        this.counters = counters;
    }

    @Override
    public void stopped(ServerView server, String why, boolean powerLost) {
        servers.remove(server.id());
    }

    @Override
    public void stepped(ServerView server, Event event, List<Effect> effects) {
        ServerId id = server.id();
        Tracked tracked = servers.computeIfAbsent(id, _ -> new Tracked());
        onEvent(tracked, event);
        boolean served = roles.before(id).serving();
        // A new leader may serve and step down within one step.
        boolean beginsToLead = effects.stream()
                .anyMatch(effect -> beginsBroadcast(effect)
                        && effect instanceof Effect.StateChanged(var state, var _)
                        && state == ServerState.LEADING);
        if (served || (beginsToLead && !roles.now(id).isLeading())) {
            tracked.lastServedNanos = tracked.nowNanos;
        }
        if (roles.before(id).isLeading() || beginsToLead) {
            tracked.renewedNanos = tracked.nowNanos;
        }
        for (Effect effect : effects) {
            if (effect instanceof Effect.SendToClient(ConnectionId connection, ServerMessage message)) {
                onSent(id, tracked, connection, message, effects);
            } else if (effect instanceof Effect.CloseConnection close) {
                tracked.connections.remove(close.connection());
            } else if (effect instanceof Effect.SendToPeer(var _, PeerMessage message)) {
                onSentToPeer(tracked, message);
            } else if (effect instanceof Effect.HoldEnded ended) {
                count(ended);
            }
        }
        if (!served && roles.now(id).serving()) {
            checkKept(id, tracked);
            if (!roles.now(id).isLeading()) {
                checkContinued(id, tracked, effects);
            }
        } else if (!served && event instanceof Event.Tick) {
            checkDeadlines(id, tracked);
        }
    }

    private void onEvent(Tracked tracked, Event event) {
        if (event instanceof Event.Tick(long nowNanos, long _)) {
            tracked.nowNanos = nowNanos;
        } else if (event instanceof Event.ClientDisconnected(ConnectionId connection)) {
            tracked.connections.remove(connection);
        } else if (event instanceof Event.FromLeader(var _, PeerMessage.LeaderInfo info)) {
            tracked.leaderIsZooKeeper = !info.capabilities().has(Feature.FAILOVER);
        } else if (event instanceof Event.SnapshotReceived && !tracked.connections.isEmpty()) {
            counters.count("hold: snapshot received");
        } else if (event instanceof Event.ClientRequest received) {
            Connection connection = tracked.connections.get(received.connection());
            if (connection != null) {
                connection.lastRequestNanos = tracked.nowNanos;
                if (received.xid() > 0) {
                    connection.unanswered.add(received);
                }
            }
        }
    }

    private void onSent(
            ServerId server, Tracked tracked, ConnectionId id, ServerMessage message, List<Effect> effects) {
        if (message instanceof ServerMessage.Handshake(ConnectResponse response)) {
            // A refusal is followed by the end of the connection.
            tracked.connections.put(id, new Connection(response, tracked.nowNanos));
        }
        Connection connection = tracked.connections.get(id);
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

    private void onSentToPeer(Tracked tracked, PeerMessage message) {
        if (message instanceof PeerMessage.LearnerPing) {
            tracked.renewedNanos = tracked.nowNanos;
        } else if (message instanceof PeerMessage.Forward forward
                && forward.cxid() == 0
                && forward.request().op() == OpCode.SYNC) {
            counters.count(
                    tracked.leaderIsZooKeeper ? "hold: same ZooKeeper leader rejoined" : "hold: same leader rejoined");
        }
    }

    private void count(Effect.HoldEnded ended) {
        counters.count("hold ended");
        counters.count("hold: connections kept", ended.kept());
        counters.count("hold: connections closed", ended.closed());
        counters.count("hold: writes sent again", ended.resentWrites());
    }

    private void checkDeadlines(ServerId server, Tracked tracked) {
        tracked.connections.forEach((id, connection) -> {
            long activeNanos = Math.max(
                    Math.min(connection.lastRequestNanos, tracked.lastServedNanos),
                    Math.max(tracked.renewedNanos, connection.openedAtNanos) - connection.timeoutNanos / 3);
            long deadlineNanos = Math.min(
                    tracked.lastServedNanos + maxHoldNanos,
                    Math.max(
                            activeNanos + connection.timeoutNanos * 2 / 3,
                            tracked.lastServedNanos + Math.min(minHoldNanos, connection.timeoutNanos / 6)));
            if (!connection.readOnly && tracked.nowNanos > deadlineNanos) {
                throw Guarantee.I_HOLD_BOUND.violation(
                        "server %s still holds connection %s at %s ns of its clock, but had to close it at %s ns",
                        server, id, tracked.nowNanos, deadlineNanos);
            }
        });
    }

    /// The oldest unanswered request of a kept connection waits for the leader, so the leader must get it now.
    /// It may also wait until the session is confirmed.
    private static void checkContinued(ServerId server, Tracked tracked, List<Effect> effects) {
        for (Connection connection : tracked.connections.values()) {
            Event.ClientRequest oldest = connection.unanswered.peek();
            if (oldest != null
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

    private static void checkKept(ServerId server, Tracked tracked) {
        tracked.connections.forEach((id, connection) -> {
            long silenceNanos = tracked.nowNanos - connection.lastRequestNanos;
            if (silenceNanos > connection.timeoutNanos * 2 / 3) {
                throw Guarantee.I_HOLD_BOUND.violation(
                        "server %s keeps connection %s, whose client has been silent for %s ms and has left",
                        server, id, TimeUnit.NANOSECONDS.toMillis(silenceNanos));
            }
        });
    }
}
