package io.quorate.client;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The servers of an ensemble, and an optional chroot (`host:port,host:port/chroot`).
///
/// @param service the DNS name whose SRV records list the servers, for later lookups; null for a fixed list
public record ConnectString(
        List<ServerAddress> servers,
        Chroot chroot,
        @Nullable String service) {
    public ConnectString {
        servers = List.copyOf(servers);
        if (servers.isEmpty()) {
            throw new IllegalArgumentException("connect string names no server; expected host:port[,host:port...]");
        }
    }

    public ConnectString(List<ServerAddress> servers, Chroot chroot) {
        this(servers, chroot, null);
    }

    /// Looks up `dns-srv://name/chroot` in DNS.
    ///
    /// @throws IllegalArgumentException with the error in `text`, or if DNS names no server
    public static ConnectString parse(String text) {
        boolean isService = text.startsWith(ServiceName.PREFIX);
        String rest = isService ? text.substring(ServiceName.PREFIX.length()) : text;
        int slash = rest.indexOf('/');
        String hosts = slash < 0 ? rest : rest.substring(0, slash);
        Chroot chroot = slash < 0 ? Chroot.NONE : Chroot.of(rest.substring(slash));
        if (isService) {
            return new ConnectString(new ServiceName(hosts).servers(), chroot, hosts);
        }
        List<ServerAddress> servers = new ArrayList<>();
        for (String host : hosts.split(",", -1)) {
            if (!host.isBlank()) {
                servers.add(ServerAddress.parse(host.strip()));
            }
        }
        return new ConnectString(servers, chroot);
    }
}
