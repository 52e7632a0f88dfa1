package io.quorate.client;

import java.io.IOException;
import java.net.Socket;

/// Opens a client's connections in a custom way, instead of connecting directly to the server's address.
@FunctionalInterface
public interface Dialer {
    /// Called by the client's threads, possibly at the same time.
    ///
    /// @return a connected socket, which the client closes. The client adds TLS if its settings have it.
    Socket connect(ServerAddress server, int timeoutMillis) throws IOException;
}
