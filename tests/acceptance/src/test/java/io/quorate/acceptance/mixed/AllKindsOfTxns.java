package io.quorate.acceptance.mixed;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.load.Digests;
import io.quorate.acceptance.load.Parallel;
import io.quorate.harness.Eventually;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

/// Writes txns of all kinds through each server. The servers must then report the same digests.
final class AllKindsOfTxns {
    /// Rounds per client. A round takes eight txns; sessions and expired TTLs add a few.
    private static final int TURNS = 12;

    private AllKindsOfTxns() {}

    static void writeAndCompare(Ensemble ensemble) throws Exception {
        long before = Digests.newestZxid(ensemble.members());
        Parallel.forEach(ensemble.members(), member -> {
            try (StockClient client = StockClient.connect(member)) {
                String root = write(client.zk());
                Eventually.holds("the TTL znodes are gone", () -> ttlZnodesAreGone(client.zk(), root));
            }
        });
        Digests.assertEqual(ensemble.members(), before + Digests.TXNS_PER_DIGEST);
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
            ClientFeatures.createWithTtl(zk, path + "/brief", 200);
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
