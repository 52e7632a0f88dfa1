package io.quorate.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.admin.ZooKeeperAdmin;
import org.apache.zookeeper.data.Id;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
@Execution(ExecutionMode.CONCURRENT)
final class SettingsTest {
    @Test
    void readsAZooCfgButIgnoresItsPortsFilesAndServers(@TempDir Path folder) throws Exception {
        Path file = Files.writeString(folder.resolve("zoo.cfg"), """
                tickTime=100
                maxSessionTimeout=3000
                dataDir=%s/data
                clientPort=2181
                server.7=zk7.invalid:2888:3888
                4lw.commands.whitelist=conf
                """.formatted(folder));
        try (Zk zk = Zk.builder()
                        .set("maxSessionTimeout", 15_000)
                        .config(file)
                        .servers(3)
                        .start();
                var client = new StockClient(zk.connectString())) {
            assertThat(client.zooKeeper.getSessionTimeout()).isEqualTo(15_000);
            assertThat(StockClient.fourLetterWord(zk.connectString(1), "conf"))
                    .contains("tickTime=100\n")
                    .doesNotContain("=2181\n", "zk7");
            assertThat(StockClient.fourLetterWord(zk.connectString(1), "ruok")).contains("not in the whitelist");
            assertThat(folder.resolve("data")).doesNotExist();
        }
    }

    @ZkTest(settings = "jute.maxbuffer=1000")
    void juteMaxBufferIsEnforced(Zk zk) throws Exception {
        try (var client = new StockClient(zk.connectString())) {
            assertThatThrownBy(() -> client.zooKeeper.setData("/", new byte[2000], -1))
                    .isInstanceOf(KeeperException.ConnectionLossException.class);
        }
    }

    @ZkTest(servers = 3, settings = "localSessionsEnabled=true")
    void localSessionsExpireToo(Zk zk) throws Exception {
        try (var client = new StockClient(zk.connectString())) {
            zk.expire(client.session());
            client.awaitState(KeeperState.Expired);
        }
    }

    @ZkTest(
            servers = 5,
            settings = {"reconfigEnabled=true", "skipACL=yes"})
    void aSmallerEnsembleNeedsFewerServers(Zk zk) throws Exception {
        var admin = new ZooKeeperAdmin(zk.connectString(5), 20_000, _ -> {});
        admin.reconfigure(null, "1,2", null, -1, null);
        admin.close();
        List.of(1, 2, 3).forEach(zk::kill);
        assertThat(zk.leader()).isIn(4, 5);
    }

    @Test
    void dataDirectoriesOutliveTheEnsemble(@TempDir Path folder) throws Exception {
        ZkBuilder builder = Zk.builder().directories(folder);
        try (Zk zk = builder.start();
                var client = new StockClient(zk.connectString())) {
            client.create("/kept", CreateMode.PERSISTENT);
            assertThatThrownBy(builder::start).hasMessageContainingAll("server 1 cannot start", folder.toString());
        }
        try (Zk zk = builder.start()) {
            try (var client = new StockClient(zk.connectString())) {
                assertThat(client.exists("/kept")).isTrue();
            }
            zk.reset();
            try (var client = new StockClient(zk.connectString())) {
                client.create("/kept", CreateMode.PERSISTENT);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
    void tlsClientsAreAuthenticatedByTheirCertificates(String protocol, @TempDir Path folder) throws Exception {
        Map<String, String> tls = TestKeys.settings(folder);
        tls.put("ssl.enabledProtocols", protocol);
        ZkBuilder builder = Zk.builder().set("secureClientPort", 0).set("client.portUnification", true);
        tls.forEach(builder::set);
        byte[] large = new byte[500_000];
        new SplittableRandom(1).nextBytes(large);
        try (Zk zk = builder.start();
                var secure = StockClient.overTls(zk.secureConnectString(), tls);
                var unified = StockClient.overTls(zk.connectString(), tls);
                var plain = new StockClient(zk.connectString())) {
            secure.zooKeeper.create("/own", large, ZooDefs.Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);

            assertThat(secure.zooKeeper.getACL("/own", null).getFirst().getId()).isEqualTo(new Id("x509", "CN=test"));
            assertThat(unified.zooKeeper.getData("/own", false, null)).isEqualTo(large);
            assertThatThrownBy(() -> plain.zooKeeper.getData("/own", false, null))
                    .isInstanceOf(KeeperException.NoAuthException.class);
            assertThat(StockClient.fourLetterWord(zk.secureConnectString(), "ruok\n"))
                    .isEmpty();

            // Ping replies overtake the held watch event, which must not break the order of TLS records.
            secure.zooKeeper.exists("/late", true);
            zk.cutOffUnnoticed(secure.session());
            plain.create("/late", CreateMode.PERSISTENT);
            var held = secure.createAsync("/late/own", CreateMode.PERSISTENT);
            zk.cutOffUnnoticed(secure.session());
            zk.heal();
            assertThat(secure.next().getPath()).isEqualTo("/late");
            assertThat(held.get()).isEqualTo("/late/own");
        }
    }

    @Test
    void invalidOptionsAreExplained() {
        assertThatThrownBy(Zk.builder().set("maxClientHoldMillis", "5s")::start)
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("maxClientHoldMillis");
        assertThatThrownBy(Zk.builder().set("tickTime", "soon")::start).hasMessageContainingAll("tickTime", "soon");
        assertThatThrownBy(Zk.builder().set("secureClientPort", 0)::start)
                .hasMessageContaining("ssl.keyStore.location");
        assertThatThrownBy(Zk.builder().servers(3).ports(0, 0)::start)
                .hasMessage("2 ports for 3 servers; expected one per server");
        try (Zk zk = Zk.start()) {
            assertThatThrownBy(zk::secureConnectString).hasMessageContaining("set secureClientPort=0");
            assertThatThrownBy(Zk.builder().ports(StockClient.port(zk.connectString()))::start)
                    .hasMessageContaining("cannot listen on " + zk.connectString());
        }
    }
}
