package io.quorate.launch;

import io.quorate.command.CommandException;
import io.quorate.model.HostPort;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// An ensemble whose servers keep their files below one directory and listen on the loopback address only.
record LocalEnsemble(Path directory, List<LocalServer> servers) {
    static final int MAX_SERVERS = 9;
    static final int DEFAULT_SERVERS = 3;
    static final int DEFAULT_PORT = 2181;

    /// Added to the client port: 2181 gives 2881 and 3881, as in many tutorials.
    private static final int QUORUM_PORTS = 700;

    private static final int ELECTION_PORTS = 1700;

    /// Client port 2181 gives 8081. If the result would be too large, the same offset is subtracted instead.
    private static final int ADMIN_PORTS = 5900;

    static final int HIGHEST_PORT = HostPort.MAX_PORT - ELECTION_PORTS - MAX_SERVERS;

    LocalEnsemble {
        servers = List.copyOf(servers);
    }

    /// Servers 1 to `count` on consecutive ports from `port` on.
    static LocalEnsemble plan(Path directory, int count, int port) {
        if (count < 1 || count > MAX_SERVERS) {
            throw new CommandException(
                    "--servers is " + count + "; it can be 1 to " + MAX_SERVERS + ", each being a process of its own.");
        }
        if (port < 1 || port > HIGHEST_PORT) {
            throw new CommandException("--port is " + port + "; it can be 1 to " + HIGHEST_PORT + ", as ports up to "
                    + ELECTION_PORTS + " above it are used too.");
        }
        return on(directory, count, port);
    }

    private static LocalEnsemble on(Path directory, int count, int port) {
        var servers = new ArrayList<LocalServer>();
        for (int id = 1; id <= count; id++) {
            int clientPort = port + id - 1;
            boolean alone = count == 1;
            servers.add(new LocalServer(
                    id,
                    directory.resolve("server-" + id),
                    clientPort,
                    alone ? 0 : clientPort + QUORUM_PORTS,
                    alone ? 0 : clientPort + ELECTION_PORTS,
                    clientPort <= HostPort.MAX_PORT - ADMIN_PORTS
                            ? clientPort + ADMIN_PORTS
                            : clientPort - ADMIN_PORTS));
        }
        return new LocalEnsemble(directory, servers);
    }

    /// The same servers on other ports.
    LocalEnsemble movedTo(int port) {
        return on(directory, servers.size(), port);
    }

    /// Lists all servers for a client.
    String connectString() {
        return servers.stream().map(LocalServer::address).collect(Collectors.joining(","));
    }

    /// The `server.N` lines for every zoo.cfg; none for a single server. With a client port in them, Curator 5.5
    /// and older would lose their chroot.
    List<String> memberLines() {
        if (servers.size() == 1) {
            return List.of();
        }
        return servers.stream()
                .map(server -> "server." + server.id() + "=" + LocalServer.HOST + ":" + server.quorumPort() + ":"
                        + server.electionPort())
                .toList();
    }
}
