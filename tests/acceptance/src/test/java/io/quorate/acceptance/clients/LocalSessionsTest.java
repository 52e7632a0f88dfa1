package io.quorate.acceptance.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.harness.Variants;
import io.quorate.harness.Eventually;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Local sessions at leaders and followers, in mixed ensembles.
final class LocalSessionsTest extends OnTestbed {

    private static final Map<String, String> LOCAL = Map.of("localSessionsEnabled", "true");
    private static final Map<String, String> UPGRADABLE =
            Map.of("localSessionsEnabled", "true", "localSessionsUpgradingEnabled", "true");

    private static Op creation(String path, CreateMode mode) {
        return Op.create(path, new byte[0], Ids.OPEN_ACL_UNSAFE, mode);
    }

    private static long count(Member member, String what) throws IOException {
        return member.metric("zk_" + what + "_sessions");
    }

    /// Server 2 leads, and the others have the other flavor.
    private Ensemble mixed(Flavor leader, Map<String, String> settings) {
        return testbed.ensemble(List.of(leader.other(), leader, leader.other()), settings)
                .startLedBy(2);
    }

    private static void ownsNothing(Member member) throws Exception {
        try (StockClient client = StockClient.connect(member)) {
            assertThat(count(member, "local")).isOne();
            String path = client.create("/of-" + member.id());
            assertThatThrownBy(() -> client.create(path + "/e", CreateMode.EPHEMERAL))
                    .isInstanceOf(KeeperException.EphemeralOnLocalSessionException.class);
            assertThatThrownBy(() -> client.create(path + "/e", CreateMode.EPHEMERAL_SEQUENTIAL))
                    .isInstanceOf(KeeperException.EphemeralOnLocalSessionException.class);
            assertThatThrownBy(() -> client.zk()
                            .multi(List.of(
                                    creation(path + "/a", CreateMode.PERSISTENT),
                                    creation(path + "/e", CreateMode.EPHEMERAL))))
                    .isInstanceOf(KeeperException.class);
            client.create(path + "/container", CreateMode.CONTAINER);
            assertThat(client.zk().getChildren(path, true)).containsExactly("container");
            client.zk().setData(path, new byte[] {1}, 0);
            client.zk().delete(path + "/container", -1);
            Eventually.holds("a watch fires", () -> client.events().ofZnodes().size() == 1);
        }
        Eventually.holds("closed without a txn", () -> count(member, "local") == 0);
    }

    private static void upgrades(Ensemble ensemble) throws Exception {
        for (Member member : ensemble.members()) {
            for (int position : Variants.of(List.of(-1, 1), List.of(0, 2))) {
                String path = "/upgraded-%d-%d".formatted(member.id(), position);
                try (StockClient client = StockClient.connect(member)) {
                    ZooKeeper zk = client.zk();
                    client.create(path);
                    long before = count(member, "global");
                    if (position < 0) {
                        client.create(path + "/e", CreateMode.EPHEMERAL);
                    } else {
                        List<Op> parts = new ArrayList<>();
                        for (int i = 0; i < 3; i++) {
                            parts.add(creation(
                                    path + (i == position ? "/e" : "/p" + i),
                                    i == position ? CreateMode.EPHEMERAL : CreateMode.PERSISTENT));
                        }
                        assertThat(zk.multi(parts)).hasSize(3);
                    }
                    assertThat(zk.exists(path + "/e", false).getEphemeralOwner())
                            .isEqualTo(zk.getSessionId());
                    assertThat(count(member, "global")).isEqualTo(before + 1);
                }
                try (StockClient other = StockClient.connect(ensemble.member(1))) {
                    Eventually.holds(
                            "the ephemeral znode is deleted", () -> other.zk().exists(path + "/e", false) == null);
                }
            }
        }
        for (Member member : ensemble.members()) {
            Eventually.holds("no global session is left", () -> count(member, "global") == 0);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"QUORATE", "APACHE"})
    void ephemeralsAreRefusedAlikeInMixedEnsembles(Flavor leader) throws Exception {
        for (Member member : mixed(leader, LOCAL).members()) {
            ownsNothing(member);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"QUORATE", "APACHE"})
    void sessionsAreUpgradedInMixedEnsembles(Flavor leader) throws Exception {
        Ensemble ensemble = mixed(leader, UPGRADABLE);
        upgrades(ensemble);

        StockClient client = testbed.closing(StockClient.connect(ensemble.member(1)));
        client.create("/survives", CreateMode.EPHEMERAL);
        ensemble.member(1).kill();
        StockClient moved = testbed.closing(client.attachAt(ensemble.leader()));
        moved.awaitConnected();
        moved.assertOwns("/survives");
    }
}
