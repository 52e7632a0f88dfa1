package io.quorate.acceptance.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.TreeImage;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Recorder;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.apache.zookeeper.ZooKeeper;
import org.jspecify.annotations.Nullable;

/// Follows a ledger from another session. Reads never go back, a read after `sync` is current, a watch fires before a
/// reply shows its change, and a persistent watch reports each entry.
final class Watches implements Activity {
    private final Ensemble ensemble;
    private final Ledger ledger;
    private final Session session;
    private final Recorder latencyMicros;
    private final EventOrder order = new EventOrder();
    private final Watcher persistent = this::onEvent;

    /// The session that has the watches, as a count of expiries.
    private int watching = -1;

    private @Nullable OneShot pending;
    private int lastVersion;

    private static final class OneShot implements Watcher {
        int version;
        volatile boolean fired;

        @Override
        public void process(WatchedEvent event) {
            if (event.getType() == EventType.NodeDataChanged) {
                fired = true;
            }
        }
    }

    /// @param fired whether the event has arrived before the reply
    private record Reply(Code code, int version, boolean fired) {}

    Watches(Ensemble ensemble, Ledger ledger, Session session, Recorder latencyMicros) {
        this.ensemble = ensemble;
        this.ledger = ledger;
        this.session = session;
        this.latencyMicros = latencyMicros;
    }

    private void onEvent(WatchedEvent event) {
        if (event.getType() == EventType.None) {
            order.onConnectionChanged();
        } else if (event.getType() == EventType.NodeCreated) {
            order.onCreated(
                    Integer.parseInt(event.getPath().substring(ledger.entries().length() + 1)));
        }
    }

    @Override
    public List<Task> tasks() {
        return List.of(new Task("watcher", Duration.ofMillis(80), () -> {
            lastVersion = session.retry(this::watch);
            order.throwIfViolated();
        }));
    }

    private int watch(ZooKeeper zk) throws Exception {
        if (watching != session.expiries()) {
            pending = null;
            order.onConnectionChanged();
            zk.addWatch(ledger.entries(), persistent, AddWatchMode.PERSISTENT_RECURSIVE);
            watching = session.expiries();
        }
        OneShot watch = pending;
        if (watch == null) {
            watch = new OneShot();
            watch.version = zk.exists(ledger.head(), watch).getVersion();
            assertThat(watch.version)
                    .as("a version, after a read that showed a later one")
                    .isGreaterThanOrEqualTo(lastVersion);
            pending = watch;
        }
        int acknowledged = ledger.applied();
        zk.sync(ledger.head());
        Reply reply = read(zk, watch);
        if (reply.version() < acknowledged && !isServedByZooKeeperLeader(zk)) {
            throw new AssertionError("a read after a sync shows %d writes, but %d were acknowledged before"
                    .formatted(reply.version(), acknowledged));
        }
        if (reply.fired()) {
            pending = null;
        } else {
            assertThat(reply.version())
                    .as("the version of a znode whose watch has not fired")
                    .isEqualTo(watch.version);
        }
        return reply.version();
    }

    private boolean isServedByZooKeeperLeader(ZooKeeper zk) throws IOException {
        String connection = "sid=0x%x,".formatted(zk.getSessionId());
        for (Member member : ensemble.members()) {
            if (member.mayAnswerSyncEarly() && member.ask("cons").contains(connection)) {
                return true;
            }
        }
        return false;
    }

    /// The client delivers events and the replies to asynchronous calls on one thread, in the order of their arrival.
    private Reply read(ZooKeeper zk, OneShot watch) throws Exception {
        var future = new CompletableFuture<Reply>();
        long sentNanos = System.nanoTime();
        zk.exists(
                ledger.head(),
                false,
                (code, _, _, stat) ->
                        future.complete(new Reply(Code.get(code), stat == null ? -1 : stat.getVersion(), watch.fired)),
                null);
        Reply reply = future.get();
        if (reply.code() != Code.OK) {
            throw KeeperException.create(reply.code(), ledger.head());
        }
        latencyMicros.recordValue(TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - sentNanos));
        return reply;
    }

    @Override
    public void assertSettled(ZooKeeper reader) {
        assertThat(order.hasReached(ledger.applied()))
                .as("the persistent watch has reported entry %d", ledger.applied())
                .isTrue();
    }

    @Override
    public void verify(TreeImage image) {
        order.throwIfViolated();
    }
}
