package io.quorate.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.EventType;
import io.quorate.model.ZnodePath;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher.WatcherType;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.ServerWatcher;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs random operations on ZooKeeper's tree and on our watches. Each watcher must get the same events in the
/// same order. The order among watchers is not compared, since ZooKeeper's depends on hash codes.
class WatchesAgainstZooKeeperTest {
    private static final String[] PATHS = {"/", "/a", "/a/b", "/a/b/c", "/a/d", "/e", "/e/f"};
    private static final int WATCHERS = 12;

    private final DataTree stock = new DataTree();
    private final Watches watches = new Watches(1);
    private final Map<Long, List<String>> expectedEvents = new TreeMap<>();
    private final Map<Long, List<String>> events = new TreeMap<>();
    private final StockWatcher[] watchers = new StockWatcher[WATCHERS];
    private long zxid = 1;

    private final class StockWatcher implements ServerWatcher {
        private final long number;

        StockWatcher(long number) {
            this.number = number;
        }

        @Override
        public void process(WatchedEvent event) {
            expectedEvents
                    .computeIfAbsent(number, _ -> new ArrayList<>())
                    .add(event.getType().getIntValue() + " " + event.getPath());
        }

        @Override
        public void process(WatchedEvent event, List<org.apache.zookeeper.data.ACL> znodeAcl) {
            process(event);
        }
    }

    private final Watches.Delivery delivery = (watcher, type, path) ->
            events.computeIfAbsent(watcher, _ -> new ArrayList<>()).add(type.code() + " " + path);

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void everyWatcherGetsTheSameEventsAsInZooKeeper(long seed) throws Exception {
        Random random = new Random(seed);
        for (int i = 0; i < WATCHERS; i++) {
            watchers[i] = new StockWatcher(i);
        }
        for (int step = 0; step < 20_000; step++) {
            String path = PATHS[random.nextInt(PATHS.length)];
            int watcher = random.nextInt(WATCHERS);
            events.clear();
            expectedEvents.clear();
            switch (random.nextInt(14)) {
                case 0 -> remove(path, watcher, 1 + random.nextInt(5));
                case 1 -> setData(path);
                case 2 -> delete(path);
                case 3 -> disconnect(watcher);
                case 4, 5 -> create(path);
                default -> watch(path, watcher, random.nextInt(5));
            }
            assertThat(events).as("seed %d step %d", seed, step).isEqualTo(expectedEvents);
            assertThat(watches.count()).as("seed %d step %d", seed, step).isEqualTo(stock.getWatchCount());
        }
    }

    private void watch(String path, int watcher, int kind) throws Exception {
        switch (kind) {
            case 0 -> {
                watches.add(watcher, path, Watches.Kind.PERSISTENT);
                stock.addWatch(path, watchers[watcher], AddWatchMode.PERSISTENT.getMode());
            }
            case 1 -> {
                watches.add(watcher, path, Watches.Kind.PERSISTENT_RECURSIVE);
                stock.addWatch(path, watchers[watcher], AddWatchMode.PERSISTENT_RECURSIVE.getMode());
            }
            case 2 -> {
                watches.add(watcher, path, Watches.Kind.DATA);
                try {
                    stock.statNode(path, watchers[watcher]);
                } catch (KeeperException.NoNodeException e) {
                    // The watch is set anyway.
                }
            }
            default -> {
                if (stock.getNode(path) != null) {
                    watches.add(watcher, path, Watches.Kind.CHILD);
                    stock.getChildren(path, new Stat(), watchers[watcher]);
                }
            }
        }
    }

    private void remove(String path, int watcher, int selector) {
        assertThat(watches.has(watcher, path, selector))
                .isEqualTo(stock.containsWatcher(path, WatcherType.fromInt(selector), watchers[watcher]));
        boolean removed = stock.removeWatch(path, WatcherType.fromInt(selector), watchers[watcher]);

        assertThat(watches.remove(watcher, path, selector)).isEqualTo(removed);
    }

    private void disconnect(int watcher) {
        stock.removeCnxn(watchers[watcher]);
        watches.removeWatcher(watcher);
    }

    private void create(String path) throws KeeperException {
        if (stock.getNode(path) == null && stock.getNode(ZnodePath.parent(path)) != null) {
            stock.createNode(path, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, 0, -1, zxid++, 0, null);
            watches.fire(EventType.CREATED, path, delivery);
        }
    }

    private void delete(String path) throws KeeperException {
        if (stock.getNode(path) != null && stock.getAllChildrenNumber(path) == 0) {
            stock.deleteNode(path, zxid++);
            watches.fire(EventType.DELETED, path, delivery);
        }
    }

    private void setData(String path) throws KeeperException {
        if (stock.getNode(path) != null) {
            stock.setData(path, new byte[0], 1, zxid++, 0);
            watches.fire(EventType.DATA_CHANGED, path, delivery);
        }
    }
}
