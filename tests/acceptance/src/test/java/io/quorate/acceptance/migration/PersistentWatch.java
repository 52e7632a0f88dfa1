package io.quorate.acceptance.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.StockClient;
import io.quorate.harness.Eventually;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.jspecify.annotations.Nullable;

/// A persistent watch on a parent of sequential children. While connected, the client must get an event for each
/// child, in order. It may miss events between two connections, as with ZooKeeper.
final class PersistentWatch implements Watcher {
    private final String path;
    private int lastNumber = -1;
    private boolean mayHaveMissedSome;
    private @Nullable String failure;

    PersistentWatch(StockClient client, String path) throws Exception {
        this.path = path;
        client.zk().addWatch(path, this, AddWatchMode.PERSISTENT_RECURSIVE);
    }

    @Override
    public synchronized void process(WatchedEvent event) {
        if (event.getType() == EventType.None) {
            mayHaveMissedSome = true;
        } else if (event.getType() == EventType.NodeCreated) {
            onCreated(event.getPath().substring(path.length() + 1));
        }
    }

    private void onCreated(String name) {
        int number = Integer.parseInt(name.substring(name.length() - 10));
        if (number > lastNumber + 1 && !mayHaveMissedSome) {
            failure = "got an event for %s after child %d".formatted(name, lastNumber);
        }
        if (number > lastNumber) {
            lastNumber = number;
            mayHaveMissedSome = false;
        }
    }

    synchronized void throwIfFailed() {
        assertThat(failure).isNull();
    }

    /// Requires that the last child was created while the client was connected.
    void verify(int children) {
        Eventually.holds("the event for the last child arrives", () -> {
            synchronized (this) {
                return lastNumber == children - 1;
            }
        });
        throwIfFailed();
    }
}
