package io.quorate.acceptance.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.Stalls;
import io.quorate.acceptance.TreeImage;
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

/// One client changes things, another hears of it: by watches that fire once and are set again, and by one that stays.
final class Watching implements Occupation {
    private static final String ROOT = "/watched";
    private static final String VALUE = ROOT + "/value";
    private static final String LIST = ROOT + "/list";
    private static final int PATIENCE_SECONDS = 60;

    private final StockClient changer;
    private final StockClient watcher;
    private final long watchingSession;
    private final Stalls stalls = new Stalls();
    private final Lasting lasting;
    private final Shift changing;
    private final Shift hearing;
    private volatile int versionSeen;
    private volatile boolean quiet;

    Watching(Ensemble ensemble) throws Exception {
        changer = StockClient.connect(ensemble.connectString(), Traffic.SESSION_MILLIS);
        watcher = StockClient.connect(ensemble.connectString(), Traffic.SESSION_MILLIS);
        watchingSession = watcher.zk().getSessionId();
        for (String path : List.of(ROOT, VALUE, LIST)) {
            String _ = changer.zk().create(path, new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        }
        lasting = new Lasting(watcher, LIST);
        changing = new Shift("changes", new Stalls(), this::change);
        hearing = new Shift("watches", stalls, this::hear);
    }

    private void change() throws Exception {
        Shift.repeatedly(changer, () -> {
            Stat _ = changer.zk().setData(VALUE, new byte[0], -1);
        });
        try {
            String _ = changer.zk().create(LIST + "/n-", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
        } catch (KeeperException.ConnectionLossException e) {
            // Whether it is there or not, it is heard of or not.
            changer.awaitConnected();
        }
    }

    /// Sets a watch and waits until it fires. While there are changes it has to.
    private void hear() throws Exception {
        var fired = new CountDownLatch(1);
        Shift.repeatedly(watcher, () -> {
            Stat stat = watcher.zk().exists(VALUE, event -> {
                if (event.getType() == EventType.NodeDataChanged) {
                    fired.countDown();
                }
            });
            versionSeen = stat.getVersion();
        });
        if (!quiet) {
            assertThat(fired.await(PATIENCE_SECONDS, TimeUnit.SECONDS))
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
    public void failIfSurprised() {
        changing.failIfSurprised();
        hearing.failIfSurprised();
        lasting.failIfSurprised();
        for (StockClient client : List.of(changer, watcher)) {
            assertThat(client.events().states()).doesNotContain(KeeperState.Expired);
        }
    }

    @Override
    public void pause() throws Exception {
        changing.pause();
        quiet = true;
        // Its connection is there, and so are its watches; the one that fires once must not be left waiting.
        Shift.repeatedly(watcher, () -> watcher.zk().exists(LIST, false));
        change();
        hearing.pause();
    }

    @Override
    public void verify(TreeImage image) {
        failIfSurprised();
        assertThat(watcher.zk().getSessionId()).isEqualTo(watchingSession);
        Eventually.holds("the last change is heard of", () -> {
            hear();
            return versionSeen == image.at(VALUE).stat().getVersion();
        });
        lasting.verify(image.below(LIST).size());
    }

    @Override
    public void close() {
        changing.close();
        hearing.close();
        changer.close();
        watcher.close();
    }
}
