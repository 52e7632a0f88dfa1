package io.quorate.acceptance.secure;

import static io.quorate.acceptance.harness.Flavor.APACHE;
import static io.quorate.acceptance.harness.Flavor.QUORATE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.harness.Testbed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Authenticates clients and servers with a real KDC.
final class KerberosTest {
    @RegisterExtension
    final Testbed testbed = new Testbed();

    private Ensemble ensemble(List<Flavor> flavors, Kdc kdc, Path jaas, Map<String, String> settings) {
        Ensemble ensemble = testbed.ensemble(flavors, settings);
        for (Member member : ensemble.members()) {
            member.setEnvironment("JDK_JAVA_OPTIONS", "-Djava.security.auth.login.config=" + jaas + " " + kdc.option());
        }
        return ensemble;
    }

    @Test
    void aTicketAuthenticatesAClient() throws IOException {
        Kdc kdc = testbed.closing(Kdc.start(testbed.directory().resolve("kdc")));
        Path jaas = Files.writeString(
                testbed.directory().resolve("jaas.conf"),
                kdc.section("Server", "zookeeper/localhost")
                        + kdc.section("Alice", "alice")
                        + kdc.section("Worker", "worker/localhost"));
        Map<Flavor, List<String>> audits = new EnumMap<>(Flavor.class);
        for (Flavor server : List.of(QUORATE, APACHE)) {
            Ensemble ensemble = ensemble(
                    List.of(server),
                    kdc,
                    jaas,
                    Map.of(
                            "authProvider.1", "org.apache.zookeeper.server.auth.SASLAuthenticationProvider",
                            "kerberos.removeRealmFromPrincipal", "true",
                            "audit.enable", "true"));
            Member member = ensemble.start().member(1);
            int port = member.clientPort();
            for (Flavor shell : List.of(QUORATE, APACHE)) {
                assertThat(SaslShell.of(shell, jaas, "Alice")
                                .with(kdc.option())
                                .run("localhost:" + port, "whoami")
                                .succeeded())
                        .describedAs("%s at %s", shell, server)
                        .contains("sasl: alice");
            }
            assertThat(SaslShell.of(QUORATE, jaas, "Worker")
                            .with(kdc.option())
                            .run("localhost:" + port, "whoami")
                            .succeeded())
                    .contains("sasl: worker/localhost");
            member.stop();
            audits.put(
                    server,
                    audit(server == APACHE ? member.log() : member.directory().resolve("logs/zookeeper_audit.log")));
            ensemble.close();
        }
        assertThat(audits.get(QUORATE))
                .contains("user=zookeeper/localhost@QUORATE.TEST\toperation=login\tresult=success")
                .isEqualTo(audits.get(APACHE));
    }

    private static List<String> audit(Path log) throws IOException {
        return Files.readString(log)
                .lines()
                .filter(line -> line.contains("operation="))
                .map(line -> line.substring(line.indexOf("user=")))
                .toList();
    }

    @Test
    void serversKnowOneAnotherByTheirTickets() throws Exception {
        Kdc kdc = testbed.closing(Kdc.start(testbed.directory().resolve("kdc")));
        String servers = kdc.section("QuorumServer", "zkquorum/127.0.0.1");
        Path jaas = Files.writeString(
                testbed.directory().resolve("jaas.conf"), servers + servers.replace("QuorumServer", "QuorumLearner"));
        Ensemble ensemble = ensemble(
                List.of(QUORATE, APACHE, QUORATE),
                kdc,
                jaas,
                Map.of(
                        "quorum.auth.enableSasl", "true",
                        "quorum.auth.learnerRequireSasl", "true",
                        "quorum.auth.serverRequireSasl", "true",
                        "quorum.auth.kerberos.servicePrincipal", "zkquorum/_HOST"));
        StockClient.createThrough(ensemble.start().member(1), "/written");
    }
}
