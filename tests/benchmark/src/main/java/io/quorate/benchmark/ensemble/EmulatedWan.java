package io.quorate.benchmark.ensemble;

import io.quorate.harness.ProxyLoop;
import io.quorate.harness.ServerFiles;
import io.quorate.harness.TcpProxy;
import io.quorate.harness.TcpProxy.Direction;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;

/// An emulated wide-area network between the servers of an ensemble.
///
/// All configurations have the same hosts and ports, because servers send their addresses to each other. But each
/// server has its own hosts file, in which its own name resolves to a local address and the other names resolve to
/// proxies. This needs all of 127.0.0.0/8 as loopback addresses, as on Linux.
final class EmulatedWan implements Network {
    private static final String HOSTS_FILE = "hosts";

    /// Makes a JVM resolve names only with the hosts file in its working directory.
    static final String HOSTS_OPTION = "-Djdk.net.hosts.file=" + HOSTS_FILE;

    /// The third byte of the servers' addresses. The proxies of server N have `PROXIES + N`.
    private static final int OWN = 1;

    private static final int PROXIES = 10;

    private record Route(int from, int to, TcpProxy proxy) {}

    private final int servers;
    private final Distance distance;
    private final ProxyLoop loop = ProxyLoop.start();
    private final List<Route> routes = new ArrayList<>();

    /// @param ports the quorum and election ports, which are the same for all servers
    EmulatedWan(int servers, Distance distance, List<Integer> ports) throws IOException {
        this.servers = servers;
        this.distance = distance;
        for (int from = 1; from <= servers; from++) {
            for (int to = 1; to <= servers; to++) {
                for (int port : from == to ? List.<Integer>of() : ports) {
                    TcpProxy proxy = TcpProxy.mirroring(loop, at(resolve(from, to), port), at(resolve(to, to), port));
                    applyDistance(proxy);
                    routes.add(new Route(from, to, proxy));
                }
            }
        }
    }

    private void applyDistance(TcpProxy proxy) {
        proxy.delay(distance.oneWay());
        proxy.throttle(distance.bytesPerSecond());
    }

    private static InetSocketAddress at(String address, int port) {
        return new InetSocketAddress(InetAddress.ofLiteral(address), port);
    }

    /// The address of server `to` in the hosts file of server `from`.
    private static String resolve(int from, int to) {
        return "127.0." + (from == to ? OWN : PROXIES + from) + "." + to;
    }

    static String host(int id) {
        return "far" + id;
    }

    /// The bytes that the other servers have sent to this server so far.
    long bytesTo(int id) {
        return routes.stream()
                .filter(route -> route.to == id || route.from == id)
                .mapToLong(route -> route.proxy.bytes(route.to == id ? Direction.TO_TARGET : Direction.TO_CLIENT))
                .sum();
    }

    @Override
    public void isolate(int id) {
        routes.stream().filter(route -> route.to == id || route.from == id).forEach(route -> route.proxy.stall());
    }

    @Override
    public void heal() {
        for (Route route : routes) {
            route.proxy.heal();
            applyDistance(route.proxy);
        }
    }

    void writeHosts(ServerFiles files) throws IOException {
        var lines = new ArrayList<>(List.of("127.0.0.1 localhost"));
        for (int other = 1; other <= servers; other++) {
            lines.add(resolve(files.id(), other) + " " + host(other));
        }
        Files.write(files.directory().resolve(HOSTS_FILE), lines);
    }

    @Override
    public void close() {
        loop.close();
    }
}
