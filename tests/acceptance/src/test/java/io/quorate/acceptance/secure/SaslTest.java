package io.quorate.acceptance.secure;

import static io.quorate.acceptance.harness.Flavor.APACHE;
import static io.quorate.acceptance.harness.Flavor.QUORATE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.Agreement;
import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Programs;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.harness.Testbed;
import io.quorate.acceptance.harness.Variants;
import io.quorate.harness.Command;
import io.quorate.harness.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/// SASL with passwords, for clients and between servers, also together with ZooKeeper.
final class SaslTest {
    private static final String JAAS = """
            Server {
              org.apache.zookeeper.server.auth.DigestLoginModule required
              user_alice="wonder" user_bob="builder" user_root="tree";
            };
            Alice {
              org.apache.zookeeper.server.auth.DigestLoginModule required username="alice" password="wonder";
            };
            Bob {
              org.apache.zookeeper.server.auth.DigestLoginModule required username="bob" password="builder";
            };
            Root {
              org.apache.zookeeper.server.auth.DigestLoginModule required username="root" password="tree";
            };
            Mallory {
              org.apache.zookeeper.server.auth.DigestLoginModule required username="alice" password="guess";
            };
            """;

    @RegisterExtension
    final Testbed testbed = new Testbed();

    private Path jaas = Path.of("");

    @BeforeEach
    void writeSections() throws IOException {
        jaas = Files.writeString(testbed.directory().resolve("jaas.conf"), JAAS);
    }

    private Ensemble ensemble(List<Flavor> flavors, Map<String, String> settings) {
        Ensemble ensemble = testbed.ensemble(flavors, settings);
        ensemble.members().forEach(member -> Jaas.use(jaas, member));
        return ensemble;
    }

    private static Map<String, String> forClients(String... more) {
        var settings =
                new HashMap<>(Map.of("authProvider.1", "org.apache.zookeeper.server.auth.SASLAuthenticationProvider"));
        for (int i = 0; i < more.length; i += 2) {
            settings.put(more[i], more[i + 1]);
        }
        return settings;
    }

    static List<Arguments> serversAndShells() {
        return Variants.of(
                List.of(Arguments.of(QUORATE, APACHE), Arguments.of(APACHE, QUORATE)),
                List.of(Arguments.of(QUORATE, QUORATE), Arguments.of(APACHE, APACHE)));
    }

    @ParameterizedTest
    @MethodSource("serversAndShells")
    void aPasswordAuthenticatesAClient(Flavor server, Flavor shell) {
        String address = ensemble(List.of(server), forClients("superUser", "root"))
                .start()
                .connectString();
        SaslShell alice = SaslShell.of(shell, jaas, "Alice");
        String _ = alice.run(address, "create", "/hers", "secret", "sasl:alice:cdrwa")
                .succeeded();
        assertThat(alice.run(address, "get", "/hers").succeeded()).contains("secret");
        assertThat(SaslShell.of(shell, jaas, "Root")
                        .run(address, "get", "/hers")
                        .succeeded())
                .contains("secret");
        assertThat(SaslShell.of(shell, jaas, "Bob").run(address, "get", "/hers").err())
                .contains("Insufficient permission");
    }

    @Test
    void aWrongPasswordIsRejected() {
        String address = ensemble(List.of(QUORATE), forClients()).start().connectString();
        for (Flavor shell : List.of(QUORATE, APACHE)) {
            Command.Outcome outcome = SaslShell.of(shell, jaas, "Mallory").run(address, "get", "/");
            assertThat(outcome.exitCode()).describedAs(outcome.toString()).isNotZero();
            assertThat(outcome.out() + outcome.err()).containsIgnoringCase("auth");
        }
    }

    @Test
    void kazooAuthenticates() {
        String address = ensemble(List.of(QUORATE), forClients()).start().connectString();

        assertThat(Programs.inPython("kazoo_sasl.py", address, "alice", "wonder")
                        .run()
                        .succeeded())
                .contains("sasl alice");
        assertThat(Programs.inPython("kazoo_sasl.py", address, "alice", "guess")
                        .run()
                        .exitCode())
                .isNotZero();
    }

    @Test
    void theClientForCAsWell() throws IOException {
        String address = ensemble(List.of(QUORATE), forClients()).start().connectString();

        assertThat(inC(address, "wonder").succeeded()).contains("sasl alice");
        assertThat(inC(address, "guess").exitCode()).isNotZero();
    }

    private Command.Outcome inC(String address, String password) throws IOException {
        Path file = Files.writeString(testbed.directory().resolve("password"), password);
        return Programs.inSecureC("c_secure", "60", address, "sasl", "alice", file.toString())
                .run();
    }

    /// For the time in which clients are migrated to SASL.
    @Test
    void aFailedClientContinuesAnonymouslyIfAllowed() {
        String address = ensemble(List.of(QUORATE), forClients("allowSaslFailedClients", "true"))
                .start()
                .connectString();
        assertThat(SaslShell.of(QUORATE, jaas, "Mallory").run(address, "whoami").succeeded())
                .doesNotContain("sasl");
    }

    @Test
    void anonymousClientsAreRejectedIfSaslIsRequired() throws Exception {
        Ensemble ensemble = ensemble(List.of(QUORATE), forClients("sessionRequireClientSASLAuth", "true"));
        String address = ensemble.start().connectString();
        assertThat(SaslShell.of(QUORATE, jaas, "Alice").run(address, "whoami").succeeded())
                .contains("sasl: alice");
        try (StockClient stranger = StockClient.connect(ensemble.member(1))) {
            Eventually.holds("the anonymous client is rejected", () -> {
                try {
                    return stranger.zk().exists("/", false) == null;
                } catch (org.apache.zookeeper.KeeperException e) {
                    return true;
                }
            });
        }
    }

    // ---- servers

    private Ensemble peers(List<Flavor> flavors, Map<String, String> settings) throws IOException {
        return QuorumSasl.configure(testbed.ensemble(flavors, settings));
    }

    @ParameterizedTest
    @EnumSource(names = {"QUORATE", "APACHE"})
    void serversAuthenticateEachOther(Flavor leader) throws Exception {
        Flavor follower = leader.other();
        Agreement.assertWritesReachAll(
                peers(List.of(follower, leader, follower), QuorumSasl.REQUIRED).startLedBy(2));
    }

    /// Guides for Kafka name its modules in ZooKeeper's sections, too. Its jar is not needed for that.
    @Test
    void kafkasModulesServeInEverySection() throws Exception {
        Files.writeString(jaas, """
                Server { %1$s.plain.PlainLoginModule required username="admin" password="root" user_alice="wonder"; };
                Client { %1$s.scram.ScramLoginModule required username="alice" password="wonder"; };
                QuorumServer { %1$s.scram.ScramLoginModule required user_peer="among peers"; };
                QuorumLearner { %1$s.plain.PlainLoginModule required username="peer" password="among peers"; };
                """.formatted("org.apache.kafka.common.security"));
        // Processes, so that one case covers the JDK's own lookup of the JAAS file.
        String address = ensemble(List.of(QUORATE, QUORATE), QuorumSasl.REQUIRED)
                .asProcesses()
                .start()
                .connectString();

        assertThat(SaslShell.of(QUORATE, jaas, "Client").run(address, "whoami").succeeded())
                .contains("sasl: alice");
    }

    @Test
    void aServerWithAWrongPasswordCannotJoin() throws Exception {
        Ensemble ensemble = peers(List.of(QUORATE, QUORATE, QUORATE), QuorumSasl.REQUIRED);
        ensemble.member(1).configure("quorum.auth.learner.saslLoginContext=Stranger");
        ensemble.member(2).start();
        ensemble.member(3).start();
        ensemble.awaitServing();
        ensemble.member(1).start();
        // The text is the JDK's.
        Eventually.holds(
                "the leader rejects the password",
                () -> ensemble.leader().logLines().stream().anyMatch(line -> line.contains("Mismatched response")));
        assertThat(ensemble.member(1).mode()).isEmpty();
    }

    /// The rolling upgrade of ZooKeeper's guide: first all servers accept SASL, then all use it, then all require
    /// it.
    @Test
    void saslIsEnabledByRollingRestarts() throws Exception {
        Ensemble ensemble = peers(List.of(QUORATE, QUORATE, QUORATE), Map.of()).start();
        for (String next : List.of(
                "quorum.auth.enableSasl=true",
                "quorum.auth.learnerRequireSasl=true",
                "quorum.auth.serverRequireSasl=true")) {
            ensemble.restartEachWith(next);
        }
        Agreement.assertWritesReachAll(ensemble);
    }
}
