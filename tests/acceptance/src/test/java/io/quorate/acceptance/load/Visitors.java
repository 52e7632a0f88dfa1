package io.quorate.acceptance.load;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.StockClient;
import java.time.Duration;
import java.util.List;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;

/// Short sessions that leave credentials, watches and an ephemeral znode in a container for the servers to remove.
/// Every third one disappears without closing its session.
final class Visitors implements Activity {
    static final String ROOT = "/visitors";

    private static final int SESSION_MILLIS = 2_000;
    private static final Duration PAUSE = Duration.ofMillis(300);

    private final String servers;
    private int count;

    Visitors(String servers) {
        this.servers = servers;
    }

    @Override
    public List<Task> tasks() {
        return List.of(new Task("visitor", PAUSE, () -> {
            while (!tryVisit(count++)) {
                Thread.sleep(PAUSE);
            }
        }));
    }

    private boolean tryVisit(int number) throws Exception {
        String path = ROOT + "/" + number;
        try (StockClient client = StockClient.readWrite(servers, SESSION_MILLIS)) {
            ZooKeeper zk = client.zk();
            zk.addAuthInfo("digest", ("visitor-" + number + ":secret").getBytes(UTF_8));
            var _ = zk.multi(List.of(
                    Op.create(path, null, Ids.OPEN_ACL_UNSAFE, CreateMode.CONTAINER),
                    Op.create(path + "/here-", null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL)));
            assertThat(zk.exists(path + "/never", true)).isNull();
            zk.addWatch(path + "/below", AddWatchMode.PERSISTENT_RECURSIVE);
            if (number % 3 == 0) {
                // Ends the client, and sends nothing.
                zk.getTestable().injectSessionExpiration();
            }
            return true;
        } catch (KeeperException e) {
            if (!Session.isTransient(e.code())) {
                throw e;
            }
            return false;
        }
    }

    @Override
    public void assertSettled(ZooKeeper reader) throws Exception {
        assertThat(reader.getChildren(ROOT, false))
                .as("containers of visitors that have left")
                .isEmpty();
    }
}
