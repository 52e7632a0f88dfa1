package io.quorate.acceptance.mixed;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.Agreement;
import io.quorate.acceptance.TreeImage;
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
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.admin.ZooKeeperAdmin;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;

/// Features of membership, vote weights and authentication between servers. Each needs its own ensemble.
enum Membership {
    OBSERVERS("observers") {
        @Override
        Ensemble ensemble(Testbed testbed, List<Flavor> three) {
            var flavors = new ArrayList<>(three);
            flavors.add(three.getFirst());
            return testbed.ensemble(new Ensemble.Plan(flavors, flavors.size(), Set.of(4)), Map.of());
        }

        @Override
        void check(Ensemble ensemble) throws Exception {
            observe(ensemble);
        }
    },
    OBSERVER_MASTERS("observers that follow followers") {
        @Override
        Ensemble ensemble(Testbed testbed, List<Flavor> three) {
            var flavors = new ArrayList<>(three);
            // In a mixed ensemble, the observer's flavor differs from that of the followers.
            flavors.add(three.getLast());
            return testbed.ensemble(
                    new Ensemble.Plan(flavors, flavors.size(), Set.of(4)),
                    Map.of("observerMasterPort", Integer.toString(Ports.reserve(List.of(0)))));
        }

        @Override
        void check(Ensemble ensemble) throws Exception {
            assertThat(ensemble.member(4).ask("mntr")).containsPattern("zk_observer_master_id\t[12]");
            observe(ensemble);
        }
    },
    WEIGHTS("groups and weights") {
        @Override
        Ensemble ensemble(Testbed testbed, List<Flavor> three) {
            // The third server is a majority by itself.
            return testbed.ensemble(
                    three, Map.of("group.1", "1:2:3", "weight.1", "1", "weight.2", "1", "weight.3", "3"));
        }

        @Override
        void check(Ensemble ensemble) throws Exception {
            weigh(ensemble);
        }
    },
    RECONFIG("servers leave and join by `reconfig`") {
        @Override
        Ensemble ensemble(Testbed testbed, List<Flavor> three) throws Exception {
            return testbed.ensemble(
                    three,
                    Map.of(
                            "extendedTypesEnabled",
                            "true",
                            "znode.container.checkIntervalMs",
                            "500",
                            "admin.enableServer",
                            "true",
                            "reconfigEnabled",
                            "true",
                            "standaloneEnabled",
                            "false",
                            "DigestAuthenticationProvider.superDigest",
                            DigestAuthenticationProvider.generateDigest(OPERATOR)));
        }

        @Override
        void check(Ensemble ensemble) throws Exception {
            reconfigure(ensemble);
        }
    },
    REPLACEMENT("servers are replaced one by one, and back") {
        @Override
        Ensemble ensemble(Testbed testbed, List<Flavor> three) {
            return testbed.ensemble(three, Map.of("snapCount", "50"));
        }

        @Override
        void check(Ensemble ensemble) throws Exception {
            replace(ensemble);
        }
    },
    TLS("TLS between servers") {
        @Override
        Ensemble ensemble(Testbed testbed, List<Flavor> three) throws Exception {
            return QuorumTls.configure(testbed.ensemble(three, Map.of("sslQuorum", "true")));
        }

        @Override
        void check(Ensemble ensemble) throws Exception {
            trust(ensemble);
        }
    },
    SASL("SASL between servers") {
        @Override
        Ensemble ensemble(Testbed testbed, List<Flavor> three) throws Exception {
            return QuorumSasl.configure(testbed.ensemble(three, QuorumSasl.REQUIRED));
        }

        @Override
        void check(Ensemble ensemble) throws Exception {
            trust(ensemble);
        }
    };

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
    abstract Ensemble ensemble(Testbed testbed, List<Flavor> three) throws Exception;

    abstract void check(Ensemble ensemble) throws Exception;

    private static void observe(Ensemble ensemble) throws Exception {
        Member observer = ensemble.member(4);
        assertThat(observer.mode()).contains(Mode.OBSERVER);
        try (StockClient client = StockClient.connect(observer);
                StockClient other = StockClient.connect(ensemble.member(1))) {
            var events = new StockClient.Events();
            assertThat(client.zk().exists("/seen-by-the-observer", events)).isNull();
            ClientFeatures.create(other.zk(), "/seen-by-the-observer", CreateMode.PERSISTENT);
            Eventually.holds("its watch fires", () -> events.ofZnodes().size() == 1);
            ClientFeatures.create(client.zk(), "/by-the-observer", CreateMode.EPHEMERAL);
            other.zk().sync("/");
            assertThat(other.zk().exists("/by-the-observer", false).getEphemeralOwner())
                    .isEqualTo(client.zk().getSessionId());
            // An observer does not vote, so the quorum does not need it.
            observer.kill();
            ensemble.member(1).stop();
            ensemble.member(1).start();
            ensemble.awaitServing();
            try (StockClient writer = StockClient.connect(ensemble.member(2))) {
                ClientFeatures.create(writer.zk(), "/without-the-observer", CreateMode.PERSISTENT);
            }
            observer.start();
            ensemble.awaitServing();
        }
        assertThat(observer.mode()).contains(Mode.OBSERVER);
        agree(ensemble);
    }

    private static void weigh(Ensemble ensemble) throws Exception {
        ensemble.member(1).kill();
        ensemble.member(2).kill();
        try (StockClient client = StockClient.connect(ensemble.member(3))) {
            ClientFeatures.create(client.zk(), "/heavy", CreateMode.PERSISTENT);
        }
        ensemble.start();
        ensemble.member(3).kill();
        // Two of three are no majority any more.
        Eventually.holds(
                "nobody serves",
                () -> ensemble.member(1).mode().isEmpty()
                        && ensemble.member(2).mode().isEmpty());
        ensemble.start();
        agree(ensemble);
    }

    /// Each server restarts on its files as the other flavor, and later as its original one.
    private static void replace(Ensemble ensemble) throws Exception {
        List<Flavor> first = ensemble.members().stream().map(Member::flavor).toList();
        Flavor leader = first.getLast();
        Flavor follower = first.getFirst();
        try (StockClient client = StockClient.connect(ensemble.connectString(), 60_000)) {
            String kept = ClientFeatures.create(client.zk(), "/kept", CreateMode.EPHEMERAL);
            for (List<Flavor> next : List.of(List.of(leader, leader, follower), first)) {
                for (Member member : ensemble.members()) {
                    member.stop();
                    member.start(next.get(member.id() - 1));
                    ensemble.awaitServing();
                    Eventually.passes("clients write", () -> {
                        client.awaitConnected();
                        for (int i = 0; i < 20; i++) {
                            ClientFeatures.create(client.zk(), "/written-", CreateMode.PERSISTENT_SEQUENTIAL);
                        }
                    });
                    assertThat(client.zk().exists(kept, false).getEphemeralOwner())
                            .isEqualTo(client.zk().getSessionId());
                }
            }
        }
        agree(ensemble);
    }

    /// Makes servers of each flavor connect to one another, for elections and as followers.
    private static void trust(Ensemble ensemble) throws Exception {
        ClientFeatures.exchange(ensemble);
        Failovers.killLeaders(ensemble);
        agree(ensemble);
    }

    private static void reconfigure(Ensemble ensemble) throws Exception {
        var admin = new ZooKeeperAdmin(ensemble.member(2).address(), 30_000, _ -> {});
        try {
            leaveAndJoin(ensemble, admin);
        } finally {
            admin.close();
        }
        if (ensemble.members().stream().map(Member::flavor).allMatch(Flavor::reportsDigests)) {
            Digests.agreeAfterLoad(ensemble);
        }
        agree(ensemble);
    }

    private static void leaveAndJoin(Ensemble ensemble, ZooKeeperAdmin admin) throws Exception {
        Member leaving = ensemble.member(1);
        try (StockClient client = StockClient.connect(ensemble.members().subList(1, 3))) {
            admin.addAuthInfo("digest", OPERATOR.getBytes(UTF_8));
            ClientFeatures.create(client.zk(), "/with-three", CreateMode.PERSISTENT);
            byte[] _ = admin.reconfigure(null, "1", null, -1, new Stat());
            assertThat(servers(client.zk())).isEqualTo(2);
            ClientFeatures.create(client.zk(), "/with-two", CreateMode.PERSISTENT);
            // Succeeds once the server is synchronized as a non-voting follower.
            Eventually.passes("it may join", () -> {
                byte[] _ = admin.reconfigure(leaving.specification("participant"), null, null, -1, new Stat());
            });
            assertThat(servers(client.zk())).isEqualTo(3);
            Eventually.holds("it has a vote", () -> leaving.mode().equals(Optional.of(Mode.FOLLOWER)));
            ClientFeatures.create(client.zk(), "/with-three-again", CreateMode.PERSISTENT);
        }
    }

    private static long servers(ZooKeeper zk) throws Exception {
        zk.sync("/zookeeper/config");
        return new String(zk.getConfig(false, null), UTF_8)
                .lines()
                .filter(line -> line.startsWith("server."))
                .count();
    }

    private static void agree(Ensemble ensemble) throws Exception {
        TreeImage image = Agreement.assertSameTrees(ensemble);
        ensemble.stop();
        Agreement.assertFilesMatch(ensemble, image);
    }
}
