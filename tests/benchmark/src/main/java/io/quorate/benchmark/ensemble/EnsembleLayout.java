package io.quorate.benchmark.ensemble;

import io.quorate.benchmark.load.Endpoint;
import io.quorate.benchmark.load.TlsKeys;
import io.quorate.harness.Command;
import io.quorate.harness.Ports;
import io.quorate.harness.ServerFiles;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/// The ports, configuration files and network of a new ensemble.
final class EnsembleLayout {
    /// The name of a server's `dataDir`.
    static final String DATA = "data";

    private static final String HOST = "127.0.0.1";

    /// All other settings keep each server's defaults, in particular those for flushes and snapshots.
    private static final List<String> SETTINGS = List.of(
            "tickTime=2000",
            "initLimit=10",
            "syncLimit=5",
            "maxClientCnxns=0",
            "clientPortAddress=" + HOST,
            "4lw.commands.whitelist=srvr,mntr,cond");

    final List<Server> servers = new ArrayList<>();

    /// Null if the servers connect to each other directly.
    private @Nullable EmulatedWan wan;

    private final ServerUnderTest candidate;
    private final EnsembleSpec spec;
    private final ServerProcesses processes;
    private final List<String> jvmOptions;
    private final Path directory;
    private final List<Integer> ports = new ArrayList<>();

    EnsembleLayout(ServerUnderTest candidate, EnsembleSpec spec, List<String> jvmOptions, ServerProcesses processes)
            throws IOException {
        this.candidate = candidate;
        this.spec = spec;
        this.jvmOptions = jvmOptions;
        this.processes = processes;
        directory = processes.newPath(candidate.name());
        if (candidate instanceof ServerUnderTest.Etcd) {
            addEtcdMembers();
        } else {
            addServers();
        }
    }

    private void addServers() throws IOException {
        // Servers that are far apart have different addresses and the same ports.
        List<Integer> shared = spec.isFarApart() ? List.of(newPort(), newPort()) : List.of();
        wan = spec.isFarApart() ? new EmulatedWan(spec.servers(), spec.roundTripMillis(), shared) : null;
        var lines = new ArrayList<>(SETTINGS);
        for (int id = 1; id <= spec.servers() && spec.servers() > 1; id++) {
            String line = wan == null
                    ? ServerFiles.serverLine(id, HOST, newPort(), newPort())
                    : ServerFiles.serverLine(id, EmulatedWan.host(id), shared.getFirst(), shared.getLast());
            lines.add(line + (id > spec.voters() ? ":observer" : ""));
        }
        for (int id = 1; id <= spec.servers(); id++) {
            configure(files(id), lines);
        }
    }

    private ServerFiles files(int id) throws IOException {
        return new ServerFiles(id, Files.createDirectories(directory.resolve("server-" + id)));
    }

    /// Sets only names and addresses.
    private void addEtcdMembers() throws IOException {
        var peers = new ArrayList<String>();
        var cluster = new StringJoiner(",");
        for (int id = 1; id <= spec.servers(); id++) {
            peers.add(url(newPort()));
            cluster.add("server-" + id + "=" + peers.getLast());
        }
        for (int id = 1; id <= spec.servers(); id++) {
            int clientPort = newPort();
            List<String> options = List.of(
                    "--name=server-" + id,
                    "--listen-client-urls=" + url(clientPort),
                    "--advertise-client-urls=" + url(clientPort),
                    "--listen-peer-urls=" + peers.get(id - 1),
                    "--initial-advertise-peer-urls=" + peers.get(id - 1),
                    "--initial-cluster=" + cluster);
            add(files(id), clientPort, clientPort, Endpoint.plain(local(clientPort)), options);
        }
    }

    static String url(int port) {
        return "http://" + HOST + ":" + port;
    }

    private void configure(ServerFiles files, List<String> common) throws IOException {
        var lines = new ArrayList<>(common);
        int clientPort = newPort();
        lines.add("clientPort=" + clientPort);
        // Otherwise all servers of Quorate would compete for port 8080.
        int httpPort = newPort();
        lines.add("admin.serverPort=" + httpPort);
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
        files.write(files.directory().resolve(DATA), lines);
        var options = new ArrayList<>(jvmOptions);
        if (wan != null) {
            wan.writeHosts(files);
            options.add(EmulatedWan.HOSTS_OPTION);
        }
        if (spec.processors() > 0) {
            options.add("-XX:ActiveProcessorCount=" + spec.processors());
        }
        add(files, clientPort, httpPort, clients, options);
    }

    private void add(ServerFiles files, int clientPort, int httpPort, Endpoint clients, List<String> options)
            throws IOException {
        Command command = candidate.server(files, spec.heapMegabytes(), options);
        servers.add(new Server(files, clientPort, httpPort, clients, command));
    }

    static InetSocketAddress local(int port) {
        return new InetSocketAddress(InetAddress.ofLiteral(HOST), port);
    }

    private int newPort() throws IOException {
        ports.add(processes.reservePort());
        return ports.getLast();
    }

    /// Removes the files and releases the ports. The servers must have exited.
    void discard() {
        processes.discard(directory);
        if (wan != null) {
            wan.close();
        }
        ports.forEach(Ports::release);
        ports.clear();
    }
}
