package io.quorate.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.Stalls;
import io.quorate.acceptance.Worker;
import io.quorate.acceptance.harness.Member;
import io.quorate.harness.Eventually;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.cache.CuratorCache;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.leader.LeaderLatchListener;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.state.ConnectionState;
import org.apache.curator.retry.RetryNTimes;
import org.apache.curator.utils.CloseableUtils;

/// One Curator client per server, without retries. The clients compete for a `LeaderLatch`, take turns with an
/// `InterProcessMutex` to change a znode, and follow that znode with a `CuratorCache`.
final class CuratorLoad implements Load {
    private static final String VALUE = "/curator-value";

    private final List<User> users = new ArrayList<>();
    private final List<String> latchEvents = new CopyOnWriteArrayList<>();
    private final AtomicInteger holders = new AtomicInteger();
    private final AtomicInteger version = new AtomicInteger();

    CuratorLoad(List<Member> servers) throws Exception {
        for (Member server : servers) {
            users.add(new User(server));
        }
        Eventually.holds("a client has the latch", () -> !latchEvents.isEmpty());
    }

    @Override
    public void awaitProgress() {
        users.forEach(user -> user.worker.awaitProgress(2));
    }

    @Override
    public void finish() throws Exception {
        for (User user : users) {
            user.worker.pause();
        }
        for (User user : users) {
            Eventually.holds(
                    "the cache has the last version",
                    () -> user.cache.get(VALUE).orElseThrow().getStat().getVersion() == version.get());
            assertThat(user.states).containsExactly(ConnectionState.CONNECTED);
        }
        assertThat(latchEvents).containsExactly("acquired");
        assertThat(users).filteredOn(user -> user.latch.hasLeadership()).hasSize(1);
    }

    @Override
    public void close() {
        for (User user : users) {
            user.worker.close();
            List.of(user.cache, user.latch, user.client).forEach(CloseableUtils::closeQuietly);
        }
    }

    private final class User implements LeaderLatchListener {
        private final List<ConnectionState> states = new CopyOnWriteArrayList<>();
        private final CuratorFramework client;
        private final LeaderLatch latch;
        private final CuratorCache cache;
        private final InterProcessMutex mutex;
        private final Worker worker;

        User(Member server) throws Exception {
            client = CuratorFrameworkFactory.builder()
                    .connectString(server.address())
                    .ensembleTracker(false)
                    .sessionTimeoutMs(SESSION_MILLIS)
                    .connectionTimeoutMs(SESSION_MILLIS)
                    .retryPolicy(new RetryNTimes(0, 0))
                    .build();
            client.getConnectionStateListenable().addListener((_, state) -> states.add(state));
            client.start();
            client.blockUntilConnected();
            if (users.isEmpty()) {
                String _ = client.create().forPath(VALUE);
            }
            latch = new LeaderLatch(client, "/curator-latch");
            latch.addListener(this);
            latch.start();
            cache = CuratorCache.build(client, VALUE);
            cache.start();
            mutex = new InterProcessMutex(client, "/curator-mutex");
            worker = new Worker(
                    "Curator at server " + server.id(), new Stalls(), Worker.PAUSE.multipliedBy(4), this::changeValue);
        }

        private void changeValue() throws Exception {
            mutex.acquire();
            assertThat(holders.incrementAndGet()).as("holders of the mutex").isOne();
            assertThat(client.setData().forPath(VALUE).getVersion()).isEqualTo(version.incrementAndGet());
            int _ = holders.decrementAndGet();
            mutex.release();
        }

        @Override
        public void isLeader() {
            latchEvents.add("acquired");
        }

        @Override
        public void notLeader() {
            latchEvents.add("lost");
        }
    }
}
