package io.quorate.acceptance.membership;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Agreement;
import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.harness.TreeImage;
import io.quorate.acceptance.harness.Variants;
import io.quorate.harness.Eventually;
import io.quorate.harness.Ports;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.admin.ZooKeeperAdmin;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Observers that connect to followers (observer masters), with Quorate and ZooKeeper in either role.
final class ObserverMastersTest extends OnTestbed {
    /// Servers 4 and 5 observe.
    @ParameterizedTest
    @MethodSource(Variants.FLAVOR_PAIRS)
    void observersFollowFollowers(Flavor voters, Flavor observers) throws Exception {
        List<Flavor> flavors = List.of(voters, voters, voters, observers, observers);
        Ensemble ensemble = testbed.ensemble(
                new Ensemble.Plan(flavors, 5, Set.of(4, 5)),
                Map.of(
                        "observerMasterPort", Integer.toString(Ports.reserve(List.of(0))),
                        "reconfigEnabled", "true",
                        "standaloneEnabled", "false",
                        "skipACL", "yes"));
        // An observer that no follower accepts yet would go to the leader.
        List<Member> voting = ensemble.members().subList(0, 3);
        voting.forEach(Member::start);
        voting.forEach(Member::awaitServing);
        ensemble.members().subList(3, 5).forEach(Member::start);
        ensemble.awaitServing();
        Member observer = ensemble.member(4);
        Member master = masterOf(ensemble, observer);
        assertThat(master).isNotEqualTo(ensemble.leader());
        assertThat(master.metric("zk_synced_observers")).isPositive();

        try (StockClient client = StockClient.connect(ensemble.members().subList(3, 5));
                StockClient writer = StockClient.connect(ensemble.leader())) {
            client.create("/alive", CreateMode.EPHEMERAL);
            showsWhatWasWritten(client, writer, "/first");

            master.kill();
            Eventually.passes(
                    "its observer goes to another",
                    () -> assertThat(masterOf(ensemble, observer)).isNotEqualTo(master));
            ensemble.awaitServing();
            client.awaitConnected();
            Eventually.passes("the session goes on", () -> showsWhatWasWritten(client, writer, "/second"));
            assertThat(writer.zk().exists("/alive", false).getEphemeralOwner())
                    .isEqualTo(client.zk().getSessionId());
            master.start();
            ensemble.awaitServing();
        }
        leave(ensemble.member(5), observer);
        TreeImage image = Agreement.assertSameTrees(ensemble);
        assertThat(image.znodes()).containsKeys("/first", "/second").doesNotContainKey("/alive");
    }

    /// A read after a sync at an observer shows what was written elsewhere before.
    private static void showsWhatWasWritten(StockClient observer, StockClient elsewhere, String path) throws Exception {
        if (elsewhere.zk().exists(path, false) == null) {
            elsewhere.create(path);
        }
        observer.zk().sync("/");
        assertThat(observer.zk().exists(path, false)).isNotNull();
    }

    /// The remaining observer learns of the reconfiguration from its master.
    private static void leave(Member leaving, Member staying) throws Exception {
        leaving.stop();
        try (StockClient client = StockClient.connect(staying)) {
            ZooKeeperAdmin admin = client.admin();
            byte[] _ = admin.reconfigure(null, Integer.toString(leaving.id()), null, -1, new Stat());
            admin.sync("/zookeeper/config");
            assertThat(new String(admin.getConfig(false, null), UTF_8))
                    .contains("server." + staying.id() + "=")
                    .doesNotContain("server." + leaving.id() + "=");
        }
        assertThat(staying.ask("conf")).doesNotContain("server." + leaving.id() + "=");
    }

    private static Member masterOf(Ensemble ensemble, Member observer) throws IOException {
        return ensemble.member((int) observer.metric("zk_observer_master_id"));
    }
}
