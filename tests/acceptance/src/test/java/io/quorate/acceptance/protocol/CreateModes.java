package io.quorate.acceptance.protocol;

import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.harness.Eventually;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

/// Finds out for each create mode when the znode is deleted.
final class CreateModes {
    private static final long TTL_MILLIS = 1_000;

    private CreateModes() {}

    static List<Row> rows(ServerPair pair) throws Exception {
        List<Callable<Row>> rows = new ArrayList<>();
        for (CreateMode mode : CreateMode.values()) {
            rows.add(() -> pair.row(mode.name(), String.valueOf(mode.toFlag()), server -> lifetime(server, mode)));
        }
        return ServerPair.inParallel(rows);
    }

    /// Creates two znodes, one with a child unless it is ephemeral, and closes their session. Then deletes the
    /// child. Any automatic deletion is complete once a later container and a later TTL znode are gone.
    private static String lifetime(Member server, CreateMode mode) throws Exception {
        String root = "/mode-" + mode.name().toLowerCase(Locale.ROOT);
        try (StockClient observer = StockClient.connect(server)) {
            ZooKeeper zk = observer.zk();
            create(zk, root, CreateMode.PERSISTENT);
            String used;
            String unused;
            try (StockClient owner = StockClient.connect(server)) {
                used = create(owner.zk(), root + "/used", mode);
                if (!mode.isEphemeral()) {
                    create(owner.zk(), used + "/c", CreateMode.PERSISTENT);
                }
                unused = create(owner.zk(), root + "/unused", mode);
            } catch (KeeperException e) {
                return RawClient.error(e.code().intValue());
            }
            String number = unused.equals(root + "/unused") ? "" : ", with a number";
            if (!isThere(zk, used)) {
                return "deleted with its session" + number;
            }
            zk.delete(used + "/c", -1);
            create(zk, root + "/container", CreateMode.CONTAINER);
            create(zk, root + "/container/c", CreateMode.PERSISTENT);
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
            return unused ? "stays" : "deleted unless it has had a child";
        }
        return unused ? "deleted after its last child" : "deleted after its TTL";
    }

    private static boolean isThere(ZooKeeper zk, String path) throws Exception {
        return zk.exists(path, false) != null;
    }

    private static String create(ZooKeeper zk, String path, CreateMode mode) throws Exception {
        return mode.isTTL()
                ? zk.create(path, null, Ids.OPEN_ACL_UNSAFE, mode, new Stat(), TTL_MILLIS)
                : zk.create(path, null, Ids.OPEN_ACL_UNSAFE, mode);
    }
}
