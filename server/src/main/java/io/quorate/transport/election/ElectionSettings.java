package io.quorate.transport.election;

import io.quorate.model.ServerId;
import java.net.InetSocketAddress;
import java.util.List;

/// The settings of the election port.
///
/// @param listen one or more addresses to bind; port 0 for any
/// @param advertised the addresses for this server's hello: `host:port`, with IPv6 literals in brackets; empty
///     for the bound addresses
/// @param bindTries how often the bind is tried, a second apart (`electionPortBindRetry`); 0: no limit
/// @param connectTimeoutMillis the timeout of one attempt to connect to a peer (`cnxTimeout`)
/// @param helloTimeoutMillis how long an accepted peer may take to send its hello
/// @param keepAlive whether TCP keep-alive is enabled (`tcpKeepAlive`)
public record ElectionSettings(
        ServerId self,
        List<InetSocketAddress> listen,
        List<String> advertised,
        int bindTries,
        int connectTimeoutMillis,
        int helloTimeoutMillis,
        boolean keepAlive) {
    public ElectionSettings {
        listen = List.copyOf(listen);
        advertised = List.copyOf(advertised);
    }
}
