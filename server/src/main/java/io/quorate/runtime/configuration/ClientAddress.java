package io.quorate.runtime.configuration;

import io.quorate.model.HostPort;
import io.quorate.zab.quorum.Member;
import java.net.InetAddress;
import java.net.UnknownHostException;
import org.jspecify.annotations.Nullable;

/// The address on which the server accepts clients. It comes from `clientPort` and `clientPortAddress`, or from
/// this server's `server.N` line. The TLS port has its own keys and its own part of that line.
///
/// @param host null for all addresses
/// @param port -1 for none
record ClientAddress(@Nullable String host, int port) {
    private static final String WILDCARD_ADDRESS = "0.0.0.0";

    /// @param port the value of `clientPort`; null if it is not set
    /// @param own this server's `server.N` line; null if there is none
    static ClientAddress read(ConfigValues values, @Nullable Integer port, @Nullable Member own)
            throws InvalidConfigException {
        String host = host(values, "clientPort", port);
        String line = own == null ? null : own.clientAddress();
        if (own == null || line == null) {
            return of(host, port);
        }
        HostPort address = HostPort.parse(line);
        if (port != null
                && host != null
                && (port != address.port() || !isSameAddress(HostPort.stripBrackets(host), address.host()))) {
            throw new InvalidConfigException("Client address in the line of server." + own.server() + " is " + line
                    + ", but clientPortAddress and clientPort are " + host + ":" + port
                    + ": expected the same, or no clientPortAddress");
        }
        if (port != null && port != address.port()) {
            values.warn("clientPort=" + port + " has no effect: the line of server." + own.server() + " has port "
                    + address.port() + ".");
        }
        return new ClientAddress(address.host().equals(WILDCARD_ADDRESS) ? null : address.host(), address.port());
    }

    /// Reads the address for TLS clients. As in ZooKeeper, two different ports are an error here.
    ///
    /// @param port the value of `secureClientPort`
    static ClientAddress readSecure(ConfigValues values, @Nullable Integer port, @Nullable Member own)
            throws InvalidConfigException {
        String host = host(values, "secureClientPort", port);
        String line = own == null ? null : own.secureClientAddress();
        if (own == null || line == null) {
            return of(host, port);
        }
        HostPort address = HostPort.parse(line);
        if (port != null
                && (port != address.port()
                        || (host != null && !isSameAddress(HostPort.stripBrackets(host), address.host())))) {
            throw new InvalidConfigException(
                    "The line of server." + own.server() + " has the TLS client address " + line
                            + ", but its zoo.cfg has secureClientPort=" + port
                            + (host == null ? "" : " and secureClientPortAddress=" + host)
                            + ": expected the same, or none of these keys");
        }
        return new ClientAddress(address.host().equals(WILDCARD_ADDRESS) ? null : address.host(), address.port());
    }

    private static @Nullable String host(ConfigValues values, String key, @Nullable Integer port)
            throws InvalidConfigException {
        String host = values.value(key + "Address");
        if (port == null && host != null) {
            throw new InvalidConfigException(key + "Address is set but " + key + " is not set");
        }
        return host;
    }

    private static ClientAddress of(@Nullable String host, @Nullable Integer port) {
        return new ClientAddress(host == null ? null : HostPort.stripBrackets(host), port == null ? -1 : port);
    }

    /// As in ZooKeeper, resolved addresses are compared, and the wildcard address matches every address.
    private static boolean isSameAddress(String host, String lineHost) {
        try {
            InetAddress address = InetAddress.getByName(host);
            return address.isAnyLocalAddress() || address.equals(InetAddress.getByName(lineHost));
        } catch (UnknownHostException e) {
            return host.equalsIgnoreCase(lineHost);
        }
    }
}
