package io.quorate.acceptance.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Stalls;
import io.quorate.acceptance.harness.Worker;
import io.quorate.harness.Eventually;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ToIntFunction;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.atomic.DistributedAtomicLong;
import org.apache.curator.framework.recipes.cache.CuratorCache;
import org.apache.curator.framework.state.ConnectionState;
import org.apache.curator.retry.RetryOneTime;
import org.apache.curator.utils.DefaultZookeeperFactory;

/// {@link CuratorContender}s that take turns at one lock. In its turn, each increments a `DistributedAtomicLong`. All
/// follow the stored token with a `CuratorCache`.
public final class Contenders implements AutoCloseable {
    private static final String COUNTER = "/counter";
    private static final Duration PAUSE = Duration.ofMillis(100);

    private final List<Contender> contenders = new ArrayList<>();
    private final List<Worker> workers = new ArrayList<>();
    private final LockHistory history = new LockHistory();
    private final AtomicLong increments = new AtomicLong();
    private final AtomicInteger holders = new AtomicInteger();
    private volatile boolean overlapped;

    /// @param connectStrings one for each client
    public Contenders(List<String> connectStrings, Duration sessionTimeout) throws Exception {
        connectStrings.forEach(servers -> contenders.add(new Contender(servers, sessionTimeout)));
        contenders.forEach(contender -> contender.curator.awaitConnected());
        String _ = clients().getFirst().create().idempotent().forPath(Hold.STORE, Hold.encode(0));
        for (Contender contender : contenders) {
            // A server that has not applied the creation yet would fail the first turn.
            contender.curator.sync();
            workers.add(new Worker("Curator " + workers.size(), new Stalls(), PAUSE, contender::takeTurn));
        }
    }

    public List<CuratorFramework> clients() {
        return contenders.stream().map(contender -> contender.curator.client()).toList();
    }

    /// Blocks until each client has completed a turn that it begins from now on.
    public void awaitProgress() {
        Worker.awaitProgress(workers, 2);
    }

    public void throwIfFailed() {
        workers.forEach(Worker::throwIfFailed);
    }

    /// Blocks until each client has completed its turn.
    public void pause() throws InterruptedException {
        for (Worker worker : workers) {
            worker.pause();
        }
    }

    /// Asserts that no write of the paused clients is lost, that only a retry has repeated one, and that the caches
    /// become current.
    public void verify() throws Exception {
        CuratorFramework reader = clients().getFirst();
        contenders.getFirst().curator.sync();
        int version = reader.checkExists().forPath(Hold.STORE).getVersion();
        long count = counter(reader).get().postValue();
        int retries = sum(CuratorContender::retries);
        int writes = sum(CuratorContender::writes);
        assertThat(version).as("the version of %s", Hold.STORE).isBetween(writes, writes + retries);
        assertThat(increments.get()).as("increments").isPositive();
        assertThat(count).as("the count").isBetween(increments.get(), increments.get() + retries);
        for (Contender contender : contenders) {
            Eventually.holds(
                    "the cache has the last version",
                    () -> contender
                                    .cache
                                    .get(Hold.STORE)
                                    .orElseThrow()
                                    .getStat()
                                    .getVersion()
                            == version);
        }
    }

    /// Asserts that each client still has its first connection, and that no two have been in their turns at once.
    public void assertUndisturbed() {
        contenders.forEach(contender -> assertThat(contender.states).containsExactly(ConnectionState.CONNECTED));
        assertThat(sum(CuratorContender::retries)).as("repeated requests").isZero();
        assertThat(overlapped).as("two holders of the mutex").isFalse();
    }

    private int sum(ToIntFunction<CuratorContender> figure) {
        return contenders.stream()
                .map(contender -> contender.curator)
                .mapToInt(figure)
                .sum();
    }

    private static DistributedAtomicLong counter(CuratorFramework client) {
        return new DistributedAtomicLong(client, COUNTER, new RetryOneTime(50));
    }

    @Override
    public void close() {
        workers.forEach(Worker::close);
        for (Contender contender : contenders) {
            contender.cache.close();
            contender.curator.close();
        }
    }

    private final class Contender {
        private final List<ConnectionState> states = new CopyOnWriteArrayList<>();
        private final CuratorContender curator;
        private volatile CuratorCache cache;

        Contender(String servers, Duration sessionTimeout) {
            curator = new CuratorContender(servers, sessionTimeout, new DefaultZookeeperFactory(), states::add);
            cache = follow(curator.client());
        }

        private static CuratorCache follow(CuratorFramework client) {
            CuratorCache started = CuratorCache.build(client, Hold.STORE);
            started.start();
            return started;
        }

        void takeTurn() throws Exception {
            while (!curator.tryTurn(history, this::increment)) {
                cache.close();
                cache = follow(curator.client());
            }
        }

        private void increment() throws Exception {
            if (holders.incrementAndGet() > 1) {
                overlapped = true;
            }
            try {
                if (counter(curator.client()).increment().succeeded()) {
                    increments.incrementAndGet();
                }
            } finally {
                holders.decrementAndGet();
            }
        }
    }
}
