package io.quorate.ensemble;

import io.quorate.client.ServerAddress;
import io.quorate.installation.LocalConfigs;
import io.quorate.probe.Hosts;
import io.quorate.runtime.configuration.ServerConfig;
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
                .flatMap(config -> LocalConfigs.clientAddresses(config).stream().limit(1))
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
}
