package io.quorate.simulation.checker;

import io.quorate.model.ServerId;
import io.quorate.model.SessionId;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.replica.ConnectionId;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.simulation.report.Guarantee;
import io.quorate.simulation.world.ServerView;
import io.quorate.simulation.world.SimulationListener;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// I-SESSION-EXPIRY on followers: each reply to a ping lists every connected session that was active since the
/// previous reply.
final class TouchReportChecker implements SimulationListener {
    private final RoleTracker roles;
    private final ConnectionTracker conversations;
    private final Predicate<SessionId> isLocal;
    // Never iterated, so hash order cannot affect a run.
    private final Map<ServerId, Set<SessionId>> activeSessions = new HashMap<>();

    /// @param isLocal whether a session is local, and therefore not reported to the leader
    TouchReportChecker(RoleTracker roles, ConnectionTracker conversations, Predicate<SessionId> isLocal) {
        this.isLocal = isLocal;
        this.roles = roles;
        this.conversations = conversations;
    }

    @Override
    public void stopped(ServerView server, String why, boolean powerLost) {
        activeSessions.remove(server.id());
    }

    @Override
    public void stepped(ServerView server, Event event, List<Effect> effects) {
        ServerId id = server.id();
        Set<SessionId> sessions = activeSessions.computeIfAbsent(id, _ -> new LinkedHashSet<>());
        // A held request counts only when it is released.
        boolean following = roles.before(id).isFollowing() && roles.before(id).serving();
        if (event instanceof Event.ClientRequest(ConnectionId connection, int _, var _) && following) {
            SessionId session = sessionOn(id, connection);
            if (session != null && !isLocal.test(session)) {
                sessions.add(session);
            }
        } else if (event instanceof Event.ClientDisconnected(ConnectionId connection)) {
            forget(sessions, sessionOn(id, connection));
        }
        for (Effect effect : effects) {
            if (effect instanceof Effect.SendToPeer(var _, PeerMessage.LearnerPing(var _, var touched))) {
                reported(server, sessions, touched.keySet());
            } else if (effect instanceof Effect.SendToPeer(var _, PeerMessage.Renew(var touched))) {
                reported(server, sessions, touched.keySet());
            } else if (effect instanceof Effect.CloseConnection(ConnectionId connection, var _, var _)) {
                forget(sessions, sessionOn(id, connection));
            }
        }
        if (!roles.now(id).broadcasting()) {
            sessions.clear();
        }
    }

    private static void forget(Set<SessionId> sessions, @Nullable SessionId session) {
        if (session != null) {
            sessions.remove(session);
        }
    }

    private @Nullable SessionId sessionOn(ServerId id, ConnectionId connection) {
        ConnectionTracker.Handshake on = conversations.on(id, connection);
        return on == null ? null : on.granted();
    }

    private static void reported(ServerView server, Set<SessionId> sessions, Set<SessionId> touched) {
        for (SessionId session : sessions) {
            if (!touched.contains(session)) {
                throw Guarantee.I_SESSION_EXPIRY.violation(
                        "server %s does not report the active session %s to its leader, only %s",
                        server.id(), session, touched);
            }
        }
        sessions.clear();
    }
}
