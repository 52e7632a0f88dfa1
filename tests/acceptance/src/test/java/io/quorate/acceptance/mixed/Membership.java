package io.quorate.acceptance.mixed;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Agreement;
import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.harness.Testbed;
import io.quorate.acceptance.secure.QuorumSasl;
import io.quorate.acceptance.secure.QuorumTls;
import io.quorate.harness.Eventually;
import io.quorate.harness.Mode;
import io.quorate.harness.Ports;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.admin.ZooKeeperAdmin;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;

/// Features of membership, vote weights and authentication between servers. Each needs its own ensemble.
enum Membership {
    OBSERVERS("observers"),
    OBSERVER_MASTERS("observers that get their txns from a follower"),
    WEIGHTS("groups and weights"),
    RECONFIG("servers leave and join by `reconfig`"),
    REPLACEMENT("rolling migration and rollback"),
    TLS("TLS between servers"),
    SASL("SASL between servers");

    /// The features that are also tested with older releases.
    static final Set<Membership> WITH_EACH_RELEASE = Set.of(REPLACEMENT, TLS, SASL);

    private static final String OPERATOR = "super:secret";

    private final String title;

    Membership(String title) {
        this.title = title;
    }

    String title() {
        return title;
    }

    /// Creates the ensemble without starting it. Server 3 will lead.
    Ensemble ensemble(Testbed testbed, List<Flavor> three) throws Exception {
        return switch (this) {
            case OBSERVERS -> testbed.ensemble(withObserver(three, three.getFirst()), Map.of());
            // In a mixed ensemble, the observer's flavor differs from that of the followers.
            case OBSERVER_MASTERS ->
                testbed.ensemble(
                        withObserver(three, three.getLast()),
                        Map.of("observerMasterPort", Integer.toString(Ports.reserve(List.of(0)))));
            // The third server is a majority by itself.
            case WEIGHTS ->
                testbed.ensemble(three, Map.of("group.1", "1:2:3", "weight.1", "1", "weight.2", "1", "weight.3", "3"));
            case RECONFIG -> testbed.ensemble(three, reconfigurable());
            case REPLACEMENT -> testbed.ensemble(three, Map.of("snapCount", "50"));
            case TLS -> QuorumTls.configure(testbed.ensemble(three, Map.of("sslQuorum", "true")));
            case SASL -> QuorumSasl.configure(testbed.ensemble(three, QuorumSasl.REQUIRED));
        };
    }

    private static Ensemble.Plan withObserver(List<Flavor> three, Flavor observer) {
        var flavors = new ArrayList<>(three);
        flavors.add(observer);
        return new Ensemble.Plan(flavors, flavors.size(), Set.of(4));
    }

    private static Map<String, String> reconfigurable() throws Exception {
        var settings = new HashMap<>(ClientFeatures.SETTINGS);
        settings.putAll(Map.of("reconfigEnabled", "true", "standaloneEnabled", "false"));
        settings.put("DigestAuthenticationProvider.superDigest", DigestAuthenticationProvider.generateDigest(OPERATOR));
        return settings;
    }

    void check(Ensemble ensemble) throws Exception {
        switch (this) {
            case OBSERVERS -> observe(ensemble);
            case OBSERVER_MASTERS -> {
                assertThat(ensemble.member(4).ask("mntr")).containsPattern("zk_observer_master_id\t[12]");
                observe(ensemble);
            }
            case WEIGHTS -> weigh(ensemble);
            case RECONFIG -> reconfigure(ensemble);
            case REPLACEMENT -> replace(ensemble);
            case TLS, SASL -> trust(ensemble);
        }
        Agreement.stopAndAssertSameData(ensemble);
    }

    private static void observe(Ensemble ensemble) throws Exception {
        Member observer = ensemble.member(4);
        assertThat(observer.mode()).contains(Mode.OBSERVER);
        try (StockClient client = StockClient.connect(observer);
                StockClient other = StockClient.connect(ensemble.member(1))) {
            var events = new StockClient.Events();
            assertThat(client.zk().exists("/seen-by-the-observer", events)).isNull();
            other.create("/seen-by-the-observer");
            Eventually.holds("its watch fires", () -> events.ofZnodes().size() == 1);
            client.create("/by-the-observer", CreateMode.EPHEMERAL);
            other.zk().sync("/");
            assertThat(other.zk().exists("/by-the-observer", false).getEphemeralOwner())
                    .isEqualTo(client.zk().getSessionId());
            // An observer does not vote, so the quorum does not need it.
            observer.kill();
            ensemble.member(1).stop();
            ensemble.member(1).start();
            ensemble.awaitServing();
            StockClient.createThrough(ensemble.member(2), "/without-the-observer");
            observer.start();
            ensemble.awaitServing();
        }
        assertThat(observer.mode()).contains(Mode.OBSERVER);
    }

    private static void weigh(Ensemble ensemble) throws Exception {
        ensemble.member(1).kill();
        ensemble.member(2).kill();
        StockClient.createThrough(ensemble.member(3), "/heavy");
        ensemble.start();
        ensemble.member(3).kill();
        // Two of three are no majority any more.
        Eventually.holds(
                "nobody serves",
                () -> ensemble.member(1).mode().isEmpty()
                        && ensemble.member(2).mode().isEmpty());
        ensemble.start();
    }

    /// Each server restarts on its files as the other flavor, and later as its original one.
    private static void replace(Ensemble ensemble) throws Exception {
        List<Flavor> first = ensemble.members().stream().map(Member::flavor).toList();
        Flavor leader = first.getLast();
        Flavor follower = first.getFirst();
        try (StockClient client = StockClient.connect(ensemble.connectString(), 60_000)) {
            String kept = client.create("/kept", CreateMode.EPHEMERAL);
            for (List<Flavor> next : List.of(List.of(leader, leader, follower), first)) {
                for (Member member : ensemble.members()) {
                    member.stop();
                    member.start(next.get(member.id() - 1));
                    ensemble.awaitServing();
                    Eventually.passes("clients write", () -> {
                        client.awaitConnected();
                        for (int i = 0; i < 20; i++) {
                            client.create("/written-", CreateMode.PERSISTENT_SEQUENTIAL);
                        }
                    });
                    client.assertOwns(kept);
                }
            }
        }
    }

    /// Makes servers of each flavor connect to one another, for elections and as followers.
    private static void trust(Ensemble ensemble) throws Exception {
        ClientFeatures.exchange(ensemble);
        Failovers.killLeaders(ensemble);
    }

    private static void reconfigure(Ensemble ensemble) throws Exception {
        try (StockClient client = StockClient.connect(ensemble.member(2))) {
            leaveAndJoin(ensemble, client.admin());
        }
        if (ensemble.members().stream().map(Member::flavor).allMatch(Flavor::reportsDigests)) {
            AllKindsOfTxns.writeAndCompare(ensemble);
        }
    }

    private static void leaveAndJoin(Ensemble ensemble, ZooKeeperAdmin admin) throws Exception {
        Member leaving = ensemble.member(1);
        try (StockClient client = StockClient.connect(ensemble.members().subList(1, 3))) {
            admin.addAuthInfo("digest", OPERATOR.getBytes(UTF_8));
            client.create("/with-three");
            byte[] _ = admin.reconfigure(null, "1", null, -1, new Stat());
            assertThat(servers(client.zk())).isEqualTo(2);
            client.create("/with-two");
            // Succeeds once the server is synchronized as a non-voting follower.
            Eventually.passes("the server is added again", () -> {
                byte[] _ = admin.reconfigure(leaving.specification("participant"), null, null, -1, new Stat());
            });
            assertThat(servers(client.zk())).isEqualTo(3);
            leaving.awaitMode(Mode.FOLLOWER);
            client.create("/with-three-again");
        }
    }

    private static long servers(ZooKeeper zk) throws Exception {
        zk.sync("/zookeeper/config");
        return new String(zk.getConfig(false, null), UTF_8)
                .lines()
                .filter(line -> line.startsWith("server."))
                .count();
    }
}
