package io.quorate.benchmark.ensemble;

import io.quorate.harness.ProxyLoop;
import io.quorate.harness.ServerFiles;
import io.quorate.harness.TcpProxy;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// An emulated wide-area network between the servers of an ensemble.
///
/// All configurations have the same hosts and ports, because servers send their addresses to each other. But each
/// server has its own hosts file, in which its own name resolves to a local address and the other names resolve to
/// proxies. This needs all of 127.0.0.0/8 as loopback addresses, as on Linux.
final class EmulatedWan implements AutoCloseable {
    private static final String HOSTS_FILE = "hosts";

    /// Makes a JVM resolve names only with the hosts file in its working directory.
    static final String HOSTS_OPTION = "-Djdk.net.hosts.file=" + HOSTS_FILE;

    /// The third byte of the servers' addresses. The proxies of server N have `PROXIES + N`.
    private static final int OWN = 1;

    private static final int PROXIES = 10;

    private final int servers;
    private final ProxyLoop loop = ProxyLoop.start();

    /// @param ports the quorum and election ports, which are the same for all servers
    EmulatedWan(int servers, int roundTripMillis, List<Integer> ports) throws IOException {
        this.servers = servers;
        for (int from = 1; from <= servers; from++) {
            for (int to = 1; to <= servers; to++) {
                for (int port : from == to ? List.<Integer>of() : ports) {
                    TcpProxy proxy = TcpProxy.mirroring(loop, at(resolve(from, to), port), at(resolve(to, to), port));
                    proxy.delay(Duration.ofMillis(roundTripMillis).dividedBy(2));
                }
            }
        }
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
