package io.quorate.benchmark.ensemble;

import io.quorate.benchmark.distance.DelayingProxy;
import io.quorate.benchmark.distance.Distance;
import io.quorate.benchmark.distance.Traffic;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// The network between the servers of an ensemble that are far apart.
///
/// All configurations name the same hosts and ports, since servers tell each other where they are. But each
/// server has a file of host names of its own: there its own name stands for an address of this machine, and
/// the name of another server for a proxy on the way to that one. This needs the loopback addresses from
/// 127.0.0.0 to 127.255.255.255, which Linux has.
final class FarNetwork implements AutoCloseable {
    private static final String HOSTS_OPTION = "-Djdk.net.hosts.file=";

    /// The third number of the servers' addresses; the proxies' follow.
    private static final int OWN = 1;

    private static final int FIRST_PROXY = 10;

    /// The way from one server to another.
    private record Way(int from, int to, Traffic traffic) {}

    private final int servers;
    private final DelayingProxy proxy;
    private final List<Way> ways;

    private FarNetwork(int servers, DelayingProxy proxy, List<Way> ways) {
        this.servers = servers;
        this.proxy = proxy;
        this.ways = ways;
    }

    /// @param ports of the servers among each other, on which all of them listen
    static FarNetwork between(int servers, Distance distance, List<Integer> ports) throws IOException {
        var doors = new ArrayList<DelayingProxy.Door>();
        var ways = new ArrayList<Way>();
        for (int from = 1; from <= servers; from++) {
            for (int to = 1; to <= servers; to++) {
                for (int port : from == to ? List.<Integer>of() : ports) {
                    var door = new DelayingProxy.Door(at(seen(from, to), port), at(seen(to, to), port));
                    doors.add(door);
                    ways.add(new Way(from, to, door.traffic()));
                }
            }
        }
        return new FarNetwork(servers, DelayingProxy.start(distance, doors), ways);
    }

    private static InetSocketAddress at(String address, int port) {
        return new InetSocketAddress(InetAddress.ofLiteral(address), port);
    }

    /// What the name of a server stands for at another one, or at itself.
    private static String seen(int from, int to) {
        return "127.0." + (from == to ? OWN : FIRST_PROXY + from) + "." + to;
    }

    static String host(int id) {
        return "far" + id;
    }

    /// What the others have sent to one of the servers so far.
    long bytesTo(int id) {
        return ways.stream()
                .mapToLong(way ->
                        (way.to == id ? way.traffic.toTarget() : 0) + (way.from == id ? way.traffic.toDialler() : 0))
                .sum();
    }

    /// The names that one of the servers knows.
    String hosts(int id) {
        return "127.0.0.1 localhost\n"
                + IntStream.rangeClosed(1, servers)
                        .mapToObj(other -> seen(id, other) + " " + host(other) + "\n")
                        .collect(Collectors.joining());
    }

    /// Lets a server know only the names in its file.
    static void know(ServerFiles files, ProcessBuilder server) {
        server.environment()
                .merge(
                        "JDK_JAVA_OPTIONS",
                        "\"" + HOSTS_OPTION + files.hosts() + "\"",
                        (before, own) -> before + " " + own);
    }

    @Override
    public void close() {
        proxy.close();
    }
}
