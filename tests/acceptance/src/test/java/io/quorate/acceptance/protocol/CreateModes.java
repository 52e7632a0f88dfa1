package io.quorate.acceptance.protocol;

import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.load.Parallel;
import io.quorate.harness.Eventually;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

/// Finds out for each create mode when the znode is deleted.
final class CreateModes {
    private static final long TTL_MILLIS = 200;

    private CreateModes() {}

    static List<Row> rows(ServerPair pair) throws Exception {
        return Parallel.map(
                List.of(CreateMode.values()),
                mode -> pair.row(mode.name(), mode.toFlag(), server -> lifetime(server, mode)));
    }

    /// Creates two znodes, one with a child unless it is ephemeral, and closes their session. Then deletes the
    /// child. Any automatic deletion is complete once a later container and a later TTL znode are gone.
    private static String lifetime(Member server, CreateMode mode) throws Exception {
        String root = "/mode-" + mode;
        try (StockClient observer = StockClient.connect(server)) {
            ZooKeeper zk = observer.zk();
            create(zk, root, CreateMode.PERSISTENT);
            String used;
            String unused;
            try (StockClient owner = StockClient.connect(server)) {
                used = mode.isEphemeral()
                        ? create(owner.zk(), root + "/used", mode)
                        : createWithChild(owner.zk(), root + "/used", mode);
                unused = create(owner.zk(), root + "/unused", mode);
            } catch (KeeperException e) {
                return RawClient.error(e.code().intValue());
            }
            String number = unused.equals(root + "/unused") ? "" : ". Its name ends in a sequence number";
            if (!isThere(zk, used)) {
                return "the znode is deleted when its session ends" + number;
            }
            zk.delete(used + "/c", -1);
            createWithChild(zk, root + "/container", CreateMode.CONTAINER);
            zk.delete(root + "/container/c", -1);
            create(zk, root + "/ttl", CreateMode.PERSISTENT_WITH_TTL);
            Eventually.holds(
                    "the container and the TTL znode are deleted",
                    () -> !isThere(zk, root + "/container") && !isThere(zk, root + "/ttl"));
            // Znodes that were due at the same time may go a moment later, but before one that is created now.
            create(zk, root + "/later", CreateMode.PERSISTENT_WITH_TTL);
            Eventually.holds("the later TTL znode is deleted", () -> !isThere(zk, root + "/later"));
            return after(isThere(zk, used), isThere(zk, unused)) + number;
        }
    }

    private static String after(boolean used, boolean unused) {
        if (used) {
            return unused ? "the znode stays until a client deletes it" : "deleted unless it has had a child";
        }
        return unused ? "the znode is deleted when its last child is gone" : "the znode is deleted after its TTL";
    }

    private static boolean isThere(ZooKeeper zk, String path) throws Exception {
        return zk.exists(path, false) != null;
    }

    private static String create(ZooKeeper zk, String path, CreateMode mode) throws Exception {
        return mode.isTTL()
                ? zk.create(path, null, Ids.OPEN_ACL_UNSAFE, mode, new Stat(), TTL_MILLIS)
                : zk.create(path, null, Ids.OPEN_ACL_UNSAFE, mode);
    }

    /// In one txn, so that the TTL cannot end in between. A sequential znode must be the first child of its parent.
    private static String createWithChild(ZooKeeper zk, String path, CreateMode mode) throws Exception {
        String name = mode.isSequential() ? path + "0000000000" : path;
        zk.multi(List.of(
                Op.create(path, null, Ids.OPEN_ACL_UNSAFE, mode, TTL_MILLIS),
                Op.create(name + "/c", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT)));
        return name;
    }
}
