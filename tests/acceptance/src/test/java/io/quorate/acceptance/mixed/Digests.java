package io.quorate.acceptance.mixed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.harness.Eventually;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

/// Every server keeps its tree digest for each zxid that is a multiple of 128. Servers with the same data must
/// report the same digests.
final class Digests {
    /// Rounds per client. A round takes eight txns; sessions and expired TTLs add a few.
    private static final int TURNS = 12;

    /// The writes through three servers pass at least this many recorded zxids.
    private static final int MIN_RECORDED = 2;

    private Digests() {}

    /// Compares digests while leaders are killed and return as followers.
    static void agreeThroughFailovers(Ensemble ensemble) throws Exception {
        for (int i = 0; i < 2; i++) {
            agreeAfterLoad(ensemble);
            Member leader = ensemble.leader();
            leader.kill();
            leader.start();
            ensemble.awaitServing();
        }
        agreeAfterLoad(ensemble);
    }

    /// Writes txns of all kinds through each server, then compares the digests.
    static void agreeAfterLoad(Ensemble ensemble) throws Exception {
        long before = 0;
        for (Member member : ensemble.members()) {
            for (long zxid : member.digests().keySet()) {
                before = Math.max(before, zxid);
            }
        }
        for (Member member : ensemble.members()) {
            try (StockClient client = StockClient.connect(member)) {
                String root = write(client.zk());
                Eventually.holds("the TTL znodes are gone", () -> ttlZnodesAreGone(client.zk(), root));
            }
        }
        long since = before;
        Eventually.passes("all servers report the same digests", () -> {
            Map<Long, TreeSet<Long>> byZxid = new TreeMap<>();
            Map<Member, Long> recorded = new HashMap<>();
            for (Member member : ensemble.members()) {
                member.digests().forEach((zxid, digest) -> {
                    byZxid.computeIfAbsent(zxid, _ -> new TreeSet<>()).add(digest);
                    recorded.merge(member, zxid > since ? 1L : 0L, Long::sum);
                });
            }
            assertThat(byZxid)
                    .as("digests by zxid")
                    .allSatisfy((_, digests) -> assertThat(digests).hasSize(1));
            assertThat(recorded).hasSize(ensemble.members().size());
            assertThat(new TreeSet<>(recorded.values())).hasSize(1).allMatch(times -> times >= MIN_RECORDED);
        });
    }

    private static String write(ZooKeeper zk) throws Exception {
        String root = ClientFeatures.create(zk, "/digests-", CreateMode.PERSISTENT_SEQUENTIAL);
        for (int i = 0; i < TURNS; i++) {
            String path = ClientFeatures.create(zk, root + "/n-", CreateMode.PERSISTENT_SEQUENTIAL);
            Stat _ = zk.setData(path, new byte[i], 0);
            var _ = zk.multi(List.of(
                    Op.create(path + "/m", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT),
                    Op.setData(root, new byte[i], i),
                    Op.check(path, 1)));
            // A failed multi is a txn, too.
            assertThatThrownBy(() -> zk.multi(List.of(Op.delete(path + "/m", 0), Op.check(path, 7))))
                    .isInstanceOf(KeeperException.BadVersionException.class);
            ClientFeatures.create(zk, path + "/e", CreateMode.EPHEMERAL);
            String _ = zk.create(
                    path + "/brief", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_WITH_TTL, new Stat(), 200);
            zk.delete(path + "/m", 0);
            Stat _ = zk.setACL(path, Ids.READ_ACL_UNSAFE, 0);
        }
        return root;
    }

    private static boolean ttlZnodesAreGone(ZooKeeper zk, String root) throws Exception {
        for (String child : zk.getChildren(root, false)) {
            if (zk.exists(root + "/" + child + "/brief", false) != null) {
                return false;
            }
        }
        return true;
    }
}
