package io.quorate.acceptance.secure;

import static io.quorate.acceptance.harness.Flavor.QUORATE;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.pkitesting.X509Bundle;
import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.harness.Eventually;
import io.quorate.harness.Ports;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// Two servers with TLS on all ports. A renewal replaces the store, its password and the authority.
final class RenewalTest extends OnTestbed {
    @Test
    void theFirstConnectionAfterARenewalGetsTheNewCertificateAtEachPort() throws Exception {
        Authority former = new Authority("former");
        X509Bundle first = former.issue("CN=first");
        Path store = Files.write(testbed.directory().resolve("all.p12"), Stores.binary("PKCS12", "", former, first));
        Path password = Files.writeString(testbed.directory().resolve("password"), "\n");
        Ensemble ensemble = testbed.ensemble(List.of(QUORATE, QUORATE), settings(store, password));
        Member leader = ensemble.member(2);
        List<Integer> ports = openAllPorts(leader);
        ensemble.startLedBy(2);
        assertEachShows(ports, former, first);
        for (String name : List.of("client", "quorum", "admin", "metrics")) {
            for (String kind : List.of("key", "trust")) {
                String metric = "zk_" + name + "_" + kind + "_certificate_expiry_seconds";
                Eventually.passes(
                        metric, () -> assertThat(leader.metric(metric)).isPositive());
            }
        }

        Authority next = new Authority("next");
        X509Bundle second = next.issue("CN=second");
        Files.write(store, Stores.binary("PKCS12", "sesame", next, second));
        assertEachShows(ports, former, first);
        assertThat(leader.logLines())
                .anyMatch(line -> line.contains(store + " (PKCS12) cannot be used: it needs a password."));

        Files.writeString(password, "sesame\n");
        assertEachShows(ports, next, second);

        // The restarted server knows only the new authority, so the other one must connect with the new certificate.
        leader.stop();
        leader.start();
        ensemble.awaitServing();
        StockClient.createThrough(ensemble.member(1), "/renewed");
    }

    private static Map<String, String> settings(Path store, Path password) {
        Map<String, String> settings = new HashMap<>(Map.of(
                "sslQuorum", "true",
                "sslQuorumReloadCertFiles", "true",
                "ssl.protocol", "TLS",
                "ssl.quorum.protocol", "TLS",
                "admin.enableServer", "true",
                "admin.forceHttps", "true"));
        for (String prefix : List.of("ssl.", "ssl.quorum.", "metricsProvider.ssl.")) {
            for (String kind : List.of("keyStore", "trustStore")) {
                settings.put(prefix + kind + ".location", store.toString());
                settings.put(prefix + kind + ".passwordPath", password.toString());
            }
        }
        return settings;
    }

    private static List<Integer> openAllPorts(Member member) throws Exception {
        int secure = Ports.reserve();
        int metrics = Ports.reserve();
        member.configure("""
                secureClientPort=%d
                client.portUnification=true
                metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider
                metricsProvider.httpHost=127.0.0.1
                metricsProvider.httpsPort=%d
                """.formatted(secure, metrics));
        int quorum = Integer.parseInt(member.specification("participant").split(":", -1)[1]);
        return List.of(secure, member.clientPort(), quorum, member.electionPort(), member.adminPort(), metrics);
    }

    private static void assertEachShows(List<Integer> ports, Authority authority, X509Bundle owner) throws Exception {
        var client = new TlsClient(authority.issue("CN=client"), authority);
        for (int port : ports) {
            assertThat(client.certificateAt(port))
                    .as("port %d of %s", port, ports)
                    .isEqualTo(owner.getCertificate());
        }
    }
}
