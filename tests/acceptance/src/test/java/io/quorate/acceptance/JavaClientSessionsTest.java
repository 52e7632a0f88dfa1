package io.quorate.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.RawSession;
import io.quorate.acceptance.harness.SharedEnsemble;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.harness.Eventually;
import io.quorate.harness.TcpProxy;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// The life cycle of a session: it is created, moves, survives a lost connection, and ends with its ephemeral
/// znodes.
@ExtendWith(SharedEnsemble.class)
final class JavaClientSessionsTest {
    private static final int SHORT_MILLIS = 2_000;

    private final Ensemble ensemble;
    private final StockClient observer;
    private String root = "";

    JavaClientSessionsTest(Ensemble ensemble) {
        this.ensemble = ensemble;
        observer = StockClient.connect(ensemble.member(1));
    }

    @BeforeEach
    void takeASubtree() throws Exception {
        root = observer.create("/sessions-", CreateMode.PERSISTENT_SEQUENTIAL);
    }

    @AfterEach
    void closeClient() {
        observer.close();
    }

    private String createEphemeral(StockClient client, String name) throws Exception {
        String path = client.create(root + "/" + name, CreateMode.EPHEMERAL);
        awaitSeen(path);
        return path;
    }

    /// The observer's server may lag, and a znode that has not arrived there would look deleted.
    private void awaitSeen(String path) {
        Eventually.holds(
                path + " is seen at another server", () -> observer.zk().exists(path, false) != null);
    }

    private void awaitGone(String path) {
        Eventually.holds(path + " is gone", () -> observer.zk().exists(path, false) == null);
    }

    /// Resumes the session on another server, with its id and password.
    private StockClient attach(ZooKeeper session, byte[] password, int server) {
        String address = ensemble.member(server).address();
        return StockClient.attach(address, StockClient.SESSION_TIMEOUT_MILLIS, session.getSessionId(), password);
    }

    @Test
    void timeoutsAreNegotiatedWithinTheLimitsOfTheServer() throws Exception {
        // ZooKeeper's client would give up if the handshake took longer than so short a timeout.
        try (var hasty = new RawSession(ensemble.member(1), 900);
                StockClient patient = StockClient.connect(ensemble.connectString(), 1_000_000);
                StockClient usual = StockClient.connect(ensemble.connectString(), 12_345)) {
            assertThat(hasty.timeoutMillis()).isEqualTo(1_000);
            assertThat(patient.zk().getSessionTimeout()).isEqualTo(60_000);
            assertThat(usual.zk().getSessionTimeout()).isEqualTo(12_345);
            assertThat(usual.zk().getSessionId())
                    .isNotEqualTo(patient.zk().getSessionId())
                    .isNotZero();
        }
    }

    @Test
    void closingASessionRemovesItsEphemeralsFromAllServers() throws Exception {
        String path;
        try (StockClient client = StockClient.connect(ensemble.member(2))) {
            path = createEphemeral(client, "e");
        }
        awaitGone(path);
        assertThat(observer.zk().exists(root, false).getNumChildren()).isZero();
    }

    @Test
    void aSessionMovesToAnotherServerWithItsPassword() throws Exception {
        try (TcpProxy proxy = TcpProxy.to(ensemble.member(1).clientPort());
                StockClient first = StockClient.connect(proxy.address(), StockClient.SESSION_TIMEOUT_MILLIS)) {
            String path = createEphemeral(first, "e");
            // Otherwise the first client takes the session back after a second.
            proxy.disconnect();
            try (StockClient second = attach(first.zk(), first.zk().getSessionPasswd(), 2)) {
                second.awaitConnected();
                assertThat(second.zk().getSessionId()).isEqualTo(first.zk().getSessionId());
                assertThat(second.zk().exists(path, false).getEphemeralOwner())
                        .isEqualTo(first.zk().getSessionId());
                assertThat(second.zk().setData(path, new byte[] {1}, 0).getVersion())
                        .isEqualTo(1);
            }
            awaitGone(path);
        }
    }

    @Test
    void aWrongPasswordEndsTheAttemptAndNotTheSession() throws Exception {
        try (StockClient owner = StockClient.connect(ensemble.member(1))) {
            String path = createEphemeral(owner, "e");
            try (StockClient thief = attach(owner.zk(), new byte[16], 2)) {
                thief.awaitEvent(KeeperState.Expired);
                assertThatThrownBy(() -> thief.zk().exists("/", false))
                        .isInstanceOf(KeeperException.SessionExpiredException.class);
            }
            assertThat(owner.zk().exists(path, false)).isNotNull();
        }
    }

    @Test
    void aSilentSessionExpiresNotBeforeItsTimeoutAndTakesItsEphemeralsAlong() throws Exception {
        String path = root + "/e";
        long lastPingNanos;
        try (var silent = new RawSession(ensemble.member(3), SHORT_MILLIS)) {
            assertThat(silent.timeoutMillis()).isEqualTo(SHORT_MILLIS);
            silent.createEphemeral(path);
            lastPingNanos = System.nanoTime();
            silent.ping();
            observer.zk().sync(path);
            awaitGone(path);
        }
        long livedMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - lastPingNanos);
        assertThat(livedMillis).isGreaterThanOrEqualTo(SHORT_MILLIS);
    }

    @Test
    void pingsKeepASessionAliveThroughAnyServer() throws Exception {
        try (StockClient idle1 = StockClient.connect(ensemble.member(1).address(), SHORT_MILLIS * 2);
                StockClient idle2 = StockClient.connect(ensemble.member(2).address(), SHORT_MILLIS * 2);
                StockClient idle3 = StockClient.connect(ensemble.member(3).address(), SHORT_MILLIS * 2)) {
            String path1 = createEphemeral(idle1, "1");
            String path2 = createEphemeral(idle2, "2");
            String path3 = createEphemeral(idle3, "3");
            // An idle session with the same timeout serves as the clock.
            try (var clock = new RawSession(ensemble.member(1), SHORT_MILLIS * 2)) {
                clock.createEphemeral(root + "/clock");
                awaitSeen(root + "/clock");
                awaitGone(root + "/clock");
            }
            assertThat(observer.zk().getChildren(root, false)).containsExactlyInAnyOrder("1", "2", "3");
            assertThat(idle1.zk().exists(path1, false)).isNotNull();
            assertThat(idle2.zk().exists(path2, false)).isNotNull();
            assertThat(idle3.zk().exists(path3, false)).isNotNull();
        }
    }

    @Test
    void aBrokenConnectionIsReplacedByOneToAnotherServer() throws Exception {
        try (TcpProxy first = TcpProxy.to(ensemble.member(1).clientPort());
                TcpProxy second = TcpProxy.to(ensemble.member(2).clientPort())) {
            second.disconnect();
            String both = first.address() + "," + second.address();
            try (StockClient client = StockClient.connect(both, 20_000)) {
                long id = client.zk().getSessionId();
                String path = createEphemeral(client, "e");
                first.disconnect();
                second.heal();
                client.awaitEvent(KeeperState.Disconnected);
                client.awaitConnected();
                assertThat(client.zk().getSessionId()).isEqualTo(id);
                assertThat(client.zk().exists(path, false).getEphemeralOwner()).isEqualTo(id);
            }
        }
    }

    @Test
    void aClientThatReconnectsTooLateFindsItsSessionExpired() throws Exception {
        try (TcpProxy proxy = TcpProxy.to(ensemble.member(2).clientPort())) {
            try (StockClient client = StockClient.connect(proxy.address(), SHORT_MILLIS)) {
                String path = createEphemeral(client, "e");
                proxy.disconnect();
                awaitGone(path);
                proxy.heal();
                client.awaitEvent(KeeperState.Expired);
            }
        }
    }
}
