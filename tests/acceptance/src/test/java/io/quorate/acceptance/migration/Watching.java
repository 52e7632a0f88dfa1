package io.quorate.acceptance.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.Application;
import io.quorate.acceptance.Stalls;
import io.quorate.acceptance.TreeImage;
import io.quorate.acceptance.Worker;
import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.harness.Eventually;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.data.Stat;

/// One client writes, and another watches with one-shot watches and a persistent watch.
final class Watching implements Application {
    private static final String ROOT = "/watched";
    private static final String VALUE = ROOT + "/value";
    private static final String LIST = ROOT + "/list";
    private static final int TIMEOUT_SECONDS = 60;

    private final StockClient changer;
    private final StockClient watcher;
    private final long watchingSession;
    private final Stalls stalls = new Stalls();
    private final PersistentWatch persistentWatch;
    private final Worker changing;
    private final Worker hearing;
    private volatile int versionSeen;
    private volatile boolean quiet;

    Watching(Ensemble ensemble) throws Exception {
        changer = StockClient.connect(ensemble.connectString(), Traffic.SESSION_MILLIS);
        watcher = StockClient.connect(ensemble.connectString(), Traffic.SESSION_MILLIS);
        watchingSession = watcher.zk().getSessionId();
        for (String path : List.of(ROOT, VALUE, LIST)) {
            changer.create(path);
        }
        persistentWatch = new PersistentWatch(watcher, LIST);
        changing = new Worker("changes", new Stalls(), this::change);
        hearing = new Worker("watches", stalls, this::watchOnce);
    }

    private void change() throws Exception {
        Worker.retry(changer, () -> {
            Stat _ = changer.zk().setData(VALUE, new byte[0], -1);
        });
        try {
            String _ = changer.zk().create(LIST + "/n-", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
        } catch (KeeperException.ConnectionLossException e) {
            // The child may or may not exist; both are fine.
            changer.awaitConnected();
        }
    }

    /// Sets a watch and waits until it fires, which it must while the writer runs.
    private void watchOnce() throws Exception {
        var fired = new CountDownLatch(1);
        Worker.retry(watcher, () -> {
            Stat stat = watcher.zk().exists(VALUE, event -> {
                if (event.getType() == EventType.NodeDataChanged) {
                    fired.countDown();
                }
            });
            versionSeen = stat.getVersion();
        });
        if (!quiet) {
            assertThat(fired.await(TIMEOUT_SECONDS, TimeUnit.SECONDS))
                    .as("the watch on %s fires", VALUE)
                    .isTrue();
        }
    }

    @Override
    public String name() {
        return "Java client: watches";
    }

    @Override
    public int done() {
        return hearing.done();
    }

    @Override
    public Duration takeLongestStall() {
        return stalls.takeLongest();
    }

    @Override
    public void throwIfFailed() {
        changing.throwIfFailed();
        hearing.throwIfFailed();
        persistentWatch.throwIfFailed();
        for (StockClient client : List.of(changer, watcher)) {
            assertThat(client.events().states()).doesNotContain(KeeperState.Expired);
        }
    }

    @Override
    public void pause() throws Exception {
        changing.pause();
        quiet = true;
        // Once the watcher is connected, one last change releases the pending one-shot watch.
        Worker.retry(watcher, () -> watcher.zk().exists(LIST, false));
        change();
        hearing.pause();
    }

    @Override
    public void verify(TreeImage image) {
        throwIfFailed();
        assertThat(watcher.zk().getSessionId()).isEqualTo(watchingSession);
        Eventually.holds("the watcher sees the last change", () -> {
            watchOnce();
            return versionSeen == image.at(VALUE).stat().getVersion();
        });
        persistentWatch.verify(image.below(LIST).size());
    }

    @Override
    public void close() {
        changing.close();
        hearing.close();
        changer.close();
        watcher.close();
    }
}
