package io.quorate.acceptance.clients;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.SharedEnsemble;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.harness.Eventually;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.atomic.AtomicValue;
import org.apache.curator.framework.recipes.atomic.DistributedAtomicLong;
import org.apache.curator.framework.recipes.barriers.DistributedDoubleBarrier;
import org.apache.curator.framework.recipes.cache.CuratorCache;
import org.apache.curator.framework.recipes.cache.CuratorCacheListener;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.recipes.nodes.GroupMember;
import org.apache.curator.framework.recipes.queue.SimpleDistributedQueue;
import org.apache.curator.retry.ExponentialBackoffRetry;
import org.apache.curator.x.discovery.ServiceCache;
import org.apache.curator.x.discovery.ServiceDiscovery;
import org.apache.curator.x.discovery.ServiceDiscoveryBuilder;
import org.apache.curator.x.discovery.ServiceInstance;
import org.apache.curator.x.discovery.ServiceProvider;
import org.apache.curator.x.discovery.strategies.RoundRobinStrategy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// One of each family of Curator's recipes, with participants that are connected to different servers. Curator's own
/// tests of all recipes run in `tests/testkit`.
@ExtendWith(SharedEnsemble.class)
final class CuratorRecipesTest {
    private static final int TIMEOUT_SECONDS = 60;
    private static final int PARTICIPANTS = 3;

    private final String root = "/curator-" + UUID.randomUUID();
    private final List<CuratorFramework> clients;

    CuratorRecipesTest(Ensemble ensemble) {
        clients = ensemble.members().stream()
                .map(member -> StockClient.curator(member.address()))
                .toList();
    }

    @AfterEach
    void closeClients() {
        clients.forEach(CuratorFramework::close);
    }

    private CuratorFramework client(int participant) {
        return clients.get(participant);
    }

    /// The work of one participant.
    private interface Task {
        void run(int participant) throws Exception;
    }

    /// Runs all participants concurrently and waits for them.
    private static void runConcurrently(Task part) throws Exception {
        try (var threads = Executors.newFixedThreadPool(PARTICIPANTS)) {
            var parts = new ArrayList<Future<?>>();
            for (int i = 0; i < PARTICIPANTS; i++) {
                int participant = i;
                parts.add(threads.submit(() -> {
                    part.run(participant);
                    return null;
                }));
            }
            for (Future<?> playing : parts) {
                Object _ = playing.get(2, TimeUnit.MINUTES);
            }
        }
    }

    @Test
    void mutexLetsOneInAtATime() throws Exception {
        var inside = new AtomicInteger();
        var mostInside = new AtomicInteger();
        var entries = new AtomicInteger();
        runConcurrently(participant -> {
            var mutex = new InterProcessMutex(client(participant), root + "/lock");
            for (int i = 0; i < 5; i++) {
                assertThat(mutex.acquire(TIMEOUT_SECONDS, TimeUnit.SECONDS)).isTrue();
                int now = inside.incrementAndGet();
                mostInside.accumulateAndGet(now, Math::max);
                entries.incrementAndGet();
                inside.decrementAndGet();
                mutex.release();
            }
        });
        assertThat(entries).hasValue(15);
        assertThat(mostInside).hasValue(1);
    }

    @Test
    void leadershipPassesOnWhenTheLeaderLeaves() throws Exception {
        var latches = new ArrayList<LeaderLatch>();
        for (int i = 0; i < 3; i++) {
            var latch = new LeaderLatch(client(i), root + "/leader", "participant-" + i);
            latch.start();
            latches.add(latch);
        }
        for (int left = 3; left > 0; left--) {
            LeaderLatch leader = Eventually.yields(
                    "a latch has leadership",
                    () -> latches.stream().filter(LeaderLatch::hasLeadership).findFirst());
            assertThat(latches.stream().filter(LeaderLatch::hasLeadership)).hasSize(1);
            leader.close();
            latches.remove(leader);
        }
    }

    @Test
    void allEnterAndLeaveADoubleBarrierTogether() throws Exception {
        var arrived = new AtomicInteger();
        var leaving = new AtomicInteger();
        runConcurrently(participant -> {
            var barrier = new DistributedDoubleBarrier(client(participant), root + "/double", PARTICIPANTS);
            int _ = arrived.incrementAndGet();
            assertThat(barrier.enter(TIMEOUT_SECONDS, TimeUnit.SECONDS)).isTrue();
            assertThat(arrived).hasValue(PARTICIPANTS);
            int _ = leaving.incrementAndGet();
            assertThat(barrier.leave(TIMEOUT_SECONDS, TimeUnit.SECONDS)).isTrue();
            assertThat(leaving).hasValue(PARTICIPANTS);
        });
    }

    @Test
    void theSimpleQueueIsABlockingOne() throws Exception {
        var in = new SimpleDistributedQueue(client(0), root + "/simple");
        var out = new SimpleDistributedQueue(client(1), root + "/simple");
        runConcurrently(participant -> {
            if (participant == 0) {
                assertThat(in.offer("a".getBytes(UTF_8))).isTrue();
                assertThat(in.offer("b".getBytes(UTF_8))).isTrue();
            } else if (participant == 1) {
                assertThat(out.take()).asString(UTF_8).isEqualTo("a");
                assertThat(out.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS))
                        .asString(UTF_8)
                        .isEqualTo("b");
            }
        });
        assertThat(out.poll()).isNull();
    }

    @Test
    void atomicLongLosesNoIncrement() throws Exception {
        runConcurrently(participant -> {
            var counter = new DistributedAtomicLong(
                    client(participant), root + "/counter", new ExponentialBackoffRetry(5, 20));
            for (int done = 0; done < 10; ) {
                AtomicValue<Long> value = counter.increment();
                done += value.succeeded() ? 1 : 0;
            }
        });
        client(0).sync().forPath(root + "/counter");
        var counter = new DistributedAtomicLong(client(0), root + "/counter", new ExponentialBackoffRetry(5, 20));
        assertThat(counter.get().postValue()).isEqualTo(30);
    }

    @Test
    void cacheFollowsASubtree() throws Exception {
        var seen = new CopyOnWriteArrayList<String>();
        client(0).create().creatingParentsIfNeeded().forPath(root + "/cached/a", "1".getBytes(UTF_8));
        client(1).sync().forPath(root + "/cached");
        try (CuratorCache cache = CuratorCache.build(client(1), root + "/cached")) {
            cache.listenable()
                    .addListener(CuratorCacheListener.builder()
                            .forCreates(node -> seen.add("created " + node.getPath()))
                            .forChanges((_, node) -> seen.add("changed " + node.getPath()))
                            .forDeletes(node -> seen.add("deleted " + node.getPath()))
                            .build());
            cache.start();
            Eventually.holds("the cache is filled", () -> seen.contains("created " + root + "/cached/a"));
            client(0).create().forPath(root + "/cached/a/b", "2".getBytes(UTF_8));
            // The cache misses a znode that is deleted before it is read.
            Eventually.holds("the cache has the child", () -> seen.contains("created " + root + "/cached/a/b"));
            client(2).sync().forPath(root + "/cached");
            client(2).setData().forPath(root + "/cached/a", "3".getBytes(UTF_8));
            client(2).delete().forPath(root + "/cached/a/b");
            Eventually.holds("the cache has seen all changes", () -> seen.contains("deleted " + root + "/cached/a/b"));
            Eventually.holds("the change is reported", () -> seen.contains("changed " + root + "/cached/a"));
            Eventually.holds(
                    "the cache holds the last data",
                    () -> cache.get(root + "/cached/a")
                            .map(node -> new String(node.getData(), UTF_8))
                            .orElse("")
                            .equals("3"));
            assertThat(seen).doesNotHaveDuplicates();
        }
    }

    @Test
    void membersOfAGroupKnowOneAnother() throws Exception {
        try (var one = new GroupMember(client(0), root + "/group", "one", "1".getBytes(UTF_8))) {
            one.start();
            try (var other = new GroupMember(client(1), root + "/group", "other", "2".getBytes(UTF_8))) {
                other.start();
                Eventually.holds(
                        "both members are listed",
                        () -> one.getCurrentMembers().keySet().containsAll(List.of("one", "other")));
            }
            Eventually.holds(
                    "the closed member is removed",
                    () -> !one.getCurrentMembers().containsKey("other"));
        }
    }

    private ServiceDiscovery<Void> discovery(int participant) throws Exception {
        ServiceDiscovery<Void> discovery = ServiceDiscoveryBuilder.builder(Void.class)
                .client(client(participant))
                .basePath(root + "/services")
                .build();
        discovery.start();
        return discovery;
    }

    private static ServiceInstance<Void> shop(int port) throws Exception {
        return ServiceInstance.<Void>builder()
                .name("shop")
                .address("127.0.0.1")
                .port(port)
                .build();
    }

    @Test
    void providersAndCachesFollowTheServices() throws Exception {
        ServiceDiscovery<Void> offering = discovery(0);
        try (ServiceDiscovery<Void> asking = discovery(1)) {
            ServiceInstance<Void> first = shop(1);
            offering.registerService(first);
            offering.registerService(shop(2));
            try (ServiceCache<Void> cache =
                            asking.serviceCacheBuilder().name("shop").build();
                    ServiceProvider<Void> provider = asking.serviceProviderBuilder()
                            .serviceName("shop")
                            .providerStrategy(new RoundRobinStrategy<>())
                            .build()) {
                cache.start();
                provider.start();
                Eventually.holds("both are known", () -> cache.getInstances().size() == 2);
                Eventually.holds(
                        "both are known", () -> provider.getAllInstances().size() == 2);
                int one = provider.getInstance().getPort();
                assertThat(provider.getInstance().getPort()).isEqualTo(3 - one);
                offering.unregisterService(first);
                Eventually.holds(
                        "one is known",
                        () -> cache.getInstances().size() == 1
                                && cache.getInstances().getFirst().getPort() == 2);

                offering.close();
                Eventually.holds(
                        "none is left", () -> asking.queryForInstances("shop").isEmpty());
            }
        }
    }
}
