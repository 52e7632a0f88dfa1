package io.quorate.acceptance.released;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Stalls;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.harness.Worker;
import io.quorate.harness.Eventually;
import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;

/// A stock client that holds an ephemeral znode, writes, and remembers what was acknowledged.
final class Writer implements AutoCloseable {
    /// Nearly the most that a default configuration accepts.
    private static final int LARGE_BYTES = 1_000_000;

    private final StockClient client;
    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    private final Random random = new Random(1);
    private final byte[] large = new byte[LARGE_BYTES];

    Writer(Ensemble ensemble) throws KeeperException, InterruptedException {
        client = StockClient.connect(ensemble);
        client.create("/writer", CreateMode.EPHEMERAL);
        client.create("/writes");
        client.create("/large", large);
    }

    /// Creates one znode after the other while `action` runs. Only a lost connection may fail a write.
    void during(Runnable action) throws Exception {
        try (var worker = new Worker("writer", new Stalls(), this::write)) {
            action.run();
            worker.pause();
        }
    }

    private void write() throws KeeperException, InterruptedException {
        try {
            String path = client.create("/writes/", CreateMode.PERSISTENT_SEQUENTIAL);
            acknowledged.add(path.substring(path.lastIndexOf('/') + 1));
        } catch (KeeperException.ConnectionLossException _) {
            client.awaitConnected();
        }
    }

    /// Blocks until a new large value and one more of the small writes are acknowledged.
    void awaitLargeWrite() {
        int before = acknowledged.size();
        random.nextBytes(large);
        Eventually.passes("a large write succeeds", () -> client.zk().setData("/large", large, -1));
        Eventually.holds("a small write succeeds", () -> acknowledged.size() > before);
    }

    void assertWritesAndSession(ZooKeeper reader) throws KeeperException, InterruptedException {
        Set<String> lost = new HashSet<>(acknowledged);
        reader.getChildren("/writes", false).forEach(lost::remove);
        assertThat(lost).as("acknowledged writes that are lost").isEmpty();
        assertThat(reader.getData("/large", false, null)).as("the large value").isEqualTo(large);
        assertThat(reader.exists("/writer", false)).as("the writer's znode").isNotNull();
    }

    @Override
    public void close() {
        client.close();
    }
}
