package io.quorate.benchmark.ensemble;

import io.quorate.benchmark.load.Endpoint;
import io.quorate.benchmark.load.TlsKeys;
import io.quorate.harness.Ports;
import io.quorate.harness.ServerFiles;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The ports, configuration files and network of a new ensemble.
final class EnsembleLayout {
    private static final String HOST = "127.0.0.1";

    /// All other settings keep each server's defaults, in particular those for flushes and snapshots.
    private static final List<String> SETTINGS = List.of(
            "tickTime=2000",
            "initLimit=10",
            "syncLimit=5",
            "maxClientCnxns=0",
            "clientPortAddress=" + HOST,
            "4lw.commands.whitelist=srvr,mntr");

    final List<Server> servers = new ArrayList<>();

    /// Null unless the servers are far apart.
    final @Nullable EmulatedWan network;

    private final ServerProcesses processes;
    private final Path directory;
    private final List<Integer> ports = new ArrayList<>();

    EnsembleLayout(ServerUnderTest candidate, EnsembleSpec spec, ServerProcesses processes) throws IOException {
        this.processes = processes;
        directory = processes.newPath(candidate.name());
        // Servers that are far apart have different addresses and the same ports.
        List<Integer> shared = spec.isFarApart() ? List.of(newPort(), newPort()) : List.of();
        network = spec.isFarApart() ? new EmulatedWan(spec.servers(), spec.distance(), shared) : null;
        var lines = new ArrayList<>(SETTINGS);
        for (int id = 1; id <= spec.servers() && spec.servers() > 1; id++) {
            String line = network == null
                    ? ServerFiles.serverLine(id, HOST, newPort(), newPort())
                    : ServerFiles.serverLine(id, EmulatedWan.host(id), shared.getFirst(), shared.getLast());
            lines.add(line + (id > spec.servers() - spec.observers() ? ":observer" : ""));
        }
        if (!spec.snapshots()) {
            lines.add("snapCount=1000000000");
        }
        for (int id = 1; id <= spec.servers(); id++) {
            servers.add(configure(new ServerFiles(id, directory.resolve("server-" + id)), lines, candidate));
        }
    }

    private Server configure(ServerFiles files, List<String> common, ServerUnderTest candidate) throws IOException {
        var lines = new ArrayList<>(common);
        int clientPort = newPort();
        lines.add("clientPort=" + clientPort);
        Endpoint clients = Endpoint.plain(local(clientPort));
        for (String setting : candidate.settings()) {
            if (setting.equals("secureClientPort")) {
                TlsKeys keys = TlsKeys.create(files.directory());
                clients = new Endpoint(local(newPort()), keys);
                lines.add(setting + "=" + clients.address().getPort());
                // ZooKeeper supports TLS only with Netty.
                lines.add("serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory");
                for (String store : List.of("ssl.keyStore", "ssl.trustStore")) {
                    lines.add(store + ".location=" + keys.file());
                    lines.add(store + ".password=" + TlsKeys.PASSWORD);
                }
            } else {
                lines.add(setting.contains("=") ? setting : setting + "=" + newPort());
            }
        }
        files.write(files.directory().resolve("data"), lines);
        if (network != null) {
            network.writeHosts(files);
        }
        return new Server(files, clientPort, clients);
    }

    private static InetSocketAddress local(int port) {
        return new InetSocketAddress(InetAddress.ofLiteral(HOST), port);
    }

    private int newPort() throws IOException {
        ports.add(processes.reservePort());
        return ports.getLast();
    }

    /// Removes the files and releases the ports. The servers must have exited.
    void discard() {
        processes.discard(directory);
        if (network != null) {
            network.close();
        }
        ports.forEach(Ports::release);
        ports.clear();
    }
}
