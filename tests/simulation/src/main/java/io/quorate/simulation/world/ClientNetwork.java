package io.quorate.simulation.world;

import io.quorate.model.ServerId;
import io.quorate.protocol.client.ConnectRequest;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.ServerMessage;

/// The network as a simulated client sees it. Messages on a connection arrive in order, with a delay. If a
/// message is lost, the connection is lost too; the two sides may notice that at different times.
public interface ClientNetwork {
    /// Connects to a server. An unreachable server is reported through {@link Listener#onConnectionLost}.
    Connection connect(int client, ServerId server, Listener listener);

    /// The client's end of a connection.
    interface Connection {
        void handshake(ConnectRequest request);

        void request(int xid, Request request);

        /// The listener is not called after this.
        void close();
    }

    /// Receives the server's messages.
    interface Listener {
        void onMessage(ServerMessage message);

        /// The connection is gone. Called once, and never after {@link Connection#close}.
        void onConnectionLost();
    }
}
