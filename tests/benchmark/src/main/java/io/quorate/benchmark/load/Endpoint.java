package io.quorate.benchmark.load;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import org.jspecify.annotations.Nullable;

/// Where a server takes clients.
///
/// @param keys with which clients speak TLS there; null if they speak without
public record Endpoint(InetSocketAddress address, @Nullable TlsKeys keys) {
    /// Where clients speak without TLS.
    public static Endpoint plain(InetSocketAddress address) {
        return new Endpoint(address, null);
    }

    /// One that is not connected yet, and blocks.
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
