package io.quorate.ensemble;

import io.quorate.client.ServerAddress;
import io.quorate.installation.LocalConfigs;
import io.quorate.runtime.configuration.ServerConfig;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Relates client addresses to the configurations of the servers that run on this machine.
public final class LocalServers {
    private LocalServers() {}

    /// The client addresses of running servers whose ensemble has a member at one of these addresses.
    static List<ServerAddress> peersOf(Collection<ServerAddress> addresses) {
        return LocalConfigs.running().stream()
                .filter(config -> config.membership().configurations().current().members().values().stream()
                        .flatMap(member -> EnsembleSurvey.clientAddresses(member).stream())
                        .anyMatch(own -> addresses.stream().anyMatch(address -> Hosts.areSame(own, address))))
                .flatMap(config -> clientAddresses(config).stream().limit(1))
                .toList();
    }

    static boolean listensAt(ServerConfig config, ServerAddress address) {
        ServerConfig.ClientTls tls = config.clientTls();
        return listensAt(config.clients().host(), config.clients().port(), address)
                || (tls != null && listensAt(tls.host(), tls.port(), address));
    }

    private static boolean listensAt(@Nullable String host, int port, ServerAddress address) {
        return port == address.port()
                && Hosts.isThisMachine(address.host())
                && (host == null || Hosts.isWildcard(host) || Hosts.areSame(host, address.host()));
    }

    /// Where a server of this machine serves clients: the plain port first.
    public static List<ServerAddress> clientAddresses(ServerConfig config) {
        List<ServerAddress> addresses = new ArrayList<>();
        ServerConfig.ClientTls tls = config.clientTls();
        if (config.clients().port() > 0) {
            addresses.add(address(config.clients().host(), config.clients().port()));
        }
        if (tls != null && tls.port() > 0) {
            addresses.add(address(tls.host(), tls.port()));
        }
        return addresses;
    }

    /// @param host on which a server of this machine listens; null for all addresses
    static ServerAddress address(@Nullable String host, int port) {
        return new ServerAddress(host == null || Hosts.isWildcard(host) ? "localhost" : host, port);
    }
}
