package io.quorate.acceptance.secure;

import static io.quorate.acceptance.harness.Flavor.APACHE;
import static io.quorate.acceptance.harness.Flavor.QUORATE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Authenticates clients and servers with a real KDC.
final class KerberosTest extends OnTestbed {
    private Kdc kdc;
    private Path jaas;

    @BeforeEach
    void startKdc() throws IOException {
        kdc = testbed.closing(Kdc.start(testbed.directory().resolve("kdc")));
        String peers = kdc.section("QuorumServer", "zkquorum/127.0.0.1");
        jaas = Files.write(
                testbed.directory().resolve("jaas.conf"),
                List.of(
                        peers,
                        peers.replace("QuorumServer", "QuorumLearner"),
                        kdc.section("Server", "zookeeper/localhost"),
                        kdc.section("Alice", "alice"),
                        kdc.section("Worker", "worker/localhost")));
    }

    private Ensemble start(List<Flavor> flavors, Map<String, String> more) {
        var settings = new HashMap<>(more);
        settings.putAll(Jaas.PROVIDER);
        settings.put("kerberos.removeRealmFromPrincipal", "true");
        settings.put("quorum.auth.kerberos.servicePrincipal", "zkquorum/_HOST");
        settings.put("audit.enable", "true");
        Ensemble ensemble = testbed.ensemble(flavors, settings);
        for (Member member : ensemble.members()) {
            member.setEnvironment("JDK_JAVA_OPTIONS", "-Djava.security.auth.login.config=" + jaas + " " + kdc.option());
        }
        return ensemble.start();
    }

    private String whoAmI(Flavor shell, String section, Member server) {
        return new SaslShell(shell, jaas, section, kdc.option())
                .whoAmI("localhost:" + server.clientPort())
                .succeeded();
    }

    @Test
    void ticketsAuthenticateServersAndClients() throws IOException {
        Ensemble ensemble = start(List.of(QUORATE, APACHE, QUORATE), QuorumSasl.REQUIRED);
        assertThat(whoAmI(APACHE, "Worker", ensemble.member(1))).contains("sasl: worker/localhost");
        assertThat(whoAmI(QUORATE, "Alice", ensemble.member(2))).contains("sasl: alice");
        assertThat(audit(ensemble.member(1)))
                .contains("user=zookeeper/localhost@QUORATE.TEST\toperation=login\tresult=success");
    }

    @Test
    @Tag("long")
    void aFailedLoginNamesThePrincipalAndTheReplyOfTheKdc() {
        Member server = start(List.of(QUORATE), Map.of()).member(1);
        String options = kdc.option() + " -Dzookeeper.sasl.client.username=unknown";

        String said = testbed.script("quorate", "shell", "--server", "localhost:" + server.clientPort(), "ls", "/")
                .with(
                        "CLIENT_JVMFLAGS",
                        options + " -Dzookeeper.sasl.clientconfig=Alice -Djava.security.auth.login.config=" + jaas)
                .run()
                .err();

        assertThat(said).contains("no Kerberos ticket for unknown/localhost", "not found in Kerberos database");
    }

    @Test
    @Tag("long")
    void bothServersWriteTheSameAuditLog() throws IOException {
        var audits = new ArrayList<List<String>>();
        for (Flavor flavor : List.of(QUORATE, APACHE)) {
            Member server = start(List.of(flavor), Map.of()).member(1);
            assertThat(whoAmI(flavor, "Alice", server)).contains("sasl: alice");
            audits.add(audit(server));
        }
        assertThat(audits.getFirst()).isNotEmpty().isEqualTo(audits.getLast());
    }

    /// Stops the server.
    private static List<String> audit(Member server) throws IOException {
        server.stop();
        Path log = server.flavor() == APACHE ? server.log() : server.directory().resolve("logs/zookeeper_audit.log");
        return Files.readAllLines(log).stream()
                .filter(line -> line.contains("operation="))
                .map(line -> line.substring(line.indexOf("user=")))
                .toList();
    }
}
