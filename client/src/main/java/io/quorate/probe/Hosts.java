package io.quorate.probe;

import io.quorate.client.ServerAddress;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/// Compares hosts by their addresses: people and configurations have several names for one machine. May block on DNS.
public final class Hosts {
    private static final Set<String> WILDCARDS = Set.of("0.0.0.0", "::", "0:0:0:0:0:0:0:0");

    private Hosts() {}

    /// Whether a server that listens on `host` listens on all addresses.
    public static boolean isWildcard(String host) {
        return WILDCARDS.contains(host.replaceAll("[\\[\\]]", ""));
    }

    public static boolean areSame(String one, String other) {
        return one.equalsIgnoreCase(other) || !Collections.disjoint(resolve(one), resolve(other));
    }

    public static boolean areSame(ServerAddress one, ServerAddress other) {
        return one.port() == other.port() && areSame(one.host(), other.host());
    }

    public static boolean isThisMachine(String host) {
        return resolve(host).stream().anyMatch(Hosts::isOwn);
    }

    private static boolean isOwn(InetAddress address) {
        try {
            return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
        } catch (SocketException ignored) {
            return false;
        }
    }

    private static List<InetAddress> resolve(String host) {
        try {
            return List.of(InetAddress.getAllByName(host));
        } catch (UnknownHostException ignored) {
            return List.of();
        }
    }
}
