package io.quorate.init;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import io.quorate.backup.BackupCommand;
import io.quorate.command.CommandRun;
import io.quorate.ensemble.MembersCommand;
import io.quorate.harness.Eventually;
import io.quorate.harness.Ports;
import io.quorate.recover.MemberSurvey;
import io.quorate.runtime.Server;
import io.quorate.runtime.configuration.ConfigReader;
import io.quorate.runtime.configuration.ServerConfig;
import io.quorate.runtime.peers.PeerSecurityFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// What `quorate init` writes without `--secure`, with its servers in this JVM.
@Timeout(300)
final class PlainEnsembleTest {
    private static final List<String> HOSTS = List.of("127.0.0.1", "127.0.0.2", "127.0.0.3");

    private final int offset = Ports.reserve(Stream.of(2181, 2888, 3888, 7000, 8080)
                    .map(port -> port - 8080)
                    .toList())
            - 8080;
    private final List<Server> servers = new ArrayList<>();
    private final List<Integer> halts = new CopyOnWriteArrayList<>();

    @TempDir
    Path temporary = Path.of("");

    @BeforeEach
    void init() {
        try (var _ = new ServerSocket(0, 1, InetAddress.getByName(HOSTS.getLast()))) {
            // Only Linux has more than one loopback address by default.
        } catch (IOException e) {
            abort("Cannot listen at " + HOSTS.getLast() + ": " + e);
        }
        String _ = CommandRun.of(
                        new InitCommand(),
                        Stream.concat(Stream.of("--dir", file(""), "--port-offset", offset), HOSTS.stream())
                                .toArray())
                .succeeded();
    }

    @AfterEach
    void stop() {
        servers.forEach(Server::close);
        assertThat(halts).isEmpty();
    }

    private Path file(String name) {
        return temporary.resolve("my ensemble").resolve(name);
    }

    private Path zooCfg(int id) {
        return file("hosts/" + HOSTS.get(id - 1) + "/conf/zoo.cfg");
    }

    private static ServerConfig read(Path file) throws Exception {
        return ConfigReader.read(List.of(file.toString()), new Properties());
    }

    /// A copy of a server's configuration with other lines in place of the secret's.
    private Path replaced(int id, String lines) throws IOException {
        String text = Files.readString(zooCfg(id));
        return Files.writeString(
                Files.createTempDirectory(temporary, "conf").resolve("zoo.cfg"),
                lines.isEmpty() ? text.replace("quorum.auth.", "#") : text + lines + "\n");
    }

    private void start(Path... files) throws Exception {
        for (Path file : files) {
            servers.add(Server.start(read(file), halts::add));
        }
        Eventually.holds(
                "all serve",
                () -> servers.stream().allMatch(server -> server.status().serving()));
    }

    @Test
    void theOperatorFindsTheMembersAndTakesABackupButTheElectionPortsIgnoreAStranger() throws Exception {
        start(zooCfg(1), zooCfg(2), zooCfg(3));
        String first = HOSTS.getFirst() + ":" + (2181 + offset);
        Path operator = file("operator/client.properties");

        assertThat(servers.getFirst().status().config().text()).doesNotContain(";");
        assertThat(CommandRun.of(new MembersCommand(), "-s", first).succeeded())
                .contains(HOSTS.getLast() + ":" + (2181 + offset));
        String _ = CommandRun.of(
                        new BackupCommand(), temporary.resolve("b"), "-s", first, "--client-configuration", operator)
                .succeeded();
        assertThat(unanswered(read(zooCfg(1)))).isEmpty();
        assertThat(unanswered(read(replaced(1, "")))).hasSize(2);
    }

    private static List<MemberSurvey.Unanswered> unanswered(ServerConfig config) throws Exception {
        return MemberSurvey.tryConnections(
                config.membership(), PeerSecurityFactory.of(config.peerTls(), config.peerSasl(), Set::of, _ -> {}));
    }

    @Test
    @Tag("long")
    void aBackupNeedsTheCurrentSecret() throws Exception {
        start(zooCfg(1), zooCfg(2), zooCfg(3));
        for (int id = 1; id <= 3; id++) {
            // As an editor on Windows saves it.
            Files.writeString(zooCfg(id).resolveSibling("quorum.secret"), "\uFEFFa new ${secret} of some length\r\n");
        }
        Path former = replaced(1, "quorum.auth.secretPath=" + file("operator/quorum.secret"));

        for (Path config : List.of(replaced(1, ""), former)) {
            Path backup = config.resolveSibling("backup");
            assertThat(CommandRun.of(new BackupCommand(), backup, "--config", config)
                            .refused())
                    .contains("quorum.auth");
        }
        Files.writeString(file("operator/quorum.secret"), "a new ${secret} of some length");
        String _ = CommandRun.of(new BackupCommand(), temporary.resolve("b"), "--config", former)
                .succeeded();
    }

    /// Two servers of three serve only if they accept each other. The one with the higher id dials and leads at first.
    @Test
    @Tag("long")
    void serversInNeighbouringModesFormAQuorum() throws Exception {
        // The first election needs all three.
        start(zooCfg(1), zooCfg(2), zooCfg(3));
        servers.forEach(Server::close);
        servers.clear();
        String mode = "quorum.auth.secretMode=";
        List<String> steps = List.of("", mode + "accept", mode + "send", mode + "require");
        for (int step = 1; step < steps.size(); step++) {
            for (int ahead = 1; ahead <= 2; ahead++) {
                start(replaced(ahead, steps.get(step)), replaced(3 - ahead, steps.get(step - 1)));
                servers.forEach(Server::close);
                servers.clear();
            }
        }
    }
}
