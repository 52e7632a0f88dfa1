package io.quorate.acceptance.released;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Testbed;
import io.quorate.harness.Eventually;
import io.quorate.harness.Ports;
import io.quorate.harness.Srvr;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A server of this build, on the files of an earlier release.
///
/// @param directory contains `zoo.cfg`
record ReleasedServer(Path directory, int clientPort, int adminPort, Process process) implements AutoCloseable {
    /// The ports of `record-release`: 3180N is the admin port of server N, 3181N its client port; the others are
    /// for peers.
    private static final Pattern PORT = Pattern.compile("\\b318[0-3][0-9]\\b");

    private static final Pattern ADMIN_PORT = Pattern.compile("(?m)^admin\\.serverPort=3180([0-9])$");
    private static final Pattern DYNAMIC_FILE = Pattern.compile("(?m)^(dynamicConfigFile=).*/");

    /// Blocks until it serves.
    static ReleasedServer standalone(Testbed testbed, Path directory) throws IOException {
        ReleasedServer server = testbed.closing(start(directory, new HashMap<>()));
        assertThat(server.awaitMode()).isEqualTo("standalone");
        return server;
    }

    /// Starts a server in each directory, with free ports.
    static List<ReleasedServer> start(List<Path> directories) throws IOException {
        Map<String, Integer> ports = new HashMap<>();
        List<ReleasedServer> servers = new ArrayList<>();
        for (Path directory : directories) {
            servers.add(start(directory, ports));
        }
        return servers;
    }

    private static ReleasedServer start(Path directory, Map<String, Integer> ports) throws IOException {
        String number = ADMIN_PORT
                .matcher(Files.readString(directory.resolve("zoo.cfg")))
                .results()
                .map(port -> port.group(1))
                .findFirst()
                .orElseThrow();
        adapt(directory, ports);
        Process process = Release.today("io.quorate.runtime.ServerMain", "zoo.cfg")
                .in(directory)
                .startWithLog(directory.resolve("server.log"));
        return new ReleasedServer(directory, port("3181" + number, ports), port("3180" + number, ports), process);
    }

    /// Replaces the recorded ports and directory in the configuration files.
    private static void adapt(Path directory, Map<String, Integer> ports) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String text = PORT.matcher(Files.readString(file))
                        .replaceAll(recorded -> Integer.toString(port(recorded.group(), ports)));
                Files.writeString(file, DYNAMIC_FILE.matcher(text).replaceAll("$1" + directory + "/"));
            }
        }
    }

    private static int port(String recorded, Map<String, Integer> ports) {
        return ports.computeIfAbsent(recorded, _ -> Ports.reserve());
    }

    String address() {
        return "127.0.0.1:" + clientPort;
    }

    String token() throws IOException {
        return Files.readString(directory.resolve("data/admin.token")).strip();
    }

    /// Blocks until it serves clients; returns its role.
    String awaitMode() {
        return Eventually.yields(directory + " serves", () -> {
            if (!process.isAlive()) {
                return Optional.of("ended: " + Files.readString(directory.resolve("server.log")));
            }
            return Srvr.ask(clientPort).map(srvr -> srvr.mode().name().toLowerCase(Locale.ROOT));
        });
    }

    @Override
    public void close() {
        process.destroy();
        Process _ = process.onExit().join();
    }
}
