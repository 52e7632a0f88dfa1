package io.quorate.launch;

import io.quorate.client.ServerAddress;
import io.quorate.command.CommandException;
import io.quorate.command.Sentences;
import io.quorate.model.HostPort;
import io.quorate.probe.Probe;
import io.quorate.probe.RunningServer;
import java.io.IOException;
import java.net.ServerSocket;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Checks before the start that all ports of an ensemble are free.
final class PortCheck {
    private static final int TIMEOUT_MILLIS = 300;

    /// Ensembles have up to nine servers on consecutive ports.
    private static final int STEP = 10;

    private static final int PROPOSALS = 200;

    private PortCheck() {}

    static void check(LocalEnsemble ensemble) {
        List<Integer> taken = ensemble.servers().stream()
                .flatMap(server -> Stream.of(server.clientPort(), server.quorumPort(), server.electionPort()))
                .filter(port -> port != 0 && !isFree(port))
                .toList();
        if (taken.isEmpty()) {
            return;
        }
        int first = taken.getFirst();
        if (taken.stream().allMatch(PortCheck::isPrivileged)) {
            throw new CommandException("This user may not open port " + first
                    + ", so nothing was started: choose ports from 1024 on with --port.");
        }
        boolean client =
                ensemble.servers().stream().map(LocalServer::clientPort).anyMatch(taken::contains);
        String who = client && answersSrvr(first) ? " by a server that answers as ZooKeeper does" : "";
        String ports = taken.size() == 1 ? "Port " + first + " is" : "Ports " + Sentences.enumerate(taken) + " are";
        OptionalInt free = propose(ensemble);
        throw new CommandException(ports + " in use on " + LocalServer.HOST + who
                + ", so nothing was started: stop what listens there, or choose other ports with --port"
                + (free.isPresent() ? ", for example --port " + free.getAsInt() : "") + ".");
    }

    /// A port for `--port` that would be accepted now, with all ports that follow from it.
    static OptionalInt propose(LocalEnsemble ensemble) {
        int first = ensemble.servers().getFirst().clientPort();
        return IntStream.rangeClosed(1, PROPOSALS)
                .map(i -> first + i * STEP)
                .map(port -> port <= LocalEnsemble.HIGHEST_PORT
                        ? port
                        : port - LocalEnsemble.HIGHEST_PORT + LocalEnsemble.DEFAULT_PORT)
                .filter(port -> ensemble.movedTo(port).servers().stream().allMatch(PortCheck::isFree))
                .findFirst();
    }

    private static boolean isFree(LocalServer server) {
        return IntStream.of(server.clientPort(), server.quorumPort(), server.electionPort(), server.adminPort())
                .allMatch(port -> port == 0 || isFree(port));
    }

    /// Returns the ensemble with free admin ports in place of those in use, so the user need not stop another
    /// program.
    static LocalEnsemble withFreeAdminPorts(LocalEnsemble ensemble) {
        return new LocalEnsemble(
                ensemble.directory(),
                ensemble.servers().stream()
                        .map(server -> server.withAdminPort(IntStream.rangeClosed(0, PROPOSALS)
                                .map(i -> server.adminPort() + i * STEP)
                                .filter(port -> port == 0 || (port <= HostPort.MAX_PORT && isFree(port)))
                                .findFirst()
                                .orElse(server.adminPort())))
                        .toList());
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket()) {
            // As servers do; otherwise a port would seem in use for a minute after its last connection.
            socket.setReuseAddress(true);
            socket.bind(LocalServer.at(port));
        } catch (IOException e) {
            return false;
        }
        // macOS allows this even if another process listens on all addresses, so try to connect as well.
        return Probe.whyClosed(LocalServer.HOST, port, TIMEOUT_MILLIS).isPresent();
    }

    /// Whether the system says that this user may not listen there, in place of "in use".
    private static boolean isPrivileged(int port) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.bind(LocalServer.at(port));
            return false;
        } catch (IOException e) {
            return port < 1024 && String.valueOf(e.getMessage()).contains("denied");
        }
    }

    private static boolean answersSrvr(int port) {
        RunningServer server =
                RunningServer.askBriefly(new ServerAddress(LocalServer.HOST, port), Probe.PLAIN, TIMEOUT_MILLIS);
        return server.answersAtAll() && ServerStatus.of(server).state() != ServerStatus.State.UNKNOWN;
    }
}
