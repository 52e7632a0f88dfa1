package io.quorate.runtime;

import io.quorate.Loopback;
import io.quorate.harness.Eventually;
import io.quorate.harness.Ports;
import io.quorate.protocol.peer.ServerState;
import io.quorate.runtime.configuration.InvalidConfigException;
import io.quorate.transport.RawClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.zookeeper.proto.ConnectRequest;

/// Three servers in the test's JVM. All limits are long, so that a busy machine causes no election and ends no hold.
public final class InProcessEnsemble implements AutoCloseable {
    private static final int SESSION_MILLIS = 600_000;
    private static final String SETTINGS = """
            tickTime=10000
            initLimit=10
            syncLimit=10
            leaderTimeoutMillis=30000
            maxClientHoldMillis=600000
            maxSessionTimeout=600000
            forceSync=no
            """;

    private final InProcessServers servers = new InProcessServers();
    private final List<Member> members = new ArrayList<>();
    private final StringBuilder settings = new StringBuilder(SETTINGS);

    /// Returns when all servers serve, and know that all are in sync.
    public InProcessEnsemble(Path parent) throws IOException, InvalidConfigException {
        for (int id = 1; id <= 3; id++) {
            settings.append("server.%d=127.0.0.1:%d:%d\n".formatted(id, Ports.reserve(), Ports.reserve()));
        }
        for (int id = 1; id <= 3; id++) {
            Path home = Files.createTempDirectory(parent, "server" + id);
            Files.writeString(home.resolve("myid"), Integer.toString(id));
            members.add(new Member(id, home));
        }
        Eventually.holds(
                "all servers are in sync",
                () -> members.stream()
                        .map(member -> member.server.status())
                        .allMatch(status -> status.serving() && status.inSync().size() == 3));
    }

    public Member leader() {
        return members.stream().filter(Member::leads).findFirst().orElseThrow();
    }

    public List<Member> followers() {
        return members.stream().filter(member -> !member.leads()).toList();
    }

    @Override
    public void close() {
        servers.close();
    }

    /// One server, which keeps its directory and its HTTP port across restarts.
    public final class Member {
        private final int id;
        private final Path home;
        private final int webPort = Ports.reserve();
        private Server server;

        private Member(int id, Path home) throws IOException, InvalidConfigException {
            this.id = id;
            this.home = home;
            server = launch();
        }

        private Server launch() throws IOException, InvalidConfigException {
            return servers.start(home, settings + "admin.serverPort=" + webPort + "\n");
        }

        public void restart() throws IOException, InvalidConfigException {
            server.close();
            server = launch();
        }

        /// Returns when the ports are open.
        public void restartEmpty() throws IOException, InvalidConfigException {
            server.close();
            Files.move(
                    home.resolve("version-2"),
                    Files.createTempDirectory(home, "lost").resolve("files"));
            server = launch();
        }

        public int id() {
            return id;
        }

        public Server server() {
            return server;
        }

        private boolean leads() {
            return server.status().state() == ServerState.LEADING;
        }

        /// Returns a client with a new session.
        public RawClient connect() throws IOException {
            RawClient client = new RawClient(server.clientPort());
            client.send(RawClient.framed(new ConnectRequest(0, 0, SESSION_MILLIS, 0, new byte[16], false)));
            client.readFrame();
            return client;
        }

        public String token() throws IOException {
            return Files.readString(home.resolve("admin.token")).strip();
        }

        /// Returns the whole HTTP response.
        ///
        /// @param request the method and the path
        public String http(String request, String... headers) throws IOException {
            List<String> lines = new ArrayList<>(List.of(request + " HTTP/1.1", "Connection: close"));
            lines.addAll(List.of(headers));
            return Loopback.exchange(webPort, String.join("\r\n", lines) + "\r\n\r\n");
        }

        public long metric(String name) throws IOException {
            String monitor = http("GET /commands/monitor");
            Matcher value = Pattern.compile("\"" + name + "\" : (\\d+)").matcher(monitor);
            if (!value.find()) {
                throw new AssertionError("no metric " + name + " in " + monitor);
            }
            return Long.parseLong(value.group(1));
        }
    }
}
