package io.quorate.acceptance.secure;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Archive;
import io.quorate.acceptance.harness.Http;
import io.quorate.harness.Command;
import io.quorate.harness.Eventually;
import io.quorate.harness.Ports;
import io.quorate.harness.ServerFiles;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;

/// Two servers with a {@link Protection}, and the client configuration that an operator writes for them. Unlike the
/// members of the harness, they need no port without TLS.
final class SecuredEnsemble implements AutoCloseable {
    static final String TOKEN = "token-of-this-test";
    static final String SUPER_USER = "super:tree";
    static final String SASL_USER = "alice:wonder";

    private static final String MODULE = "org.apache.zookeeper.server.auth.DigestLoginModule required ";

    record Server(int id, int clientPort, int adminPort, int quorumPort, int electionPort) {
        String address() {
            return "127.0.0.1:" + clientPort;
        }
    }

    private final Path directory;
    private final Protection protection;
    private final Authority authority = new Authority("authority");
    private final List<Server> servers = List.of(reserve(1), reserve(2));
    private final List<Process> processes = new ArrayList<>();

    SecuredEnsemble(Path directory, Protection protection) throws Exception {
        this.directory = Files.createDirectories(directory);
        this.protection = protection;
    }

    private static Server reserve(int id) {
        return new Server(id, Ports.reserve(), Ports.reserve(), Ports.reserve(), Ports.reserve());
    }

    /// Blocks until both serve.
    SecuredEnsemble start() throws Exception {
        Path _ = authority.publish(file("authority.pem"));
        Path _ = Authority.write(authority.issue("CN=server"), file("server.pem"));
        Path _ = Authority.write(authority.issue("CN=operator"), file("operator.p12"));
        Files.writeString(file("token"), TOKEN);
        writeLogins();
        Files.write(clientConfiguration(), clientLines());
        for (Server server : servers) {
            ServerFiles files = files(server);
            files.write(files.directory().resolve("data"), serverLines(server));
            Files.writeString(files.directory().resolve("data/admin.token"), TOKEN);
            processes.add(
                    script("zkServer.sh", "start-foreground", config(server).toString())
                            .with("JVMFLAGS", "-Djava.security.auth.login.config=" + file("server.jaas"))
                            .with("ZK_SERVER_HEAP", "192")
                            .startWithLog(files.log()));
        }
        for (Server server : servers) {
            Eventually.holds(
                    "server " + server.id() + " in " + directory + " is ready",
                    () -> Http.get(server.adminPort(), "/ready").statusCode() == 200);
        }
        awaitInSync();
        return this;
    }

    /// Blocks until each server knows that both are in sync.
    void awaitInSync() {
        for (Server server : servers) {
            HttpRequest.Builder request =
                    Http.request(server.adminPort(), "/can-stop").header("Authorization", "Bearer " + TOKEN);
            Eventually.passes(
                    "server " + server.id() + " in " + directory + " is in sync",
                    () -> assertThat(Http.send(request).body()).containsIgnoringWhitespaces("\"in_sync\":[1,2]"));
        }
    }

    private void writeLogins() throws IOException {
        String learner = "QuorumLearner { " + MODULE + "username=\"peer\" password=\"among peers\"; };\n";
        String peers = "QuorumServer { " + MODULE + "user_peer=\"among peers\"; };\n" + learner;
        boolean sasl = protection == Protection.SASL_REQUIRED;
        Files.writeString(file("server.jaas"), sasl ? "Server { " + MODULE + "user_alice=\"wonder\"; };\n" : peers);
        Files.writeString(
                file("client.jaas"),
                sasl
                        ? "Client { " + MODULE + "username=\"alice\" password=\"wonder\"; };\n"
                        : learner + "QuorumServer { " + MODULE + "; };\n");
    }

    private List<String> serverLines(Server self) throws Exception {
        List<String> lines = new ArrayList<>(List.of(
                "tickTime=2000",
                "initLimit=10",
                "syncLimit=5",
                // Two voters have none to spare, so with the default a short stall of either ends the epoch.
                "leaderTimeoutMillis=8000",
                "maxSessionTimeout=60000",
                "4lw.commands.whitelist=*",
                "admin.serverPort=" + self.adminPort(),
                "console.changes=true",
                "hardened=" + protection.isHardened(),
                "sessionRequireClientSASLAuth=" + (protection == Protection.SASL_REQUIRED),
                "DigestAuthenticationProvider.superDigest=" + DigestAuthenticationProvider.generateDigest(SUPER_USER)));
        for (Server server : servers) {
            String line = ServerFiles.serverLine(server.id(), "127.0.0.1", server.quorumPort(), server.electionPort());
            lines.add(line + (protection.hasTls() ? ";;" : ";") + server.address());
        }
        if (protection.hasTls()) {
            lines.add("ssl.keyStore.location=" + file("server.pem"));
            lines.add("ssl.trustStore.location=" + file("authority.pem"));
            lines.add("ssl.clientAuth=" + (protection.needsCertificate() ? "need" : "none"));
        }
        if (protection.hasToken()) {
            lines.add("admin.tokenPath=" + file("token"));
        }
        lines.addAll(quorumLines());
        return lines;
    }

    private List<String> quorumLines() {
        return protection != Protection.EVERYTHING
                ? List.of()
                : List.of(
                        "sslQuorum=true",
                        "ssl.quorum.keyStore.location=" + file("server.pem"),
                        "ssl.quorum.trustStore.location=" + file("authority.pem"),
                        "quorum.auth.enableSasl=true",
                        "quorum.auth.learnerRequireSasl=true",
                        "quorum.auth.serverRequireSasl=true");
    }

    private List<String> clientLines() {
        List<String> lines = new ArrayList<>(quorumLines());
        if (protection.hasTls()) {
            lines.add("zookeeper.client.secure=true");
            lines.add("zookeeper.ssl.trustStore.location=" + file("authority.pem"));
        }
        if (protection.needsCertificate()) {
            lines.add("zookeeper.ssl.keyStore.location=" + file("operator.p12"));
            lines.add("zookeeper.ssl.keyStore.password=" + Authority.PASSWORD);
        }
        if (protection == Protection.SASL_REQUIRED || protection == Protection.EVERYTHING) {
            lines.add("java.security.auth.login.config=" + file("client.jaas"));
        }
        if (protection.isHardened()) {
            lines.add("quorate.auth=" + SUPER_USER);
        }
        return lines;
    }

    Protection protection() {
        return protection;
    }

    Authority authority() {
        return authority;
    }

    Server first() {
        return servers.getFirst();
    }

    List<Server> servers() {
        return servers;
    }

    String connectString() {
        return servers.stream().map(Server::address).collect(Collectors.joining(","));
    }

    Path file(String name) {
        return directory.resolve(name);
    }

    Path config(Server server) {
        return files(server).config();
    }

    private ServerFiles files(Server server) {
        return new ServerFiles(server.id(), file("server-" + server.id()));
    }

    Path clientConfiguration() {
        return file("client.properties");
    }

    /// A script of `bin`, without certificates or credentials.
    Command script(String name, String... arguments) {
        return Archive.script(name, List.of(arguments))
                .with("ZOO_LOG_DIR", file("logs").toString())
                .with("JMXDISABLE", "true")
                .in(directory);
    }

    @Override
    public void close() {
        processes.forEach(Process::destroyForcibly);
        processes.forEach(process -> process.onExit().join());
    }
}
