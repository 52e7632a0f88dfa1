package io.quorate.acceptance.secure;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.pkitesting.RevocationServer;
import io.netty.pkitesting.X509Bundle;
import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.InteractiveProcess;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.Programs;
import io.quorate.acceptance.harness.Stalls;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.harness.Worker;
import io.quorate.harness.Command;
import io.quorate.harness.Eventually;
import io.quorate.harness.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import javax.net.ssl.SSLException;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// TLS for clients, and authentication by certificate.
final class ClientTlsTest extends OnTestbed {

    private Authority authority;
    private TlsFiles files;
    private final int securePort = Ports.reserve();

    @BeforeEach
    void createAuthority() throws Exception {
        files = TlsFiles.in(testbed.directory());
        authority = files.authority();
    }

    private Member serve(Map<String, String> more) {
        Map<String, String> settings = files.settings(more);
        settings.put("secureClientPort", Integer.toString(securePort));
        return testbed.standalone(Flavor.QUORATE, settings);
    }

    private ZooKeeper connect(String name, int port) throws Exception {
        return testbed.closing(StockClient.connect("127.0.0.1:" + port, 60_000, files.client(name)))
                .zk();
    }

    @Test
    void aCertificateAuthenticatesAClient() throws Exception {
        Member _ = serve(Map.of("X509AuthenticationProvider.superUser", "CN=operator"));
        ZooKeeper alice = connect("alice", securePort);
        String _ = alice.create("/hers", "secret".getBytes(UTF_8), Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);

        assertThat(alice.getACL("/hers", null).getFirst().getId().toString()).contains("x509", "CN=alice");
        assertThatThrownBy(() -> connect("bob", securePort).getData("/hers", false, null))
                .isInstanceOf(KeeperException.NoAuthException.class);
        assertThat(connect("operator", securePort).getData("/hers", false, null))
                .asString(UTF_8)
                .isEqualTo("secret");
    }

    @Test
    void aClientWithoutAValidCertificateIsRejected() throws Exception {
        Member server = serve(Map.of());
        Authority other = new Authority("somebody else");

        assertServed(authority.issue("CN=alice"), securePort);
        assertRefused(null);
        assertRefused(other.issue("CN=alice"));
        assertRefused(authority.issueExpired("CN=alice"));

        assertThat(server.ask("mntr")).contains("zk_unsuccessful_handshake\t3\n");
    }

    /// The end of the input races with the check of the certificate, so one answer proves little.
    @Test
    void aWordIsAnsweredIfTheClientShutsDownItsOutputAfterIt() throws Exception {
        Member _ = serve(Map.of());
        var client = new TlsClient(authority.issue("CN=alice"), authority);

        for (int i = 0; i < 10; i++) {
            assertThat(client.askAndShutDown(securePort).text()).isEqualTo("imok");
        }
    }

    private void assertServed(X509Bundle own, int port) throws Exception {
        assertThat(new TlsClient(own, authority).ask(port).text()).isEqualTo("imok");
    }

    private void assertRefused(@Nullable X509Bundle own) {
        assertRefused(own, securePort);
    }

    private void assertRefused(@Nullable X509Bundle own, int port) {
        assertThatThrownBy(() -> new TlsClient(own, authority).ask(port)).isInstanceOf(IOException.class);
    }

    private X509Bundle issueRevocable(String subject, RevocationServer lists) throws Exception {
        return authority.issue(subject, builder -> builder.addCrlDistributionPoint(lists.getCrlUri(authority.root())));
    }

    @Test
    void aRevokedCertificateIsRejected() throws Exception {
        RevocationServer lists = RevocationServer.getInstance();
        lists.register(authority.root());
        X509Bundle good = issueRevocable("CN=good", lists);
        X509Bundle bad = issueRevocable("CN=bad", lists);
        lists.revoke(bad, Instant.now());
        Member _ = serve(Map.of("ssl.crl", "true"));

        assertServed(good, securePort);
        assertRefused(bad);
    }

    /// Some authorities offer OCSP, others only publish revocation lists.
    @Test
    void ocspFallsBackToRevocationLists() throws Exception {
        RevocationServer lists = RevocationServer.getInstance();
        lists.register(authority.root());
        X509Bundle listed = issueRevocable("CN=listed", lists);
        X509Bundle withdrawn = issueRevocable("CN=withdrawn", lists);
        lists.revoke(withdrawn, Instant.now());
        try (OcspResponder service = new OcspResponder(authority)) {
            X509Bundle known = authority.issue("CN=known", service::namedIn);
            X509Bundle lost = authority.issue("CN=lost", service::namedIn);
            service.revoke(lost);
            Member server = serve(Map.of(
                    "ssl.ocsp", "true",
                    "admin.enableServer", "true",
                    "admin.forceHttps", "true",
                    "admin.needClientAuth", "true",
                    "ssl.quorum.ocsp", "true"));

            for (int port : List.of(securePort, server.adminPort())) {
                String question = port == securePort ? "ruok" : "GET /live HTTP/1.0\r\n\r\n";
                for (X509Bundle good : List.of(listed, known)) {
                    assertThat(new TlsClient(good, authority)
                                    .send(question, port)
                                    .text())
                            .endsWith(port == securePort ? "imok" : "alive\n");
                }
                for (X509Bundle bad : List.of(withdrawn, lost)) {
                    assertThatThrownBy(() -> new TlsClient(bad, authority).send(question, port))
                            .as("%s at port %s", bad.getCertificate().getSubjectX500Principal(), port)
                            .isInstanceOf(IOException.class);
                }
            }
        }
    }

    @Test
    void renegotiationIsRejected() throws Exception {
        Map<String, String> settings =
                files.settings(Map.of("sslQuorum", "true", "admin.enableServer", "true", "admin.forceHttps", "true"));
        settings.put("secureClientPort", Integer.toString(securePort));
        // A member of an ensemble, so that it has an election port.
        Member server = testbed.ensemble(3, Flavor.QUORATE, settings).member(1);
        // The JDK reads its setting for renegotiation once, at the first handshake in the JVM.
        server.asProcess().start();
        TlsClient tlsClient = new TlsClient(authority.issue("CN=alice"), authority);

        for (int port : List.of(securePort, server.electionPort(), server.adminPort())) {
            Eventually.passes(
                    "a second handshake at " + port + " is refused",
                    () -> assertThatThrownBy(() -> tlsClient.renegotiate(port))
                            .isInstanceOf(SSLException.class)
                            .hasMessageContaining("handshake_failure"));
        }
    }

    /// In `zoo.cfg`, or by a reconfiguration. The ensemble has Apache's server, and each leads once.
    @ParameterizedTest
    @EnumSource(names = {"QUORATE", "APACHE"})
    void theLineOfAServerSaysWhereTlsClientsConnect(Flavor leader) throws Exception {
        Map<String, String> settings = files.settings(Map.of("reconfigEnabled", "true", "skipACL", "yes"));
        Ensemble ensemble = testbed.ensemble(List.of(leader.other(), leader), settings);
        List<Integer> first = List.of(securePort, Ports.reserve());
        for (Member member : ensemble.members()) {
            member.configure(lines(ensemble, first, "\n"));
        }
        ensemble.startLedBy(2);
        X509Bundle alice = authority.issue("CN=alice");
        for (int port : first) {
            assertThat(connect("alice", port).exists("/", false)).isNotNull();
        }

        List<Integer> next = List.of(Ports.reserve(), Ports.reserve());
        try (StockClient client = StockClient.connect(ensemble.member(1))) {
            assertThat(client.admin().reconfigure(lines(ensemble, next, ","), null, null, -1, new Stat()))
                    .asString(UTF_8)
                    .startsWith(lines(ensemble, next, "\n"))
                    .isEqualTo(new String(client.zk().getConfig(false, null), UTF_8));
        }
        for (int port : next) {
            assertThat(connect("alice", port).exists("/", false)).isNotNull();
        }
        for (int port : first) {
            Eventually.passes("nobody is served at " + port, () -> assertRefused(alice, port));
        }
    }

    private static String lines(Ensemble ensemble, List<Integer> securePorts, String separator) {
        return ensemble.members().stream()
                .map(member -> member.specification("participant") + ";127.0.0.1:" + securePorts.get(member.id() - 1))
                .collect(Collectors.joining(separator));
    }

    @Test
    void theUsualPortMayServeBothKinds() throws Exception {
        Member server = serve(Map.of("client.portUnification", "true"));

        assertServed(authority.issue("CN=alice"), server.clientPort());
        assertThat(server.ask("ruok")).isEqualTo("imok");
        try (StockClient open = StockClient.connect(server)) {
            assertThat(open.zk().exists("/", false)).isNotNull();
        }
    }

    /// As `cert-manager` does it, every few weeks.
    @Test
    void renewedCertificatesAreShownWithoutARestart() throws Exception {
        Member _ = serve(Map.of());
        ZooKeeper client = connect("alice", securePort);
        TlsClient tlsClient = new TlsClient(authority.issue("CN=caller"), authority);
        var before = tlsClient.ask(securePort).certificate();
        // A lost connection would fail a write.
        Worker writer =
                testbed.closing(new Worker("writer", new Stalls(), () -> client.setData("/", new byte[100], -1)));
        writer.awaitProgress(1);

        Authority.write(authority.issue("CN=server"), files.keyStore());

        Eventually.holds(
                "the server presents the new certificate",
                () -> !tlsClient.ask(securePort).certificate().equals(before));
        assertRefused(authority.issueExpired("CN=dave"));
        writer.awaitProgress(2);
        writer.pause();
        assertThat(client.exists("/", false).getVersion()).isEqualTo(writer.done());
    }

    @Test
    void operatorsMayHaveToAskOverTls() throws Exception {
        Member server = testbed.standalone(
                Flavor.QUORATE,
                Map.of(
                        "admin.enableServer",
                        "true",
                        "admin.forceHttps",
                        "true",
                        "ssl.quorum.keyStore.location",
                        files.keyStore().toString()));

        Eventually.passes(
                "the admin server responds",
                () -> assertThat(new TlsClient(null, authority)
                                .send("GET /live HTTP/1.0\r\n\r\n", server.adminPort())
                                .text())
                        .contains(" 200 ")
                        .endsWith("alive\n"));
        assertThatThrownBy(() -> server.page("/live")).isInstanceOf(IOException.class);
    }

    @Test
    void kazooSpeaksOverTlsAsWell() throws Exception {
        Member _ = serve(Map.of());
        String keys = files.keysOf("python").toString();
        Command kazoo = Programs.inPython(
                "kazoo_tls.py",
                "127.0.0.1:" + securePort,
                keys,
                files.trustStore().toString());
        assertThat(kazoo.run().succeeded()).contains("x509 CN=python");
    }

    @Test
    void theClientForCAsWell() throws Exception {
        Member server = serve(Map.of());

        assertThat(inC(authority.issue("CN=c")).run().succeeded()).contains("x509 CN=c");
        assertThat(server.ask("mntr")).contains("zk_unsuccessful_handshake\t0\n");
        for (X509Bundle bad : List.of(new Authority("other").issue("CN=c"), authority.issueExpired("CN=c"))) {
            long before = server.metric("zk_unsuccessful_handshake");
            // The client would retry until its timeout.
            try (var _ = InteractiveProcess.with(inC(bad), testbed.directory())) {
                Eventually.holds("a handshake fails", () -> server.metric("zk_unsuccessful_handshake") > before);
            }
        }
    }

    private Command inC(X509Bundle owner) throws Exception {
        Path keys = Authority.write(owner, testbed.directory().resolve("c.pem"));
        String stores = files.trustStore() + "," + keys + "," + keys + ",none";
        return Programs.inSecureC("c_secure", "60", "127.0.0.1:" + securePort, "tls", stores);
    }
}
