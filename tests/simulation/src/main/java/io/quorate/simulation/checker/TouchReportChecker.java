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
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/// I-SESSION-EXPIRY on followers: each reply to a ping lists every connected session that was active since the
/// previous reply.
final class TouchReportChecker implements SimulationListener {
    private final RoleTracker roles;
    private final ConnectionTracker conversations;
    private final Predicate<SessionId> isLocal;
    private final Set<SessionId> active = new LinkedHashSet<>();

    /// @param isLocal whether a session is local, and therefore not reported to the leader
    TouchReportChecker(RoleTracker roles, ConnectionTracker conversations, Predicate<SessionId> isLocal) {
        this.isLocal = isLocal;
        this.roles = roles;
        this.conversations = conversations;
    }

    @Override
    public void stepped(ServerView server, Event event, List<Effect> effects) {
        ServerId id = server.id();
        // A held request counts only when it is released.
        boolean following = roles.before(id).isFollowing() && roles.before(id).serving();
        if (event instanceof Event.ClientRequest(ConnectionId connection, int _, var _, boolean isBacklog)
                && !isBacklog
                && following) {
            SessionId session = conversations.sessionOn(id, connection);
            if (session != null && !isLocal.test(session)) {
                active.add(session);
            }
        } else if (event instanceof Event.ClientDisconnected(ConnectionId connection)) {
            active.remove(conversations.sessionOn(id, connection));
        }
        for (Effect effect : effects) {
            if (effect instanceof Effect.SendToPeer(var _, PeerMessage.LearnerPing(var _, var touched))) {
                reported(server, touched.keySet());
            } else if (effect instanceof Effect.SendToPeer(var _, PeerMessage.Renew(var touched))) {
                reported(server, touched.keySet());
            } else if (effect instanceof Effect.CloseConnection(ConnectionId connection, var _, var _)) {
                active.remove(conversations.sessionOn(id, connection));
            }
        }
        if (!roles.now(id).broadcasting()) {
            active.clear();
        }
    }

    private void reported(ServerView server, Set<SessionId> touched) {
        for (SessionId session : active) {
            if (!touched.contains(session)) {
                throw Guarantee.I_SESSION_EXPIRY.violation(
                        "server %s does not report the active session %s to its leader, only %s",
                        server.id(), session, touched);
            }
        }
        active.clear();
    }
}
