package io.quorate.acceptance.clients;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.RawSession;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.harness.StockClient.Events;
import io.quorate.acceptance.harness.Testbed;
import io.quorate.harness.Eventually;
import io.quorate.harness.TcpProxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// A session across the servers of an ensemble: its timeout, its pings and its watches. The package `clients` tests
/// the rest of the client's API.
final class JavaClientSessionsTest extends OnTestbed {
    @RegisterExtension
    static final Testbed shared = new Testbed();

    /// The shortest session timeout. It outlasts a stall of the machine.
    private static final int SHORT_MILLIS = 6_000;

    /// A stall of the machine causes no election. With short ticks, the leader learns of a client's ping soon.
    private static final Map<String, String> SETTINGS = Map.of(
            "minSessionTimeout", Integer.toString(SHORT_MILLIS),
            "leaderTimeoutMillis", "8000",
            "tickTime", "500",
            "initLimit", "40",
            "syncLimit", "20");

    private static Ensemble ensemble;
    private static StockClient actor;

    private String root = "";

    @BeforeAll
    static void startEnsemble() {
        ensemble = shared.ensemble(3, SETTINGS).start();
        actor = shared.connect(ensemble.member(1));
    }

    @BeforeEach
    void takeASubtree() throws Exception {
        root = actor.create("/sessions-", CreateMode.PERSISTENT_SEQUENTIAL);
    }

    @Test
    void timeoutsAreNegotiatedWithinTheLimitsOfTheServer() throws Exception {
        // ZooKeeper's client would give up if the handshake took longer than so short a timeout.
        try (var hasty = new RawSession(ensemble.member(1), 900);
                StockClient patient = StockClient.connect(ensemble.connectString(), 1_000_000);
                StockClient usual = StockClient.connect(ensemble.connectString(), 12_345)) {
            assertThat(hasty.timeoutMillis()).isEqualTo(SHORT_MILLIS);
            assertThat(patient.zk().getSessionTimeout()).isEqualTo(60_000);
            assertThat(usual.zk().getSessionTimeout()).isEqualTo(12_345);
            assertThat(usual.zk().getSessionId())
                    .isNotEqualTo(patient.zk().getSessionId())
                    .isNotZero();
        }
    }

    @Test
    void pingsKeepASessionAliveThroughAnyServerAndASilentOneExpiresAfterItsTimeout() throws Exception {
        // ZooKeeper's client pings only every third of the timeout, which would leave too little for a stall.
        List<RawSession> pinging = new ArrayList<>();
        for (Member member : ensemble.members()) {
            pinging.add(testbed.closing(new RawSession(member, SHORT_MILLIS)));
            pinging.getLast().createEphemeral(root + "/" + member.id());
        }
        var silent = testbed.closing(new RawSession(ensemble.member(3), SHORT_MILLIS));
        silent.createEphemeral(root + "/silent");
        long lastPingNanos = System.nanoTime();
        silent.ping();
        actor.zk().sync(root);

        Eventually.holds("the silent session expires", () -> {
            for (RawSession session : pinging) {
                session.ping();
            }
            return actor.zk().exists(root + "/silent", false) == null;
        });

        assertThat(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - lastPingNanos))
                .isGreaterThanOrEqualTo(SHORT_MILLIS);
        assertThat(actor.zk().getChildren(root, false)).containsExactlyInAnyOrder("1", "2", "3");
    }

    @Test
    void systemZnodesAreThere() throws Exception {
        assertThat(actor.zk().getChildren("/zookeeper", false)).containsExactlyInAnyOrder("config", "quota");
        assertThat(actor.zk().getConfig(false, null)).asString(UTF_8).contains("server.1=", "server.3=", "version=0");
    }

    @Test
    void anEventComesBeforeTheReplyThatShowsTheChange() throws Exception {
        StockClient watching = testbed.connect(ensemble.member(2));
        watching.zk().getData(root, true, null);

        set("");

        Eventually.holds("the change is visible", () -> {
            // A synchronous call could return before the client's event thread has delivered the event.
            var version = new CompletableFuture<Integer>();
            watching.zk()
                    .exists(
                            root,
                            false,
                            (_, _, _, stat) -> version.complete(stat == null ? -1 : stat.getVersion()),
                            null);
            return version.get() == 1;
        });
        assertThat(watching.events().ofZnodes()).containsExactly("NodeDataChanged " + root);
    }

    @Test
    void watchesMoveToAnotherServerAndRepeatNoEvent() throws Exception {
        create("/data");
        create("/children");
        create("/quiet");
        try (TcpProxy first = TcpProxy.to(ensemble.member(1).clientPort());
                TcpProxy second = TcpProxy.to(ensemble.member(3).clientPort())) {
            second.disconnect();
            try (StockClient client = StockClient.connect(first.address() + "," + second.address(), 30_000)) {
                var data = new Events();
                var exists = new Events();
                var children = new Events();
                var quiet = new Events();
                var persistent = new Events();
                var recursive = new Events();
                client.zk().getData(root + "/data", data, null);
                client.zk().exists(root + "/exists", exists);
                client.zk().getChildren(root + "/children", children);
                client.zk().getData(root + "/quiet", quiet, null);
                client.zk().addWatch(root + "/quiet", persistent, AddWatchMode.PERSISTENT);
                client.zk().addWatch(root + "/children", recursive, AddWatchMode.PERSISTENT_RECURSIVE);
                // Events do not advance the zxid that the client sends with its watches.
                set("/children");
                Eventually.holds(
                        "the first event arrives", () -> !recursive.ofZnodes().isEmpty());
                first.disconnect();
                client.awaitEvent(KeeperState.Disconnected);
                set("/data");
                create("/exists");
                create("/children/missed");
                set("/children/missed");
                delete("/children/missed");
                second.heal();
                client.awaitConnected();
                Eventually.holds(
                        "the missed events arrive",
                        () -> !data.ofZnodes().isEmpty()
                                && !exists.ofZnodes().isEmpty()
                                && !children.ofZnodes().isEmpty());
                assertThat(data.ofZnodes()).containsExactly("NodeDataChanged " + root + "/data");
                assertThat(exists.ofZnodes()).containsExactly("NodeCreated " + root + "/exists");
                assertThat(children.ofZnodes()).containsExactly("NodeChildrenChanged " + root + "/children");
                assertThat(quiet.ofZnodes()).isEmpty();
                set("/quiet");
                create("/children/heard");
                Eventually.holds(
                        "the other watches fire at the new server",
                        () -> !quiet.ofZnodes().isEmpty()
                                && !persistent.ofZnodes().isEmpty()
                                && recursive.ofZnodes().contains("NodeCreated " + root + "/children/heard"));
                assertThat(persistent.ofZnodes()).containsExactly("NodeDataChanged " + root + "/quiet");
                assertThat(recursive.ofZnodes())
                        .containsExactly(
                                "NodeDataChanged " + root + "/children", "NodeCreated " + root + "/children/heard");
            }
        }
    }

    private void create(String path) throws Exception {
        actor.create(root + path);
    }

    private void set(String path) throws Exception {
        actor.zk().setData(root + path, new byte[] {1}, -1);
    }

    private void delete(String path) throws Exception {
        actor.zk().delete(root + path, -1);
    }
}
