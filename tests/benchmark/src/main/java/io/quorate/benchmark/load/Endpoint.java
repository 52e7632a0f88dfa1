package io.quorate.benchmark.load;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import org.jspecify.annotations.Nullable;

/// The client address of a server.
///
/// @param keys the clients' TLS keys; null without TLS
public record Endpoint(InetSocketAddress address, @Nullable TlsKeys keys) {
    /// An endpoint without TLS.
    public static Endpoint plain(InetSocketAddress address) {
        return new Endpoint(address, null);
    }

    /// An unconnected, blocking socket.
    Socket newSocket() throws IOException {
        return keys == null
                ? new Socket()
                : keys.newContext().getSocketFactory().createSocket();
    }

    @Override
    public String toString() {
        return address.toString();
    }
}
