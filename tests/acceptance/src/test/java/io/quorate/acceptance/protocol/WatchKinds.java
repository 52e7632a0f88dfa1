package io.quorate.acceptance.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.load.Parallel;
import io.quorate.harness.Eventually;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.apache.zookeeper.Watcher.WatcherType;
import org.apache.zookeeper.ZooKeeper;

/// Finds out for each kind of watch which events it reports and how it is removed.
final class WatchKinds {
    /// Sets a watch.
    private interface WatchSetter {
        void leave(ZooKeeper zk, String path, Watcher watcher) throws Exception;
    }

    /// @param number on the wire; empty if it has none
    private record Kind(String name, Object number, WatchSetter setter) {}

    /// The znode is not there yet.
    private static final Kind ABSENT = new Kind("exists (on a missing znode)", "", ZooKeeper::exists);

    private WatchKinds() {}

    private static List<Kind> kinds() {
        var kinds = new ArrayList<>(List.of(
                ABSENT,
                new Kind("exists", "", ZooKeeper::exists),
                new Kind("getData", "", (zk, path, watcher) -> zk.getData(path, watcher, null)),
                new Kind("getChildren", "", ZooKeeper::getChildren)));
        for (AddWatchMode mode : AddWatchMode.values()) {
            kinds.add(new Kind(mode.name(), mode.getMode(), (zk, path, watcher) -> zk.addWatch(path, watcher, mode)));
        }
        return kinds;
    }

    /// The events of one watcher while a child is created, changed and deleted, and the znode is changed twice,
    /// deleted and created again.
    static List<Row> rows(ServerPair pair) throws Exception {
        return Parallel.map(kinds(), kind -> pair.row(kind.name(), kind.number(), server -> events(server, kind)));
    }

    private static String events(Member server, Kind kind) throws Exception {
        String root = "/watch-" + kind.name();
        try (StockClient watching = StockClient.connect(server);
                StockClient acting = StockClient.connect(server)) {
            ZooKeeper zk = acting.zk();
            var watcher = new StockClient.Events();
            if (kind.equals(ABSENT)) {
                kind.setter().leave(watching.zk(), root, watcher);
                acting.create(root);
            } else {
                acting.create(root);
                kind.setter().leave(watching.zk(), root, watcher);
            }
            acting.create(root + "/c");
            zk.setData(root + "/c", new byte[0], -1);
            zk.delete(root + "/c", -1);
            zk.setData(root, new byte[0], -1);
            zk.setData(root, new byte[0], -1);
            zk.delete(root, -1);
            acting.create(root);
            awaitEvents(watching.zk());
            return "the watcher gets "
                    + String.join(", ", watcher.ofZnodes())
                            .replace(root + "/", "/")
                            .replace(" " + root, "");
        }
    }

    /// Waits for all earlier events. The client's event thread delivers callbacks and events in order; a
    /// synchronous call would bypass that thread.
    private static void awaitEvents(ZooKeeper zk) throws InterruptedException {
        CountDownLatch answered = new CountDownLatch(1);
        zk.exists("/", false, (_, _, _, _) -> answered.countDown(), null);
        assertThat(answered.await(20, TimeUnit.SECONDS)).as("an answer").isTrue();
    }

    // ---- removal

    /// The kinds of watches that each watcher type removes.
    static List<Row> removals(ServerPair pair) throws Exception {
        return Parallel.map(
                List.of(WatcherType.values()),
                type -> pair.row(type.name(), type.getIntValue(), server -> removedKinds(server, type)));
    }

    private static String removedKinds(Member server, WatcherType type) throws Exception {
        List<String> taken = new ArrayList<>();
        for (Kind kind : kinds()) {
            String path = "/taken-" + type + "-" + kind.name();
            try (StockClient client = StockClient.connect(server)) {
                if (!kind.equals(ABSENT)) {
                    client.create(path);
                }
                List<EventType> told = new CopyOnWriteArrayList<>();
                kind.setter().leave(client.zk(), path, event -> told.add(event.getType()));
                client.zk().removeAllWatches(path, type, false);
                Eventually.holds("the watcher is notified", () -> !told.isEmpty());
                taken.add("\n  - a watch set with `" + kind.name() + "`; the watcher gets " + told.getFirst());
            } catch (KeeperException.NoWatcherException e) {
                // This type does not remove this kind of watch.
            }
        }
        return "this type removes" + String.join("", taken);
    }
}
