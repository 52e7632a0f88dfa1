package io.quorate.init;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.abort;

import io.quorate.backup.BackupCommand;
import io.quorate.client.Client;
import io.quorate.client.ClientSettings;
import io.quorate.client.ConnectString;
import io.quorate.client.CreateMode;
import io.quorate.client.RequestException;
import io.quorate.client.ServerAddress;
import io.quorate.command.ClientConfiguration;
import io.quorate.command.CommandRun;
import io.quorate.doctor.DoctorCommand;
import io.quorate.launch.StatusCommand;
import io.quorate.model.Acl;
import io.quorate.model.Identity;
import io.quorate.probe.Probe;
import io.quorate.runtime.Server;
import io.quorate.runtime.configuration.ConfigReader;
import io.quorate.shell.Outcome;
import io.quorate.top.TopCommand;
import io.quorate.transport.tls.KeyFile;
import io.quorate.transport.tls.KeyMaterial;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// What `--secure` writes, with a server in this JVM. There is only one, as each certificate costs a process; the
/// acceptance test of the manual's page has three.
@Timeout(300)
final class SecureEnsembleTest {
    /// The ports stay below those that other tests reserve.
    private final int portOffset = ThreadLocalRandom.current().nextInt(1000, 3900);

    /// Other runs of this test have another address.
    private final String host = "127." + ThreadLocalRandom.current().nextInt(1, 255) + ".0.1";

    private final List<Server> servers = new ArrayList<>();
    private final List<Integer> halts = new CopyOnWriteArrayList<>();

    @TempDir
    Path temporary = Path.of("");

    @AfterEach
    void stop() {
        servers.forEach(Server::close);
    }

    private Path file(String name) {
        return temporary.resolve("my ensemble").resolve(name);
    }

    private CommandRun init(int yearsAgo, Object... arguments) {
        Instant then = Instant.now().minus(Duration.ofDays(365L * yearsAgo));
        return CommandRun.of(
                new InitCommand(InstantSource.fixed(then)),
                Stream.concat(Stream.of("--dir", file("")), Stream.of(arguments))
                        .toArray());
    }

    private Path conf(String name) {
        return file("hosts/" + host + "/conf/" + name);
    }

    private String address() {
        return host + ":" + (2281 + portOffset);
    }

    private void assumeFreePorts() throws IOException {
        for (int port : List.of(2281, 2888, 3888, 7000, 8080)) {
            try (var _ = new ServerSocket(port + portOffset, 1, InetAddress.getByName(host))) {
                // Only Linux has more than one loopback address by default.
            } catch (IOException e) {
                abort("Cannot listen at " + host + ":" + (port + portOffset) + ": " + e);
            }
        }
    }

    private void start() throws Exception {
        Server server =
                Server.start(ConfigReader.read(List.of(conf("zoo.cfg").toString()), new Properties()), halts::add);
        servers.add(server);
        while (!server.status().serving()) {
            assertThat(halts).isEmpty();
            assertThat(Thread.currentThread().isInterrupted()).isFalse();
            LockSupport.parkNanos(5_000_000);
        }
    }

    private Client connect(String directory) throws Exception {
        var configuration = ClientConfiguration.read(file(directory + "/client.properties"), Map.of());
        ClientSettings settings =
                ClientSettings.of(ConnectString.parse(address())).withSessionTimeout(Duration.ofSeconds(40));
        Client client = Client.open(configuration.sessions().apply(settings), _ -> {});
        assertThat(client.awaitConnected(60_000).isConnected()).isTrue();
        String credentials = configuration.configuredCredentials();
        if (credentials != null) {
            Client.await(client.addAuth("digest", credentials.getBytes(StandardCharsets.UTF_8)));
        }
        return client;
    }

    private static String create(Client client, String path) throws InterruptedException {
        List<Acl> acl = List.of(new Acl(Acl.ALL, new Identity("x509", "CN=app")));
        return Client.await(client.create(path, null, acl, CreateMode.PERSISTENT, 0))
                .path();
    }

    private static void checkTrusts(Path trustStore, Path keyStore) throws Exception {
        var trust = (X509TrustManager) KeyMaterial.trustManagers(new KeyFile(trustStore, KeyFile.Form.PEM, null))[0];
        trust.checkClientTrusted(
                new X509Certificate[] {Credential.read(keyStore).certificate()}, "EC");
    }

    @Test
    void theServerServesTheOperatorAnApplicationAndABackup() throws Exception {
        assumeFreePorts();
        init(0, "--secure", "--port-offset", portOffset, host).succeeded();
        assertSecretsAreKept();
        assertThat(CommandRun.of(new DoctorCommand(), conf("zoo.cfg")).succeeded())
                .contains("The list names one voter");
        start();

        String operator = "--client-configuration=" + file("operator/client.properties");
        try (Client superUser = connect("operator");
                Client app = connect("clients/app")) {
            assertThatThrownBy(() -> create(app, "/app")).isInstanceOf(RequestException.class);
            assertThat(create(superUser, "/app")).isEqualTo("/app");
            assertThat(create(app, "/app/own")).isEqualTo("/app/own");
            assertToolsSee(app, operator);
        }
        assertThat(CommandRun.of(new BackupCommand(), temporary.resolve("backups"), "--server", address(), operator)
                        .succeeded())
                .contains("Complete up to");

        Path ofServers = Objects.requireNonNull(Objects.requireNonNull(ConfigReader.peerTls(conf("zoo.cfg")))
                        .settings()
                        .accepting()
                        .trusted())
                .path();
        checkTrusts(ofServers, conf("server.pem"));
        assertThatThrownBy(() -> checkTrusts(ofServers, file("clients/app/client.pem")))
                .isInstanceOf(CertificateException.class);
    }

    private void assertToolsSee(Client app, String operator) throws Exception {
        assertThat(CommandRun.of(new TopCommand(), "--server", address(), operator, "--count", 1)
                        .succeeded())
                .containsPattern("leader +0x\\w+ +0 +\\d")
                .contains("writes/s", "/app");
        String session = app.sessionId().toString();
        assertThat(Outcome.ofQuorate(
                                address(),
                                "--client-configuration",
                                file("operator/client.properties").toString(),
                                "who",
                                session)
                        .out())
                .contains("client   127.");

        Probe probe = ClientConfiguration.read(file("clients/app/client.properties"), Map.of())
                .probe();
        for (String word : List.of("stat", "hotp", "conn", "cons", "dump", "wchc", "wchp", "sess" + "\0".repeat(8))) {
            assertThat(probe.ask(ServerAddress.parse(address()), word, 60_000)).doesNotContain(session);
        }
    }

    private void assertSecretsAreKept() throws Exception {
        List<String> keys = new ArrayList<>();
        for (String name : List.of("authority/servers.pem", "authority/clients.pem")) {
            keys.add(Base64.getEncoder()
                    .encodeToString(Credential.read(file(name)).key().getEncoded()));
        }
        try (Stream<Path> paths = Files.walk(file(""))) {
            for (Path path : paths.toList()) {
                assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(path)))
                        .as("%s", path)
                        .isEqualTo(Files.isDirectory(path) ? "rwx------" : "rw-------");
                if (Files.isRegularFile(path) && !path.startsWith(file("authority"))) {
                    assertThat(Files.readString(path, StandardCharsets.ISO_8859_1)
                                    .replace("\n", ""))
                            .doesNotContain(keys);
                }
            }
        }
        assertThat(file(".work")).doesNotExist();
    }

    @Test
    @Tag("long")
    void anOldAuthorityIsExtendedAndItsFormerCertificateStillVerifies() throws Exception {
        assumeFreePorts();
        init(15, "--secure", "--port-offset", portOffset, host).succeeded();
        Path former = Files.copy(file("clients/app/authority.pem"), temporary.resolve("former.pem"));
        Credential expired = Credential.read(conf("server.pem"));
        assertThat(init(0, "--add-client", "late", "--days", 3650).refused()).contains("--renew first");

        assertThat(init(0, "--renew").succeeded()).contains("clients/app and authority");

        assertThat(Credential.read(file("authority/clients.pem")).end())
                .isAfter(Instant.now().plus(Duration.ofDays(19 * 365)));
        assertThat(Credential.read(conf("server.pem")).key()).isEqualTo(expired.key());
        checkTrusts(former, conf("server.pem"));
        assertSecretsAreKept();
        start();
        for (String directory : List.of("operator", "clients/app")) {
            String client = "--client-configuration=" + file(directory + "/client.properties");
            CommandRun.of(new StatusCommand(), "--server", address(), client).succeeded();
        }
    }

    @Test
    @Tag("long")
    void aRenewalThatFailsReplacesNothing() throws Exception {
        init(0, "--secure", host).succeeded();
        String before = Files.readString(conf("server.pem"));
        String keys = Files.readString(file("clients/app/client.pem"));
        assertThat(init(0, "--add-client", "app").refused()).contains("There is a client app");
        assertThat(Files.readString(file("clients/app/client.pem"))).isEqualTo(keys);

        Files.writeString(file("clients/app/client.pem"), keys.substring(0, 100));
        assertThat(init(0, "--renew").refused()).contains("client.pem", "Restore it from a copy");
        Files.writeString(file("clients/app/client.pem"), before);
        assertThat(init(0, "--renew").refused()).contains("from another authority");

        assertThat(Files.readString(conf("server.pem"))).isEqualTo(before);
    }
}
