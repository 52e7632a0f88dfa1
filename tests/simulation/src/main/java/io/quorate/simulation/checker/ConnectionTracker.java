package io.quorate.simulation.checker;

import io.quorate.model.ServerId;
import io.quorate.model.SessionId;
import io.quorate.protocol.client.ConnectResponse;
import io.quorate.protocol.client.ServerMessage;
import io.quorate.replica.ConnectionId;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.simulation.world.ServerView;
import io.quorate.simulation.world.SimulationListener;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Tracks the session of each open client connection of each server, from the handshakes.
final class ConnectionTracker implements SimulationListener {
    /// @param requested the session that the client requested; {@link SessionId#NONE} for a new session
    /// @param granted null until the server has replied
    record Handshake(SessionId requested, @Nullable SessionId granted, int timeoutMillis) {
        boolean isNew() {
            return requested.equals(SessionId.NONE);
        }
    }

    /// Receives successful handshakes.
    interface HandshakeListener {
        void granted(ServerView server, Handshake conversation, SessionId session);
    }

    // Never iterated, so hash order cannot affect a run.
    private final Map<ServerId, Map<ConnectionId, Handshake>> open = new HashMap<>();
    private final HandshakeListener granted;

    ConnectionTracker(HandshakeListener granted) {
        this.granted = granted;
    }

    @Override
    public void stopped(ServerView server, String why, boolean powerLost) {
        open.remove(server.id());
    }

    @Override
    public void stepped(ServerView server, Event event, List<Effect> effects) {
        Map<ConnectionId, Handshake> here = open.computeIfAbsent(server.id(), _ -> new HashMap<>());
        if (event instanceof Event.ClientHandshake handshake) {
            here.put(handshake.connection(), new Handshake(handshake.request().session(), null, 0));
        } else if (event instanceof Event.ClientDisconnected(ConnectionId connection)) {
            here.remove(connection);
        }
        for (Effect effect : effects) {
            if (effect instanceof Effect.CloseConnection(ConnectionId connection, var _, var _)) {
                here.remove(connection);
            } else if (effect
                            instanceof
                            Effect.SendToClient(var connection, ServerMessage.Handshake(ConnectResponse response))
                    && !response.session().equals(SessionId.NONE)) {
                Handshake begun = here.get(connection);
                if (begun != null) {
                    Handshake now = new Handshake(begun.requested(), response.session(), response.timeoutMillis());
                    here.put(connection, now);
                    granted.granted(server, now, response.session());
                }
            }
        }
    }

    /// Returns null for a closed or unknown connection.
    @Nullable
    Handshake on(ServerId server, ConnectionId connection) {
        Map<ConnectionId, Handshake> here = open.get(server);
        return here == null ? null : here.get(connection);
    }

    /// Returns null unless the server has granted a session on this open connection.
    @Nullable
    SessionId sessionOn(ServerId server, ConnectionId connection) {
        Handshake on = on(server, connection);
        return on == null ? null : on.granted();
    }
}
