package io.quorate.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.Stalls;
import io.quorate.acceptance.Worker;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.harness.Eventually;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.AsyncCallback;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.jspecify.annotations.Nullable;

/// A Java client that sends rounds of reads and writes without waiting for the replies. It is the only writer of its
/// subtree, so each reply and each watch event is known in advance, and so is their order.
final class Counter implements Load {
    static final List<ACL> OPEN = Ids.OPEN_ACL_UNSAFE;

    /// The long check has more requests in flight at each change, and takes more CPU time for it.
    private static final Duration PAUSE = Worker.PAUSE.multipliedBy(Boolean.getBoolean("tests.long") ? 1 : 4);

    private final StockClient client;
    private final StockClient witness;
    private final String path;
    private final List<ACL> acl;
    private final int valueBytes;
    private final StockClient.Events witnessed = new StockClient.Events();

    /// The replies and the watch events, in order of arrival.
    private final BlockingQueue<String> received = new LinkedBlockingQueue<>();

    private final Watcher oneTimeWatcher = event -> received.add(event.getType() + " " + event.getState());
    private final Worker worker;
    private int round;

    /// @param witness observes the subtree with a persistent watch
    Counter(StockClient client, StockClient witness, String path, List<ACL> acl, int valueBytes) throws Exception {
        this.client = client;
        this.witness = witness;
        this.path = path;
        this.acl = acl;
        this.valueBytes = valueBytes;
        String _ = client.zk().create(path, value(), acl, CreateMode.PERSISTENT);
        witness.zk().sync(path);
        witness.zk().addWatch(path, witnessed, AddWatchMode.PERSISTENT_RECURSIVE);
        worker = new Worker(path, new Stalls(), PAUSE, this::runRound);
    }

    private byte[] value() {
        return ByteBuffer.allocate(valueBytes).putInt(round).array();
    }

    private String child(int number) {
        return "%s/child-%010d".formatted(path, number);
    }

    private void runRound() throws InterruptedException {
        int number = round++;
        ZooKeeper zk = client.zk();
        read(oneTimeWatcher);
        zk.create(
                path + "/child-",
                new byte[0],
                acl,
                CreateMode.PERSISTENT_SEQUENTIAL,
                (code, _, _, name) -> received.add("create " + Code.get(code) + " " + name),
                null);
        // Any version: a second copy must succeed, so that it shows.
        zk.setData(path, value(), -1, (code, _, _, _) -> received.add("set " + Code.get(code)), null);
        zk.sync(path, (code, _, _) -> received.add("sync " + Code.get(code)), null);
        zk.delete(child(number), 1, (code, _, _) -> received.add("delete " + Code.get(code)), null);
        zk.delete(child(number), 0, (code, _, _) -> received.add("delete " + Code.get(code)), null);
        read(null);
        for (String expected : List.of(
                describe(number, number, 0),
                "create OK " + child(number),
                "NodeDataChanged SyncConnected",
                "set OK",
                "sync OK",
                "delete BADVERSION",
                "delete OK",
                describe(round, round, 0))) {
            assertThat(received.take()).as("round %d of %s", number, path).isEqualTo(expected);
        }
    }

    private void read(@Nullable Watcher watcher) {
        AsyncCallback.DataCallback onRead = (code, _, _, data, stat) -> received.add(
                code != Code.OK.intValue()
                        ? "read " + Code.get(code)
                        : describe(ByteBuffer.wrap(data).getInt(), stat.getVersion(), stat.getNumChildren()));
        client.zk().getData(path, watcher, onRead, null);
    }

    private static String describe(int value, int version, int children) {
        return "read OK: value %d, version %d, %d children".formatted(value, version, children);
    }

    @Override
    public void awaitProgress() {
        worker.awaitProgress(2);
    }

    @Override
    public void finish() throws Exception {
        worker.pause();
        List<String> expected = IntStream.range(0, round)
                .mapToObj(number -> List.of(
                        "NodeCreated " + child(number), "NodeDataChanged " + path, "NodeDeleted " + child(number)))
                .flatMap(List::stream)
                .toList();
        Eventually.holds(
                "the witness of " + path + " gets the last event",
                () -> witnessed.ofZnodes().contains(expected.getLast()));
        assertThat(witnessed.ofZnodes()).isEqualTo(expected);
        assertThat(received).isEmpty();
        assertUndisturbed(client);
        assertUndisturbed(witness);
    }

    /// Asserts that the session still has its first connection.
    static void assertUndisturbed(StockClient client) throws Exception {
        assertThat(client.zk().exists("/", false)).isNotNull();
        assertThat(client.events().states())
                .containsOnlyOnce(KeeperState.SyncConnected)
                .doesNotContain(KeeperState.Disconnected);
    }

    @Override
    public void close() {
        worker.close();
    }
}
