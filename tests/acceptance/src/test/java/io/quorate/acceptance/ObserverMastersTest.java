package io.quorate.acceptance;

import static io.quorate.acceptance.harness.Flavor.APACHE;
import static io.quorate.acceptance.harness.Flavor.QUORATE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.harness.Testbed;
import io.quorate.harness.Eventually;
import io.quorate.harness.Ports;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.admin.ZooKeeperAdmin;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Observers that connect to followers (observer masters), with Quorate and ZooKeeper in either role.
final class ObserverMastersTest {
    @RegisterExtension
    final Testbed testbed = new Testbed();

    @Test
    void oursFollowFollowersOfOurs() throws Exception {
        observe(QUORATE, QUORATE);
    }

    @Test
    void apachesFollowFollowersOfOurs() throws Exception {
        observe(QUORATE, APACHE);
    }

    @Test
    void oursFollowFollowersOfApaches() throws Exception {
        observe(APACHE, QUORATE);
    }

    /// Servers 4 and 5 observe.
    private void observe(Flavor voters, Flavor observers) throws Exception {
        List<Flavor> flavors = IntStream.rangeClosed(1, 5)
                .mapToObj(id -> id <= 3 ? voters : observers)
                .toList();
        Ensemble ensemble = testbed.ensemble(
                new Ensemble.Plan(flavors, 5, Set.of(4, 5)),
                Map.of(
                        "observerMasterPort", Integer.toString(Ports.reserve(List.of(0))),
                        "reconfigEnabled", "true",
                        "standaloneEnabled", "false",
                        "skipACL", "yes"));
        ensemble.start();
        Member observer = ensemble.member(4);
        Member master = masterOf(ensemble, observer);
        assertThat(master).isNotEqualTo(ensemble.leader());
        assertThat(number(master, "zk_synced_observers")).isPositive();

        try (StockClient client = StockClient.connect(ensemble.members().subList(3, 5));
                StockClient writer = StockClient.connect(ensemble.leader())) {
            create(client.zk(), "/alive", CreateMode.EPHEMERAL);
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
            create(elsewhere.zk(), path, CreateMode.PERSISTENT);
        }
        observer.zk().sync("/");
        assertThat(observer.zk().exists(path, false)).isNotNull();
    }

    /// The remaining observer learns of the reconfiguration from its master.
    private static void leave(Member leaving, Member staying) throws Exception {
        leaving.stop();
        var admin = new ZooKeeperAdmin(staying.address(), StockClient.SESSION_TIMEOUT_MILLIS, _ -> {});
        try {
            Eventually.holds("connected to " + staying, () -> admin.getState() == ZooKeeper.States.CONNECTED);
            byte[] _ = admin.reconfigure(null, Integer.toString(leaving.id()), null, -1, new Stat());
            admin.sync("/zookeeper/config");
            assertThat(new String(admin.getConfig(false, null), UTF_8))
                    .contains("server." + staying.id() + "=")
                    .doesNotContain("server." + leaving.id() + "=");
        } finally {
            admin.close();
        }
        assertThat(staying.ask("conf")).doesNotContain("server." + leaving.id() + "=");
    }

    private static Member masterOf(Ensemble ensemble, Member observer) throws IOException {
        return ensemble.member(number(observer, "zk_observer_master_id"));
    }

    private static int number(Member member, String key) throws IOException {
        return member.ask("mntr")
                .lines()
                .filter(line -> line.startsWith(key + "\t"))
                .mapToInt(line -> (int) Double.parseDouble(line.substring(line.indexOf('\t') + 1)))
                .findFirst()
                .orElseThrow(() -> new AssertionError(member + " does not say " + key));
    }

    private static void create(ZooKeeper zk, String path, CreateMode mode) throws Exception {
        String _ = zk.create(path, new byte[0], Ids.OPEN_ACL_UNSAFE, mode);
    }
}
