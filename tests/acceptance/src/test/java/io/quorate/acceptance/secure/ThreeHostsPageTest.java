package io.quorate.acceptance.secure;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Archive;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.Programs;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.harness.Command;
import io.quorate.harness.Eventually;
import io.quorate.harness.Ports;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.client.ZKClientConfig;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/// Types the commands of docs/three-hosts.md, and those that add a host. The host `zkN` is the address 127.0.0.N and a
/// directory of that name.
@Tag("long")
@EnabledOnOs(OS.LINUX)
final class ThreeHostsPageTest extends OnTestbed {
    private static final Pattern BLOCK = Pattern.compile("(?m)(^ {4}\\S.*\n)+");
    private static final Pattern PORT = Pattern.compile("(?<=:|;)(2281|2888|3888)\\b");
    private static final List<Integer> FIRST_HOSTS = List.of(1, 2, 3);

    /// What needs root or other machines. The test starts the servers itself.
    private static final String STAND_INS = """
            set -e
            sudo() { "$@"; }
            apt() { mkdir etc data; }
            systemctl() { :; }
            scp() { cp -R "$2" "${3/://}"; }
            """;

    private final int portOffset = Ports.reserve(Stream.of(2281, 2888, 3888, 7000, 8080)
                    .map(port -> port - 8080)
                    .toList())
            - 8080;
    private final Deque<String> blocks = new ArrayDeque<>();
    private String variables = "";

    private Path here() {
        return testbed.directory().toAbsolutePath();
    }

    private Path host(int id) {
        return here().resolve("127.0.0." + id);
    }

    private String address(int id) {
        return "127.0.0." + id + ":" + (2281 + portOffset);
    }

    private Command typed(Path directory, String block) {
        String local = PORT.matcher(block)
                .replaceAll(port -> Integer.toString(Integer.parseInt(port.group()) + portOffset))
                .replaceAll("\\bzk(\\d)", "127.0.0.$1")
                .replaceAll(" -[ogu] quorate", "")
                .replace("/etc/quorate", "etc")
                .replace("/var/lib/quorate", "data")
                .replace(
                        "init --secure",
                        "init --secure --config-dir \"$PWD/{host}/etc\" --data-dir \"$PWD/{host}/data\" --port-offset "
                                + portOffset);
        return Flavor.withTestJvmFlags(Command.of("bash", "-c", STAND_INS + local))
                .with("PATH", Archive.unpackedOnce().resolve("bin").toAbsolutePath() + ":" + System.getenv("PATH"))
                .with("ZOOCFGDIR", directory.resolve("etc").toString())
                .in(directory);
    }

    private String asOperator(String block) {
        return typed(here(), variables + block).run().succeeded();
    }

    private String on(int id, String block) {
        return typed(host(id), block).run().succeeded();
    }

    private Process start(int id) throws IOException {
        Process server = testbed.script("zkServer.sh", "start-foreground")
                .with("ZOOCFGDIR", host(id).resolve("etc").toString())
                .startWithLog(host(id).resolve("server.log"));
        AutoCloseable _ = testbed.closing(() -> server.destroyForcibly().waitFor());
        return server;
    }

    private void awaitServing(int id) {
        Command status = testbed.script("zkServer.sh", "status")
                .with("ZOOCFGDIR", host(id).resolve("etc").toString());
        Eventually.passes(
                "server " + id + " serves",
                () -> assertThat(status.run().succeeded()).contains("Client SSL: true", "Mode: "));
    }

    @Test
    void thePageLeadsFromNothingToARenewedAndChangedEnsemble() throws Exception {
        String page = Files.readString(Archive.CHECKOUT.resolve("docs/three-hosts.md"));
        String addHost = Files.readString(Archive.CHECKOUT.resolve("docs/lifecycle.md"))
                .split("\n## Add a host\n", -1)[1]
                .split("\n## ", -1)[0];
        BLOCK.matcher(page.substring(0, page.indexOf("## With an archive")) + addHost)
                .results()
                .forEach(block -> blocks.add(block.group()));
        for (int id = 1; id <= 4; id++) {
            Files.createDirectory(host(id));
        }

        assertThat(asOperator(blocks.remove())).contains("server 3");
        String _ = asOperator(blocks.remove());
        String installation = blocks.remove();
        for (int id : FIRST_HOSTS) {
            String _ = on(id, installation);
            Process _ = start(id);
        }
        FIRST_HOSTS.forEach(this::awaitServing);
        check();
        assertThat(asOperator(blocks.remove())).contains("Complete up to");

        String _ = asOperator(blocks.remove());
        assertThat(asOperator(blocks.remove())).contains("x509:CN=kafka");
        Path kafka = here().resolve("ensemble/clients/kafka");
        assertThat(Programs.inPython(
                                "kazoo_tls.py",
                                address(1) + "/kafka",
                                kafka.resolve("client.pem").toString(),
                                kafka.resolve("authority.pem").toString())
                        .run()
                        .succeeded())
                .contains("x509 CN=kafka");
        operateRemotely();
        renewUnderAClient();

        String _ = asOperator(blocks.remove());
        String _ = on(4, installation);
        Process joining = start(4);
        awaitServing(4);
        // By now it has saved the ensemble's list, in which it is missing.
        joining.destroyForcibly().waitFor();
        Process _ = start(4);
        awaitServing(4);
        String _ = asOperator(blocks.remove());
        String _ = asOperator(blocks.remove());
        assertThat(blocks).as("commands that were not typed").isEmpty();
        Eventually.passes(
                "the members have changed",
                () -> assertThat(asOperator("quorate shell --server zk4:2281 config"))
                        .containsPattern("server\\.4=.*participant")
                        .doesNotContain("server.1="));
        assertThat(on(2, "quorate doctor etc/zoo.cfg")).doesNotContain("WARNING");
    }

    private void check() {
        String block = blocks.remove();
        Eventually.passes(
                "all servers are well", () -> assertThat(asOperator(block)).contains("leader"));
        variables = block.replaceAll("(?m)^ *quorate .*\n", "");
        assertThat(on(1, blocks.remove())).doesNotContain("WARNING");
    }

    /// The token of the admin ports is not given, and one address is.
    private void operateRemotely() {
        String one = "export QUORATE_SERVER=zk2:2281\n";
        assertThat(asOperator(one + "quorate leader 1; quorate leader 3")).contains("Server 3 is the leader now");
        Eventually.passes(
                "all are in sync",
                () -> assertThat(asOperator(one + "quorate status --all")).contains(address(1), address(3)));
        assertThat(asOperator(one + "quorate clients limit x509:CN=kafka 5; quorate clients undo x509:CN=kafka"))
                .contains("is limited");
        assertThat(on(1, "quorate members")).containsPattern("3 +127.0.0.3 +leader +yes");
    }

    private void renewUnderAClient() throws Exception {
        Path app = here().resolve("ensemble/clients/app");
        SSLContext former = context(app);
        Certificate before = certificateOf(2, former);
        try (StockClient client = StockClient.connect(
                address(2) + "/app",
                StockClient.SESSION_TIMEOUT_MILLIS,
                new ZKClientConfig(app.resolve("client.properties")))) {
            String _ = client.create("/lock", CreateMode.EPHEMERAL);

            String _ = asOperator(blocks.remove());
            String replacement = blocks.remove();
            FIRST_HOSTS.forEach(id -> on(id, replacement));

            assertThat(certificateOf(2, former)).isNotEqualTo(before).isEqualTo(certificateOf(2, context(app)));
            client.assertOwns("/lock");
            assertThat(client.events().states()).containsExactly(KeeperState.SyncConnected);
        }
    }

    private static SSLContext context(Path client) throws Exception {
        char[] password =
                Files.readString(client.resolve("client.p12.password")).strip().toCharArray();
        KeyStore store = KeyStore.getInstance("PKCS12");
        try (InputStream in = Files.newInputStream(client.resolve("client.p12"))) {
            store.load(in, password);
        }
        var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, password);
        var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        return context;
    }

    /// Also checks that the server accepts the client's certificate.
    private Certificate certificateOf(int id, SSLContext context) throws IOException {
        try (var socket = (SSLSocket) context.getSocketFactory().createSocket("127.0.0." + id, 2281 + portOffset)) {
            socket.getOutputStream().write(new byte[] {'r', 'u', 'o', 'k'});
            assertThat(socket.getInputStream().readNBytes(4)).asString().isEqualTo("imok");
            Certificate presented = socket.getSession().getPeerCertificates()[0];
            // A resumed session would show the former certificate.
            socket.getSession().invalidate();
            return presented;
        }
    }
}
