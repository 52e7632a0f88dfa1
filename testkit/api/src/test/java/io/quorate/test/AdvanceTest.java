package io.quorate.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The clock jumps, and everything still ends on time. Without jumps, these tests would run for hours.
@Timeout(60)
@Execution(ExecutionMode.CONCURRENT)
final class AdvanceTest {
    private static final Duration YEAR = Duration.ofDays(365);

    @ParameterizedTest
    @CsvSource({"1, 0", "3, 0", "3, 5000", "5, 5000"})
    void aCenturyDisturbsNoClientAndNoLeader(int servers, int holdMillis) throws Exception {
        try (Zk zk = Zk.builder()
                        .servers(servers)
                        .set("maxClientHoldMillis", holdMillis)
                        .start();
                var client = new StockClient(zk.connectString(1))) {
            zk.freeze();
            client.create("/before", CreateMode.EPHEMERAL);
            client.zooKeeper.exists("/after", true);

            for (int i = 0; i < 100; i++) {
                zk.advance(YEAR);
            }

            client.create("/after", CreateMode.EPHEMERAL);
            assertThat(client.next().getType()).isEqualTo(EventType.NodeCreated);
            Stat before = client.zooKeeper.exists("/before", false);
            Stat after = client.zooKeeper.exists("/after", false);
            assertThat(after.getCzxid()).isEqualTo(before.getCzxid() + 1);
            assertThat(after.getCtime() - before.getCtime()).isEqualTo(100 * YEAR.toMillis());
        }
    }

    @ZkTest(servers = 3, keepConnections = true, settings = "znode.container.maxNeverUsedIntervalMs=864000000")
    void sessionsTtlsAndContainersEndInOrder(Zk zk) throws Exception {
        try (var observer = new StockClient(zk.connectString());
                var owner = new StockClient(zk.connectString())) {
            zk.freeze();
            createWithTtl(observer, "/a-20-days", Duration.ofDays(20));
            observer.create("/b-never-used", CreateMode.CONTAINER);
            observer.create("/c", CreateMode.CONTAINER);
            createWithTtl(observer, "/c/1-day", Duration.ofDays(1));
            createWithTtl(observer, "/d-5-seconds", Duration.ofSeconds(5));
            owner.create("/d-5-seconds/session", CreateMode.EPHEMERAL);
            createWithTtl(observer, "/e-10-seconds", Duration.ofSeconds(10));
            createWithTtl(observer, "/f-31-days", Duration.ofDays(31));
            observer.zooKeeper.addWatch("/", AddWatchMode.PERSISTENT_RECURSIVE);
            zk.cutOffUnnoticed(owner.session());

            zk.advance(Duration.ofDays(30));

            List<String> deleted = new ArrayList<>();
            while (deleted.size() < 7) {
                deleted.add(observer.next().getPath());
            }
            assertThat(String.join(" ", deleted))
                    .isEqualTo("/e-10-seconds /d-5-seconds/session /d-5-seconds /c/1-day /c /b-never-used /a-20-days");
            zk.advance(Duration.ofDays(1));
            assertThat(observer.exists("/f-31-days")).isTrue();
            zk.advance(Duration.ofSeconds(2));
            assertThat(observer.exists("/f-31-days")).isFalse();
        }
    }

    private static void createWithTtl(StockClient client, String path, Duration ttl) throws Exception {
        client.zooKeeper.create(
                path, null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_WITH_TTL, null, ttl.toMillis());
    }

    @ZkTest(servers = 3, keepConnections = true)
    void aHeldClientLosesItsConnectionAndThenItsSession(Zk zk) throws Exception {
        try (var held = new StockClient(zk.connectString(zk.follower()));
                var other = new StockClient(zk.connectString(zk.leader()))) {
            held.create("/lock", CreateMode.EPHEMERAL);
            other.zooKeeper.exists("/lock", true);
            zk.freeze();
            zk.partition(zk.follower());

            for (int i = 0; i < 100; i++) {
                zk.advance(YEAR);
            }

            held.awaitState(KeeperState.Disconnected);
            assertThat(other.next().getType()).isEqualTo(EventType.NodeDeleted);
        }
    }

    @ZkTest(servers = 3, settings = "localSessionsEnabled=true")
    void onlyTheLocalSessionWithoutAClientExpires(Zk zk) throws Exception {
        String server = zk.connectString(zk.follower());
        try (var gone = new StockClient(server);
                var connected = new StockClient(server)) {
            zk.cutOffUnnoticed(gone.session());

            zk.advance(YEAR);

            assertThat(zk.serverOf(gone.session())).isZero();
            assertThat(zk.serverOf(connected.session())).isEqualTo(zk.follower());
        }
    }

    @ZkTest
    void aDelayStartsAndEndsWithinJumps(Zk zk) throws Exception {
        try (var client = new StockClient(zk.connectString())) {
            zk.freeze();
            createWithTtl(client, "/a", Duration.ofDays(10));
            client.zooKeeper.exists("/a", true);
            zk.delay(Duration.ofDays(20));

            zk.advance(Duration.ofDays(30).plusSeconds(2));

            assertThat(client.next().getType()).isEqualTo(EventType.NodeDeleted);
            zk.heal();
        }
    }

    @ZkTest(servers = 3, keepConnections = true)
    void serversReturnWhenTheirHangingDisksDo(Zk zk) throws Exception {
        try (var client = new StockClient(zk.connectString(zk.leader()))) {
            zk.freeze();
            zk.slowDisk(YEAR);
            var write = client.createAsync("/a", CreateMode.PERSISTENT);
            StockClient.awaitInFlight(zk.connectString(zk.leader()), 1);
            zk.slowDisk(Duration.ZERO);

            zk.advance(YEAR.minusMillis(1));
            assertThat(zk.leader()).isZero();
            assertThat(write.get()).isNull();

            zk.advance(Duration.ofDays(1));
            assertThat(zk.leader()).isPositive();
        }
    }

    @ZkTest
    void theClockDoesNotOverflow(Zk zk) {
        assertThatThrownBy(() -> {
                    for (int i = 0; i < 300; i++) {
                        zk.advance(YEAR);
                    }
                })
                .hasMessage("the clock cannot advance by more than 200 years in all; start a new ensemble");
        assertThatThrownBy(() -> zk.advance(YEAR.multipliedBy(1000))).hasMessageEndingWith("expected 0 to a year");
    }
}
