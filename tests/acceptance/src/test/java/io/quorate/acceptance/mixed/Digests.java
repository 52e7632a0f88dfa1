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

/// Every server remembers what its tree added up to after each txn whose zxid is a multiple of 128. Whoever holds the
/// same has the same to tell, zxid by zxid.
final class Digests {
    /// Of each client. A turn takes eight txns; some more come from sessions and from what ends by itself.
    private static final int TURNS = 12;

    /// So many zxids that are told of pass while the clients of three servers write.
    private static final int TOLD = 2;

    private Digests() {}

    /// While leaders die and come back as followers.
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

    /// Has clients of all servers write whatever there is, and compares what the servers tell afterwards.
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
                Eventually.holds("what is brief is gone", () -> isTidy(client.zk(), root));
            }
        }
        long since = before;
        Eventually.passes("all servers tell of the same", () -> {
            Map<Long, TreeSet<Long>> byZxid = new TreeMap<>();
            Map<Member, Long> told = new HashMap<>();
            for (Member member : ensemble.members()) {
                member.digests().forEach((zxid, digest) -> {
                    byZxid.computeIfAbsent(zxid, _ -> new TreeSet<>()).add(digest);
                    told.merge(member, zxid > since ? 1L : 0L, Long::sum);
                });
            }
            assertThat(byZxid)
                    .as("digests by zxid")
                    .allSatisfy((_, digests) -> assertThat(digests).hasSize(1));
            assertThat(told).hasSize(ensemble.members().size());
            assertThat(new TreeSet<>(told.values())).hasSize(1).allMatch(times -> times >= TOLD);
        });
    }

    private static String write(ZooKeeper zk) throws Exception {
        String root = Clients.create(zk, "/digests-", CreateMode.PERSISTENT_SEQUENTIAL);
        for (int i = 0; i < TURNS; i++) {
            String path = Clients.create(zk, root + "/n-", CreateMode.PERSISTENT_SEQUENTIAL);
            Stat _ = zk.setData(path, new byte[i], 0);
            var _ = zk.multi(List.of(
                    Op.create(path + "/m", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT),
                    Op.setData(root, new byte[i], i),
                    Op.check(path, 1)));
            // Refused, and a txn all the same.
            assertThatThrownBy(() -> zk.multi(List.of(Op.delete(path + "/m", 0), Op.check(path, 7))))
                    .isInstanceOf(KeeperException.BadVersionException.class);
            Clients.create(zk, path + "/e", CreateMode.EPHEMERAL);
            String _ = zk.create(
                    path + "/brief", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_WITH_TTL, new Stat(), 200);
            zk.delete(path + "/m", 0);
            Stat _ = zk.setACL(path, Ids.READ_ACL_UNSAFE, 0);
        }
        return root;
    }

    private static boolean isTidy(ZooKeeper zk, String root) throws Exception {
        for (String child : zk.getChildren(root, false)) {
            if (zk.exists(root + "/" + child + "/brief", false) != null) {
                return false;
            }
        }
        return true;
    }
}
