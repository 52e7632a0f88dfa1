package io.quorate.acceptance.secure;

import static io.quorate.acceptance.harness.Flavor.QUORATE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.KeeperAssertions;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.Programs;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.client.ClientSettings;
import io.quorate.client.ConnectString;
import io.quorate.client.Coordinator;
import io.quorate.client.Lease;
import io.quorate.client.Sasl;
import io.quorate.harness.Command;
import io.quorate.harness.Eventually;
import io.quorate.harness.TcpProxy;
import io.quorate.sasl.Login;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// SASL with passwords for clients.
final class SaslTest extends OnTestbed {
    private Path jaas;

    @BeforeEach
    void writeSections() throws IOException {
        jaas = Files.writeString(testbed.directory().resolve("jaas.conf"), Jaas.USERS);
        testbed.closing(Jaas.useForClients(jaas));
    }

    /// Returns the server's address.
    private String serve(Flavor flavor, String line) throws IOException {
        Ensemble alone = testbed.ensemble(1, flavor, Jaas.PROVIDER);
        alone.member(1).configure(line);
        Jaas.use(jaas, alone.member(1));
        return alone.start().connectString();
    }

    private ZooKeeper login(String section, String address) throws IOException {
        return testbed.closing(new ZooKeeper(address, 60_000, _ -> {}, Jaas.login(section, new ZKClientConfig())));
    }

    private Command.Outcome whoAmI(String section, String address) {
        return new SaslShell(QUORATE, jaas, section, "").whoAmI(address);
    }

    @ParameterizedTest
    @EnumSource(names = {"QUORATE", "APACHE"})
    void aPasswordAuthenticatesAClient(Flavor server) throws Exception {
        String address = serve(server, "superUser=root");
        ZooKeeper alice = login("Alice", address);
        alice.create(
                "/hers",
                new byte[] {1},
                Arrays.asList(new ACL(Perms.ALL, new Id("sasl", "alice"))),
                CreateMode.PERSISTENT);

        assertThat(alice.getData("/hers", false, null)).containsExactly(1);
        assertThat(login("Root", address).getData("/hers", false, null)).containsExactly(1);
        KeeperAssertions.assertFails(Code.NOAUTH, () -> login("Bob", address).getData("/hers", false, null));
        assertThat(whoAmI("Alice", address).succeeded()).contains("sasl: alice");
    }

    @Test
    @Tag("long")
    void theJaasFileMayBeNamedInTheSecurityProperties() throws Exception {
        Ensemble alone = testbed.ensemble(1, QUORATE, Jaas.PROVIDER).asProcesses();
        Path security = Files.writeString(
                testbed.directory().resolve("java.security"), "login.config.url.1=" + jaas.toUri() + "\n");
        alone.member(1).setProperty("java.security.properties", security.toString());

        assertThat(whoAmI("Alice", alone.start().connectString()).succeeded()).contains("sasl: alice");
    }

    @Test
    @Tag("long")
    void aHolderWhoseLoginsFailDoesNotKeepItsLock() throws Exception {
        String address = serve(QUORATE, "");
        var breaksLogins = new AtomicBoolean();
        TcpProxy proxy = testbed.closing(TcpProxy.to(Integer.parseInt(address.split(":", -1)[1]), () -> {
            var requests = new AtomicInteger();
            return (direction, bytes) -> {
                if (direction == TcpProxy.Direction.TO_TARGET && requests.incrementAndGet() > 1 && breaksLogins.get()) {
                    throw new IOException("only the connect request passes");
                }
                return bytes;
            };
        }));
        ClientSettings settings = ClientSettings.of(ConnectString.parse(proxy.address()))
                .withSessionTimeout(Duration.ofSeconds(4))
                .withSasl(new Sasl(Login.withPassword("alice", "wonder"), null, "zookeeper", false));
        Lease _ = testbed.closing(Coordinator.builder(settings).connect())
                .lock("/lock")
                .acquire();

        breaksLogins.set(true);

        try (Lease next =
                testbed.closing(Coordinator.connect(address)).lock("/lock").acquire(Duration.ofMinutes(1))) {
            assertThat(next.isValid()).isTrue();
        }
    }

    @Test
    void aWrongPasswordIsRejected() throws IOException {
        String address = serve(QUORATE, "");
        ZooKeeper mallory = login("Mallory", address);
        Eventually.holds("the login fails", () -> mallory.getState() == ZooKeeper.States.AUTH_FAILED);
        Command.Outcome outcome = whoAmI("Mallory", address);
        assertThat(outcome.exitCode()).describedAs(outcome.toString()).isNotZero();
        assertThat(outcome.out() + outcome.err()).containsIgnoringCase("auth");
    }

    @Test
    void kazooAndTheClientForCAuthenticate() throws IOException {
        String address = serve(QUORATE, "");
        for (Command client : otherClients(address, "guess")) {
            assertThat(client.run().exitCode()).as("%s", client).isNotZero();
        }
        for (Command client : otherClients(address, "wonder")) {
            assertThat(client.run().succeeded()).contains("sasl alice");
        }
    }

    private List<Command> otherClients(String address, String password) throws IOException {
        Path file = Files.writeString(testbed.directory().resolve("password"), password);
        return List.of(
                Programs.inPython("kazoo_sasl.py", address, "alice", password),
                Programs.inSecureC("c_secure", "60", address, "sasl", "alice", file.toString()));
    }

    /// For the time in which clients are migrated to SASL.
    @Test
    void aFailedClientContinuesAnonymouslyIfAllowed() throws IOException {
        String address = serve(QUORATE, "allowSaslFailedClients=true");
        assertThat(whoAmI("Mallory", address).succeeded()).doesNotContain("sasl");
    }

    @Test
    void anonymousClientsAreRejectedIfSaslIsRequired() throws Exception {
        String address = serve(QUORATE, "sessionRequireClientSASLAuth=true");
        assertThat(login("Alice", address).exists("/", false)).isNotNull();
        System.clearProperty("java.security.auth.login.config");
        try (StockClient stranger = StockClient.connect(address, 60_000)) {
            assertThatThrownBy(() -> stranger.zk().exists("/", false)).isInstanceOf(KeeperException.class);
        }
    }

    /// Guides for Kafka name its modules in ZooKeeper's sections, too. Its jar is not needed for that.
    @Test
    @Tag("long")
    void kafkasModulesServeInEverySection() throws Exception {
        Files.writeString(jaas, """
                Server { %1$s.plain.PlainLoginModule required username="admin" password="root" user_alice="wonder"; };
                Client { %1$s.scram.ScramLoginModule required username="alice" password="wonder"; };
                QuorumServer { %1$s.scram.ScramLoginModule required user_peer="among peers"; };
                QuorumLearner { %1$s.plain.PlainLoginModule required username="peer" password="among peers"; };
                """.formatted("org.apache.kafka.common.security"));
        Ensemble ensemble = testbed.ensemble(2, QUORATE, QuorumSasl.REQUIRED);
        ensemble.members().forEach(member -> Jaas.use(jaas, member));
        // A process, so that one case covers the JDK's own lookup of the JAAS file.
        Member server = ensemble.member(2).asProcess();
        ensemble.start();
        assertThat(whoAmI("Client", server.address()).succeeded()).contains("sasl: alice");
    }
}
