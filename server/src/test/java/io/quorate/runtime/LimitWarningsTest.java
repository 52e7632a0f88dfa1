package io.quorate.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.CapturedLog;
import io.quorate.Loopback;
import io.quorate.Opened;
import io.quorate.harness.Eventually;
import io.quorate.harness.FrameSocket;
import io.quorate.harness.Ports;
import io.quorate.model.OpCode;
import io.quorate.protocol.client.Request;
import io.quorate.transport.RawClient;
import io.quorate.transport.tls.TestKeys;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.List;
import javax.management.ObjectName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A client that meets a limit sees only a lost connection or an error code. The server's log must name the setting.
final class LimitWarningsTest {
    @TempDir
    Path directory;

    @AutoClose
    private final Opened opened = new Opened();

    private final CapturedLog log = opened.add(new CapturedLog("io.quorate"));
    private final InProcessServers servers = opened.add(new InProcessServers());
    private int port;

    private void start(String settings) throws Exception {
        port = servers.startServing(directory, "forceSync=no\n" + settings).clientPort();
    }

    private ZooKeeper client() throws IOException {
        return opened.add(new ZooKeeper("127.0.0.1:" + port, 60_000, _ -> {}));
    }

    private RawClient session() throws IOException {
        RawClient client = opened.add(new RawClient(port));
        client.send(RawClient.handshake());
        client.readFrame();
        return client;
    }

    private static void create(ZooKeeper client, String path, int bytes) throws Exception {
        client.create(path, new byte[bytes], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }

    private void assertLogged(String level, String... parts) {
        Eventually.passes(
                "the log explains it",
                () -> assertThat(log.lines())
                        .anySatisfy(line -> assertThat(line).startsWith(level).contains(parts)));
    }

    @Test
    void requestAboveTheBufferIsExplainedEvenAfterAnotherInvalidLength() throws Exception {
        start("");
        RawClient stray = opened.add(new RawClient(port));
        stray.send("GET / HTTP/1.1\r\n\r\n");
        assertThat(stray.isClosedSilently()).isTrue();
        ZooKeeper client = client();

        assertThatThrownBy(() -> create(client, "/big", 1_500_000))
                .isInstanceOf(KeeperException.ConnectionLossException.class);

        String session = "0x" + Long.toHexString(client.getSessionId());
        assertLogged("[WARN]", "127.0.0.1:", session, "1500051 bytes", "jute.maxbuffer is 1048575", "raise");
        assertThat(log.lines()).filteredOn(line -> line.contains("maxbuffer")).hasSize(1);
    }

    @Test
    void replyAboveTheClientsBufferIsExplained() throws Exception {
        start("");
        ZooKeeper client = client();
        create(client, "/queue", 0);
        for (String name : List.of("a", "b")) {
            create(client, "/queue/" + name.repeat(600_000), 0);
        }

        assertThatThrownBy(() -> client.getChildren("/queue", false))
                .isInstanceOf(KeeperException.ConnectionLossException.class);

        assertLogged("[WARN]", "127.0.0.1:", "1200028 bytes", "/queue", "1048575", "-Djute.maxbuffer");
    }

    @Test
    void clientThatReadsALargeReplyCausesNoWarning() throws Exception {
        start("jute.maxbuffer=3000000");
        create(client(), "/big", 2_000_000);
        RawClient reader = session();
        reader.send(RawClient.request(1, new Request.Watchable(OpCode.GET_DATA, "/big", false)));
        assertThat(reader.readFrame()).hasSizeGreaterThan(2_000_000);
        reader.send(RawClient.request(2, new Request.Bare(OpCode.CLOSE_SESSION)));
        reader.readFrame();
        reader.close();
        servers.close();

        assertThat(log.lines()).noneMatch(line -> line.contains("maxbuffer"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"maxClientCnxns", "maxCnxns"})
    void connectionLimitIsNamed(String key) throws Exception {
        start(key + "=1");
        var _ = session();

        assertThat(opened.add(new RawClient(port)).isClosedSilently()).isTrue();

        assertLogged("[WARN]", "127.0.0.1", "Too many connections", "max is 1", key);
    }

    @Test
    void limitOfLargeRequestsIsNamed() throws Exception {
        start("largeRequestThreshold=100\nlargeRequestMaxBytes=1000");

        assertThatThrownBy(() -> create(client(), "/a", 2000))
                .isInstanceOf(KeeperException.ConnectionLossException.class);

        assertLogged("[WARN]", "2049", "1000", "largeRequestMaxBytes");
    }

    @ParameterizedTest
    @ValueSource(strings = {"multiRead.maxOps", "multiRead.maxResponseBytes"})
    void limitOfMultiReadsIsNamed(String key) throws Exception {
        start(key + "=1");

        assertThatThrownBy(() -> client().multi(List.of(Op.getData("/"), Op.getData("/"))))
                .isInstanceOf(KeeperException.BadArgumentsException.class);

        assertLogged("[WARN]", "session 0x", key + " is 1");
    }

    @Test
    void connectionThrottleIsNamed() throws Exception {
        start("connection_throttle_tokens=1\nconnection_throttle_fill_time=2000000000");
        var _ = session();
        RawClient second = opened.add(new RawClient(port));
        second.send(RawClient.handshake());
        assertThat(second.isClosedSilently()).isTrue();

        assertLogged("[WARN]", "connection_throttle_tokens");
    }

    @Test
    void handshakeTimeoutIsNamed() throws Exception {
        start("nio.sessionlessCnxnTimeout=1");

        assertThat(opened.add(new RawClient(port)).isClosedSilently()).isTrue();

        assertLogged("[INFO]", "1 ms", "nio.sessionlessCnxnTimeout");
    }

    @Test
    void requiredAuthenticationIsNamed() throws Exception {
        start("enforce.auth.enabled=true\nenforce.auth.schemes=digest");

        assertThatThrownBy(() -> client().exists("/", false)).isInstanceOf(KeeperException.class);

        assertLogged("[INFO]", "missing authentication", "digest", "enforce.auth.schemes");
    }

    @Test
    void tlsOnThePlainPortIsRecognized() throws Exception {
        start("");
        RawClient client = opened.add(new RawClient(port));
        client.send(new byte[] {0x16, 3, 3, 1, 0});
        assertThat(client.isClosedSilently()).isTrue();

        assertLogged("[INFO]", "TLS", "secureClientPort");
    }

    /// Long, because the keys come from a process.
    @Test
    @Tag("long")
    void tlsPortExplainsLargeRequestsAndPlainClients() throws Exception {
        var _ = TestKeys.store(directory, "server");
        Path keys = directory.resolve("server.p12");
        int securePort = Ports.reserve();
        start("secureClientPort=%d\nssl.clientAuth=none\nssl.keyStore.location=%s\nssl.keyStore.password=%s"
                .formatted(securePort, keys, TestKeys.PASSWORD));
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(KeyStore.getInstance(keys.toFile(), TestKeys.PASSWORD.toCharArray()));
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, trust.getTrustManagers(), null);
        FrameSocket secure = opened.add(
                new FrameSocket(tls.getSocketFactory().createSocket("127.0.0.1", securePort), Loopback.TIMEOUT_MILLIS));
        secure.sendBytes(RawClient.handshake());
        secure.readFrame();

        secure.sendBytes(RawClient.length(2_000_000));
        opened.add(new RawClient(securePort)).send(RawClient.handshake());

        assertLogged("[WARN]", "2000000 bytes", "jute.maxbuffer is 1048575");
        assertLogged("[INFO]", "does not use TLS", "clientPort");
        ObjectName bean = new ObjectName("org.apache.ZooKeeperService:name0=StandaloneServer_port" + port);
        Eventually.passes(
                "JMX has the port",
                () -> assertThat(ManagementFactory.getPlatformMBeanServer().getAttribute(bean, "SecureClientAddress"))
                        .isEqualTo("0.0.0.0:" + securePort));
    }
}
