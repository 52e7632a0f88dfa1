package io.quorate.runtime.configuration;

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
        String lineHost = hostOf(line);
        int linePort = portOf(line);
        if (port != null && host != null && (port != linePort || !isSameAddress(stripBrackets(host), lineHost))) {
            throw new InvalidConfigException("Client address in the line of server." + own.server() + " is " + line
                    + ", but clientPortAddress and clientPort are " + host + ":" + port
                    + ": expected the same, or no clientPortAddress");
        }
        if (port != null && port != linePort) {
            values.warn("clientPort=" + port + " has no effect: the line of server." + own.server() + " has port "
                    + linePort + ".");
        }
        return new ClientAddress(lineHost.equals(WILDCARD_ADDRESS) ? null : lineHost, linePort);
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
        String lineHost = hostOf(line);
        if (port != null && (port != portOf(line) || (host != null && !isSameAddress(stripBrackets(host), lineHost)))) {
            throw new InvalidConfigException(
                    "The line of server." + own.server() + " has the TLS client address " + line
                            + ", but its zoo.cfg has secureClientPort=" + port
                            + (host == null ? "" : " and secureClientPortAddress=" + host)
                            + ": expected the same, or none of these keys");
        }
        return new ClientAddress(lineHost.equals(WILDCARD_ADDRESS) ? null : lineHost, portOf(line));
    }

    private static @Nullable String host(ConfigValues values, String key, @Nullable Integer port)
            throws InvalidConfigException {
        String host = values.text(key + "Address");
        if (port == null && host != null) {
            throw new InvalidConfigException(key + "Address is set but " + key + " is not set");
        }
        return host;
    }

    private static ClientAddress of(@Nullable String host, @Nullable Integer port) {
        return new ClientAddress(host == null ? null : stripBrackets(host), port == null ? -1 : port);
    }

    private static String hostOf(String line) {
        return stripBrackets(line.substring(0, line.lastIndexOf(':')));
    }

    private static int portOf(String line) {
        return Integer.parseInt(line.substring(line.lastIndexOf(':') + 1));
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

    private static String stripBrackets(String host) {
        return host.startsWith("[") && host.endsWith("]") ? host.substring(1, host.length() - 1) : host;
    }
}
