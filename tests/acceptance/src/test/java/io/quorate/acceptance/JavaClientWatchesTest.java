package io.quorate.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.SharedEnsemble;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.harness.StockClient.Events;
import io.quorate.harness.Eventually;
import io.quorate.harness.TcpProxy;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.Watcher.WatcherType;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Watches of all kinds. Changes are made through one server and watched through another.
@ExtendWith(SharedEnsemble.class)
final class JavaClientWatchesTest {
    private final Ensemble ensemble;
    private final StockClient actor;
    private final StockClient watching;
    private final ZooKeeper zk;
    private final Events events = new Events();
    private String root = "";

    JavaClientWatchesTest(Ensemble ensemble) {
        this.ensemble = ensemble;
        actor = StockClient.connect(ensemble.member(1));
        watching = StockClient.connect(ensemble.member(2));
        zk = watching.zk();
    }

    @BeforeEach
    void takeASubtree() throws Exception {
        root = actor.create("/watches-", CreateMode.PERSISTENT_SEQUENTIAL);
        Eventually.holds("both servers have the root", () -> zk.exists(root, false) != null);
    }

    @AfterEach
    void closeClients() {
        actor.close();
        watching.close();
    }

    private void create(String path) throws Exception {
        actor.create(root + path);
    }

    /// Returns when the watching client's server has the znode.
    private void createAndAwait(String path) throws Exception {
        create(path);
        Eventually.holds("both servers have " + path, () -> zk.exists(root + path, false) != null);
    }

    private void set(String path) throws Exception {
        actor.zk().setData(root + path, new byte[] {1}, -1);
    }

    private void delete(String path) throws Exception {
        actor.zk().delete(root + path, -1);
    }

    /// Expects exactly these events, in this order, for all writes so far.
    private void assertSeen(Events seen, String... expected) throws Exception {
        var last = new Events();
        String end = root + "-end";
        zk.exists(end, last);
        actor.create(end);
        Eventually.holds("the last event", () -> !last.ofZnodes().isEmpty());
        actor.zk().delete(end, -1);
        assertThat(seen.ofZnodes())
                .isEqualTo(List.of(expected).stream()
                        .map(event -> event.replace(" ", " " + root))
                        .toList());
    }

    @Test
    void existsWatchesSeeCreationChangeAndDeletionOnceEach() throws Exception {
        zk.exists(root + "/a", events);
        create("/a");
        set("/a");
        Eventually.holds("created", () -> events.ofZnodes().size() == 1);
        zk.exists(root + "/a", events);
        set("/a");
        Eventually.holds("changed", () -> events.ofZnodes().size() == 2);
        zk.exists(root + "/a", events);
        delete("/a");
        assertSeen(events, "NodeCreated /a", "NodeDataChanged /a", "NodeDeleted /a");
    }

    @Test
    void dataWatchesAreOfOneShot() throws Exception {
        createAndAwait("/a");
        zk.getData(root + "/a", events, null);
        set("/a");
        set("/a");
        delete("/a");
        assertSeen(events, "NodeDataChanged /a");
    }

    @Test
    void childWatchesSeeTheListChangeButNoData() throws Exception {
        createAndAwait("/a");
        zk.getChildren(root, events);
        set("/a");
        create("/b");
        delete("/b");
        assertSeen(events, "NodeChildrenChanged ");
    }

    @Test
    void oneEventForTwoWatchesOfOneSessionOnOnePath() throws Exception {
        createAndAwait("/a");
        zk.getData(root + "/a", events, null);
        zk.getChildren(root + "/a", events);
        delete("/a");
        assertSeen(events, "NodeDeleted /a");
    }

    @Test
    void anEventComesBeforeTheAnswerThatShowsTheChange() throws Exception {
        createAndAwait("/a");
        zk.getData(root + "/a", events, null);
        set("/a");
        Eventually.holds("the change is visible", () -> lengthInOrder("/a") == 1);
        assertThat(events.ofZnodes()).containsExactly("NodeDataChanged " + root + "/a");
    }

    /// The callback runs on the client's event thread. A synchronous call could return before that thread has
    /// delivered the event.
    private int lengthInOrder(String path) {
        var length = new CompletableFuture<Integer>();
        zk.getData(root + path, false, (_, _, _, data, _) -> length.complete(data == null ? 0 : data.length), null);
        return length.join();
    }

    @Test
    void persistentWatchesSeeEveryChangeOfOneZnode() throws Exception {
        zk.addWatch(root + "/a", events, AddWatchMode.PERSISTENT);
        create("/a");
        set("/a");
        set("/a");
        create("/a/child");
        set("/a/child");
        delete("/a/child");
        delete("/a");
        create("/a");
        assertSeen(
                events,
                "NodeCreated /a",
                "NodeDataChanged /a",
                "NodeDataChanged /a",
                "NodeChildrenChanged /a",
                "NodeChildrenChanged /a",
                "NodeDeleted /a",
                "NodeCreated /a");
    }

    @Test
    void recursiveWatchesSeeEveryChangeBelow() throws Exception {
        zk.addWatch(root, events, AddWatchMode.PERSISTENT_RECURSIVE);
        create("/a");
        create("/a/b");
        create("/a/b/c");
        set("/a/b/c");
        delete("/a/b/c");
        delete("/a/b");
        assertSeen(
                events,
                "NodeCreated /a",
                "NodeCreated /a/b",
                "NodeCreated /a/b/c",
                "NodeDataChanged /a/b/c",
                "NodeDeleted /a/b/c",
                "NodeDeleted /a/b");
    }

    @Test
    void removedWatchesAreSilentAndUnknownOnesAreRefused() throws Exception {
        createAndAwait("/a");
        var data = new Events();
        var children = new Events();
        var persistent = new Events();
        zk.getData(root + "/a", data, null);
        zk.getChildren(root + "/a", children);
        zk.addWatch(root + "/a", persistent, AddWatchMode.PERSISTENT);
        zk.removeWatches(root + "/a", data, WatcherType.Data, false);
        zk.removeWatches(root + "/a", persistent, WatcherType.Any, false);
        set("/a");
        create("/a/child");
        assertSeen(children, "NodeChildrenChanged /a");
        assertThat(data.ofZnodes()).isEqualTo(List.of("DataWatchRemoved " + root + "/a"));
        assertThat(persistent.ofZnodes()).isEqualTo(List.of("PersistentWatchRemoved " + root + "/a"));
        assertThatThrownBy(() -> zk.removeWatches(root + "/a", data, WatcherType.Data, false))
                .isInstanceOf(KeeperException.NoWatcherException.class);
    }

    @Test
    void allWatchesOfAPathAreRemovedAtOnce() throws Exception {
        createAndAwait("/a");
        zk.getData(root + "/a", events, null);
        zk.getChildren(root + "/a", events);
        zk.removeAllWatches(root + "/a", WatcherType.Any, false);
        set("/a");
        create("/a/child");
        assertSeen(new Events());
        // The client itself reports the removal, at an unspecified time. Later changes cause no events.
        assertThat(events.ofZnodes())
                .containsExactlyInAnyOrder("DataWatchRemoved " + root + "/a", "ChildWatchRemoved " + root + "/a");
    }

    @Test
    void watchesMoveAlongToAnotherServerAndTellWhatWasMissed() throws Exception {
        create("/data");
        create("/children");
        create("/quiet");
        try (TcpProxy first = TcpProxy.to(ensemble.member(1).clientPort());
                TcpProxy second = TcpProxy.to(ensemble.member(3).clientPort())) {
            second.disconnect();
            try (StockClient client = StockClient.connect(first.address() + "," + second.address(), 30_000)) {
                var data = new Events();
                var exists = new Events();
                var children = new Events();
                var quiet = new Events();
                var persistent = new Events();
                var recursive = new Events();
                client.zk().getData(root + "/data", data, null);
                client.zk().exists(root + "/exists", exists);
                client.zk().getChildren(root + "/children", children);
                client.zk().getData(root + "/quiet", quiet, null);
                client.zk().addWatch(root + "/quiet", persistent, AddWatchMode.PERSISTENT);
                client.zk().addWatch(root + "/children", recursive, AddWatchMode.PERSISTENT_RECURSIVE);
                first.disconnect();
                client.awaitEvent(KeeperState.Disconnected);
                set("/data");
                create("/exists");
                create("/children/missed");
                set("/children/missed");
                delete("/children/missed");
                second.heal();
                client.awaitConnected();
                Eventually.holds(
                        "the missed events arrive",
                        () -> !data.ofZnodes().isEmpty()
                                && !exists.ofZnodes().isEmpty()
                                && !children.ofZnodes().isEmpty());
                assertThat(data.ofZnodes()).containsExactly("NodeDataChanged " + root + "/data");
                assertThat(exists.ofZnodes()).containsExactly("NodeCreated " + root + "/exists");
                assertThat(children.ofZnodes()).containsExactly("NodeChildrenChanged " + root + "/children");
                assertThat(quiet.ofZnodes()).isEmpty();
                set("/quiet");
                create("/children/heard");
                Eventually.holds(
                        "the other watches fire at the new server",
                        () -> !quiet.ofZnodes().isEmpty()
                                && !persistent.ofZnodes().isEmpty()
                                && recursive.ofZnodes().size() >= 4);
                assertThat(persistent.ofZnodes()).containsExactly("NodeDataChanged " + root + "/quiet");
                assertThat(recursive.ofZnodes())
                        .containsExactly(
                                "NodeCreated " + root + "/children/missed",
                                "NodeDataChanged " + root + "/children/missed",
                                "NodeDeleted " + root + "/children/missed",
                                "NodeCreated " + root + "/children/heard");
            }
        }
    }
}
