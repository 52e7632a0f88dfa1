package io.quorate.acceptance.secure;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.pkitesting.RevocationServer;
import io.netty.pkitesting.X509Bundle;
import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.Programs;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.harness.Testbed;
import io.quorate.harness.Command;
import io.quorate.harness.Eventually;
import io.quorate.harness.FourLetterWord;
import io.quorate.harness.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import javax.net.ssl.SSLException;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// TLS for clients, and authentication by certificate.
final class ClientTlsTest {
    private static final int SESSION_MILLIS = 20_000;

    @RegisterExtension
    final Testbed testbed = new Testbed();

    private Authority authority;
    private Path directory;
    private String keyStore;
    private String trustStore;
    private int securePort;

    @BeforeEach
    void createAuthority() throws Exception {
        authority = new Authority("authority");
        directory = testbed.directory();
        securePort = Ports.reserve();
        trustStore = authority.publish(directory.resolve("trusted.pem")).toString();
        keyStore = Authority.write(authority.issue("CN=server"), directory.resolve("server.pem"))
                .toString();
    }

    private Member serve(Map<String, String> extraSettings) {
        Map<String, String> settings = new HashMap<>(Map.of(
                "secureClientPort", Integer.toString(securePort),
                "ssl.keyStore.location", keyStore,
                "ssl.trustStore.location", trustStore));
        settings.putAll(extraSettings);
        return testbed.standalone(Flavor.QUORATE, settings);
    }

    private ZooKeeper connect(X509Bundle owner) throws Exception {
        return connect(owner, securePort);
    }

    private ZooKeeper connect(X509Bundle owner, int port) throws Exception {
        Path keys = Authority.write(owner, directory.resolve("client-" + owner.hashCode() + ".p12"));
        ZKClientConfig config = new ZKClientConfig();
        config.setProperty("zookeeper.clientCnxnSocket", "org.apache.zookeeper.ClientCnxnSocketNetty");
        config.setProperty("zookeeper.client.secure", "true");
        config.setProperty("zookeeper.ssl.keyStore.location", keys.toString());
        config.setProperty("zookeeper.ssl.keyStore.password", Authority.PASSWORD);
        config.setProperty("zookeeper.ssl.trustStore.location", trustStore);
        ZooKeeper zk = testbed.closing(new ZooKeeper("127.0.0.1:" + port, SESSION_MILLIS, _ -> {}, config));
        Eventually.holds("connected", () -> zk.getState().isConnected());
        return zk;
    }

    @Test
    void aCertificateAuthenticatesAClient() throws Exception {
        Member _ = serve(Map.of("X509AuthenticationProvider.superUser", "CN=operator"));
        ZooKeeper alice = connect(authority.issue("CN=alice"));
        String _ = alice.create("/hers", "secret".getBytes(UTF_8), Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);

        assertThat(alice.getACL("/hers", null).getFirst().getId().toString()).contains("x509", "CN=alice");
        assertThatThrownBy(() -> connect(authority.issue("CN=bob")).getData("/hers", false, null))
                .isInstanceOf(KeeperException.NoAuthException.class);
        assertThat(connect(authority.issue("CN=operator")).getData("/hers", false, null))
                .asString(UTF_8)
                .isEqualTo("secret");
    }

    @Test
    void aClientWithoutAValidCertificateIsRejected() throws Exception {
        Member server = serve(Map.of("4lw.commands.whitelist", "*"));
        Authority other = new Authority("somebody else");

        assertServed(authority.issue("CN=alice"), securePort);
        assertRefused(null);
        assertRefused(other.issue("CN=alice"));
        assertRefused(authority.issueExpired("CN=alice"));

        assertThat(FourLetterWord.ask(server.clientPort(), "mntr")).contains("zk_unsuccessful_handshake\t3\n");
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
                    "ssl.quorum.ocsp", "true",
                    "ssl.quorum.keyStore.location", keyStore,
                    "ssl.quorum.trustStore.location", trustStore));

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
        Map<String, String> settings = new HashMap<>(Map.of("secureClientPort", Integer.toString(securePort)));
        for (String prefix : List.of("ssl.", "ssl.quorum.")) {
            settings.put(prefix + "keyStore.location", keyStore);
            settings.put(prefix + "trustStore.location", trustStore);
        }
        settings.putAll(Map.of("sslQuorum", "true", "admin.enableServer", "true", "admin.forceHttps", "true"));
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
        Flavor follower = leader.other();
        Ensemble ensemble = testbed.ensemble(
                List.of(follower, leader),
                Map.of(
                        "reconfigEnabled",
                        "true",
                        "skipACL",
                        "yes",
                        "ssl.keyStore.location",
                        keyStore,
                        "ssl.trustStore.location",
                        trustStore));
        List<Integer> first = List.of(securePort, Ports.reserve());
        for (Member member : ensemble.members()) {
            member.configure(lines(ensemble, first, "\n"));
        }
        ensemble.startLedBy(2);
        X509Bundle alice = authority.issue("CN=alice");
        for (int port : first) {
            assertThat(connect(alice, port).exists("/", false)).isNotNull();
        }

        List<Integer> next = List.of(Ports.reserve(), Ports.reserve());
        try (StockClient client = StockClient.connect(ensemble.member(1))) {
            assertThat(client.admin().reconfigure(lines(ensemble, next, ","), null, null, -1, new Stat()))
                    .asString(UTF_8)
                    .startsWith(lines(ensemble, next, "\n"))
                    .isEqualTo(new String(client.zk().getConfig(false, null), UTF_8));
        }
        for (int port : next) {
            assertThat(connect(alice, port).exists("/", false)).isNotNull();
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
        assertThat(FourLetterWord.ask(server.clientPort(), "ruok")).isEqualTo("imok");
        try (StockClient open = StockClient.connect(server)) {
            assertThat(open.zk().exists("/", false)).isNotNull();
        }
    }

    /// As `cert-manager` does it, every few weeks.
    @Test
    void renewedCertificatesAreShownWithoutARestart() throws Exception {
        Member _ = serve(Map.of());
        List<ZooKeeper> clients = new ArrayList<>();
        for (String name : List.of("CN=alice", "CN=bob", "CN=carol")) {
            clients.add(connect(authority.issue(name)));
        }
        List<Long> sessions = clients.stream().map(ZooKeeper::getSessionId).toList();
        TlsClient tlsClient = new TlsClient(authority.issue("CN=caller"), authority);
        var before = tlsClient.ask(securePort).certificate();
        String _ = clients.getFirst().create("/busy", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        AtomicBoolean renewed = new AtomicBoolean();

        try (var work = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<Integer>> writes = clients.stream()
                    .map(client -> work.submit(() -> write(client, renewed)))
                    .toList();
            Path _ = Authority.write(authority.issue("CN=server"), directory.resolve("server.pem"));
            try {
                Eventually.holds(
                        "the server presents the new certificate",
                        () -> !tlsClient.ask(securePort).certificate().equals(before));
                assertRefused(authority.issueExpired("CN=dave"));
            } finally {
                renewed.set(true);
            }
            int all = 0;
            for (Future<Integer> count : writes) {
                all += count.get();
            }
            // None was lost, and none was done twice.
            assertThat(clients.getFirst().exists("/busy", false).getVersion()).isEqualTo(all);
        }
        assertThat(clients).extracting(ZooKeeper::getSessionId).isEqualTo(sessions);
    }

    /// Returns the number of writes.
    private static int write(ZooKeeper client, AtomicBoolean ended) throws Exception {
        int writes = 0;
        while (!ended.get()) {
            Stat _ = client.setData("/busy", new byte[100], -1);
            writes++;
            // Limits the load.
            Thread.sleep(1);
        }
        return writes;
    }

    @Test
    void operatorsMayHaveToAskOverTls() throws Exception {
        Member server = serve(Map.of(
                "admin.enableServer", "true",
                "admin.forceHttps", "true",
                "ssl.quorum.keyStore.location", keyStore));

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
        X509Bundle owner = authority.issue("CN=python");
        Path keys = Authority.write(owner, directory.resolve("python.pem"));

        assertThat(Programs.inPython("kazoo_tls.py", "127.0.0.1:" + securePort, keys.toString(), trustStore)
                        .run()
                        .succeeded())
                .contains("x509 CN=python");
    }

    @Test
    void theClientForCAsWell() throws Exception {
        Member server = serve(Map.of("4lw.commands.whitelist", "*"));

        assertThat(inC(authority.issue("CN=c"), 60).succeeded()).contains("x509 CN=c");
        assertThat(FourLetterWord.ask(server.clientPort(), "mntr")).contains("zk_unsuccessful_handshake\t0\n");
        assertThat(inC(new Authority("somebody else").issue("CN=c"), 3).exitCode())
                .isNotZero();
        assertThat(inC(authority.issueExpired("CN=c"), 3).exitCode()).isNotZero();
        assertThat(FourLetterWord.ask(server.clientPort(), "mntr")).doesNotContain("zk_unsuccessful_handshake\t0\n");
    }

    private Command.Outcome inC(X509Bundle owner, int patienceSeconds) throws Exception {
        String keys = Authority.write(owner, directory.resolve("c.pem")).toString();
        return Programs.inSecureC(
                        "c_secure",
                        Integer.toString(patienceSeconds),
                        "127.0.0.1:" + securePort,
                        "tls",
                        String.join(",", trustStore, keys, keys, "none"))
                .run();
    }
}
