package io.quorate.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Timeout(60)
@Execution(ExecutionMode.CONCURRENT)
final class FaultsTest {
    @ZkTest
    void onlyTheReplyToAWriteThatSucceededIsLost(Zk zk) throws Exception {
        try (var client = new StockClient(zk.connectString())) {
            zk.loseNextWriteReply();
            assertThat(client.exists("/a")).isFalse();
            assertThatThrownBy(() -> client.create("/no/parent", CreateMode.PERSISTENT))
                    .isInstanceOf(KeeperException.NoNodeException.class);
            assertThatThrownBy(() -> client.create("/a", CreateMode.PERSISTENT))
                    .isInstanceOf(KeeperException.ConnectionLossException.class);

            client.awaitState(KeeperState.SyncConnected);
            client.create("/a/b", CreateMode.PERSISTENT);
        }
    }

    @ZkTest
    void aLostRequestHasNoEffect(Zk zk) throws Exception {
        try (var client = new StockClient(zk.connectString())) {
            zk.loseRequests(1);
            assertThatThrownBy(() -> client.create("/a", CreateMode.PERSISTENT))
                    .isInstanceOf(KeeperException.ConnectionLossException.class);
            zk.heal();
            client.awaitState(KeeperState.SyncConnected);
            assertThat(client.exists("/a")).isFalse();
        }
    }

    @ZkTest
    void writesWaitForASlowDiskAndAreLostInACrash(Zk zk) throws Exception {
        try (var writer = new StockClient(zk.connectString());
                var reader = new StockClient(zk.connectString())) {
            zk.freeze();
            zk.slowDisk(Duration.ofSeconds(3));
            var first = writer.createAsync("/first", CreateMode.PERSISTENT);
            StockClient.awaitInFlight(zk.connectString(), 1);
            zk.advance(Duration.ofMillis(2999));
            assertThat(reader.exists("/first")).isFalse();
            zk.advance(Duration.ofMillis(1));
            assertThat(first.get()).isEqualTo("/first");

            var second = writer.createAsync("/second", CreateMode.PERSISTENT);
            StockClient.awaitInFlight(zk.connectString(), 1);
            zk.restart();
            zk.heal();
            assertThat(second.get()).isNull();
            reader.awaitState(KeeperState.SyncConnected);
            assertThat(reader.zooKeeper.getChildren("/", false)).containsExactlyInAnyOrder("first", "zookeeper");
        }
    }

    @Test
    void theSeedDeterminesTheOrderOfRequests() throws Exception {
        List<String> order = orderOfWrites(7);

        assertThat(orderOfWrites(7)).isEqualTo(order);
        assertThat(orderOfWrites(8)).isNotEqualTo(order);
        assertThat(order).containsSubsequence("/a0", "/a1", "/a2").containsSubsequence("/b0", "/b1", "/b2");
    }

    private static List<String> orderOfWrites(long seed) throws Exception {
        try (Zk zk = Zk.start(1, seed);
                var a = new StockClient(zk.connectString());
                var b = new StockClient(zk.connectString());
                var c = new StockClient(zk.connectString())) {
            zk.freeze();
            zk.reorder(Duration.ofSeconds(1));
            var writes = new ArrayList<CompletableFuture<@Nullable String>>();
            for (int i = 0; i < 3; i++) {
                writes.add(a.createAsync("/a" + i, CreateMode.PERSISTENT_SEQUENTIAL));
                writes.add(b.createAsync("/b" + i, CreateMode.PERSISTENT_SEQUENTIAL));
                writes.add(c.createAsync("/c" + i, CreateMode.PERSISTENT_SEQUENTIAL));
            }
            StockClient.awaitInFlight(zk.connectString(), writes.size());
            zk.advance(Duration.ofSeconds(1));
            zk.heal();
            return writes.stream()
                    .map(write -> Objects.requireNonNull(write.join()))
                    .sorted(Comparator.comparing(path -> path.substring(3)))
                    .map(path -> path.substring(0, 3))
                    .toList();
        }
    }

    @Test
    void theSameSeedLosesTheSameReply() throws Exception {
        assertThat(repliesBeforeALoss(1)).isEqualTo(repliesBeforeALoss(1)).isNotEqualTo(repliesBeforeALoss(2));
    }

    private static int repliesBeforeALoss(long seed) throws Exception {
        try (Zk zk = Zk.start(1, seed);
                var client = new StockClient(zk.connectString())) {
            zk.lose(0.05);
            int replies = 0;
            while (client.createAsync("/a", CreateMode.PERSISTENT_SEQUENTIAL).get() != null) {
                replies++;
            }
            return replies;
        }
    }
}
