package io.quorate.acceptance.memory;

import static io.quorate.acceptance.harness.Flavor.APACHE;
import static io.quorate.acceptance.harness.Flavor.QUORATE;
import static io.quorate.acceptance.harness.KeeperAssertions.assertFails;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Archive;
import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.harness.Eventually;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.Test;

/// A parent with more children than fit in one reply: ZooKeeper's unmodified client lists them page by page.
final class ManyChildrenTest extends OnTestbed {
    private static final int MANY = 20_000;
    private static final int BATCH = 1_000;
    private static final String PARTS = "/zookeeper_children";

    private static void create(ZooKeeper zk, int count) throws Exception {
        String _ = zk.create("/app", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        String _ = zk.create("/app/members", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        for (int from = 0; from < count; from += BATCH) {
            List<Op> creations = new ArrayList<>();
            for (int i = from; i < from + BATCH; i++) {
                creations.add(Op.create(
                        "/app/members/m-%0125d".formatted(i), null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT));
            }
            assertThat(zk.multi(creations)).hasSize(BATCH);
        }
    }

    /// Each page starts after the last name of the previous page. An empty page is the end.
    private static List<String> listInPages(ZooKeeper zk, String parent) throws Exception {
        List<String> all = new ArrayList<>();
        List<String> part = zk.getChildren(parent + PARTS, false);
        while (!part.isEmpty()) {
            all.addAll(part);
            part = zk.getChildren(parent + PARTS + "/" + part.getLast(), false);
        }
        return all;
    }

    @Test
    void aStockClientListsMoreThanItCouldReadAtOnce() throws Exception {
        Ensemble ensemble = testbed.ensemble(List.of(QUORATE), Map.of()).start();
        Member server = ensemble.member(1);
        try (StockClient client = StockClient.connect(server)) {
            create(client.zk(), MANY);
            assertFails(Code.CONNECTIONLOSS, () -> client.zk().getChildren("/app/members", false));
            // The client fails the request before it changes its state, so it may still seem connected.
            Eventually.holds(
                    "the client has connected again",
                    () -> client.events().states().size() >= 3);
            client.awaitConnected();
            assertThat(client.zk().exists("/app/members" + PARTS, false)).isNull();
            assertFails(Code.BADARGUMENTS, () -> client.zk().getChildren("/app/members" + PARTS, true));
        }
        try (StockClient client = StockClient.connect(server.address() + "/app", 20_000)) {
            ZooKeeper chrooted = client.zk();
            List<String> all = listInPages(chrooted, "/members");
            assertThat(all).hasSize(MANY).isSorted().doesNotHaveDuplicates();
            Stat stat = new Stat();
            List<String> _ = chrooted.getChildren("/members" + PARTS, false, stat);
            assertThat(stat).isEqualTo(chrooted.exists("/members", false));
            assertFails(Code.NONODE, () -> listInPages(chrooted, "/missing"));
        }
        String listed = Archive.script("zkCli.sh", "-server", server.address(), "ls", "/app/members")
                .run()
                .succeeded();
        assertThat(listed.split(", ", -1)).hasSize(MANY);
    }

    /// ZooKeeper replies NONODE for such a path, so a client learns from its first request that there is no paging.
    @Test
    void inAMixedEnsembleOnlyQuorateListsInPages() throws Exception {
        Ensemble ensemble =
                testbed.ensemble(List.of(QUORATE, APACHE, APACHE), Map.of()).start();
        try (StockClient ours = StockClient.connect(ensemble.member(1));
                StockClient theirs = StockClient.connect(ensemble.member(2))) {
            create(theirs.zk(), 2 * BATCH);
            ours.zk().sync("/", (_, _, _) -> {}, null);
            Set<String> all = new HashSet<>(theirs.zk().getChildren("/app/members", false));
            assertThat(listInPages(ours.zk(), "/app/members")).hasSameElementsAs(all);
            assertFails(Code.NONODE, () -> listInPages(theirs.zk(), "/app/members"));
        }
    }
}
