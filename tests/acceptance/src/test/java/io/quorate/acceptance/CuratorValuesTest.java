package io.quorate.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.harness.Eventually;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.recipes.atomic.AtomicValue;
import org.apache.curator.framework.recipes.atomic.CachedAtomicLong;
import org.apache.curator.framework.recipes.atomic.DistributedAtomicInteger;
import org.apache.curator.framework.recipes.atomic.DistributedAtomicLong;
import org.apache.curator.framework.recipes.atomic.PromotedToLock;
import org.apache.curator.framework.recipes.cache.CuratorCache;
import org.apache.curator.framework.recipes.cache.CuratorCacheListener;
import org.apache.curator.framework.recipes.nodes.GroupMember;
import org.apache.curator.framework.recipes.nodes.PersistentNode;
import org.apache.curator.framework.recipes.shared.SharedCount;
import org.apache.curator.framework.recipes.shared.SharedValue;
import org.apache.curator.framework.recipes.watch.PersistentWatcher;
import org.apache.curator.retry.ExponentialBackoffRetry;
import org.apache.curator.retry.RetryOneTime;
import org.apache.curator.x.discovery.ServiceCache;
import org.apache.curator.x.discovery.ServiceDiscovery;
import org.apache.curator.x.discovery.ServiceDiscoveryBuilder;
import org.apache.curator.x.discovery.ServiceInstance;
import org.apache.curator.x.discovery.ServiceProvider;
import org.apache.curator.x.discovery.strategies.RoundRobinStrategy;
import org.apache.zookeeper.CreateMode;
import org.junit.jupiter.api.Test;

/// Curator's recipes for shared state: counters, values, caches, groups and service discovery.
final class CuratorValuesTest extends CuratorRecipes {
    @Test
    void aSharedCountIsFollowedByAll() throws Exception {
        try (var one = new SharedCount(client(0), root + "/count", 7)) {
            one.start();
            try (var other = new SharedCount(participants.synced(1), root + "/count", 0)) {
                other.start();
                assertThat(other.getCount()).isEqualTo(7);
                assertThat(one.trySetCount(one.getVersionedValue(), 8)).isTrue();
                Eventually.holds("the other client sees the value", () -> other.getCount() == 8);
                other.setCount(9);
                Eventually.holds("the other client sees the value", () -> one.getCount() == 9);
            }
        }
    }

    @Test
    void aSharedValueIsSetOnlyWithItsCurrentVersion() throws Exception {
        try (var one = new SharedValue(client(0), root + "/value", "a".getBytes(UTF_8));
                var other = new SharedValue(client(1), root + "/value", "a".getBytes(UTF_8))) {
            one.start();
            other.start();
            var old = other.getVersionedValue();
            one.setValue("b".getBytes(UTF_8));
            Eventually.holds("the other client sees the value", () -> new String(other.getValue(), UTF_8).equals("b"));
            assertThat(other.trySetValue(old, "c".getBytes(UTF_8))).isFalse();
            assertThat(other.trySetValue(other.getVersionedValue(), "d".getBytes(UTF_8)))
                    .isTrue();
            Eventually.holds("the other client sees the value", () -> new String(one.getValue(), UTF_8).equals("d"));
        }
    }

    @Test
    void atomicLongLosesNoIncrement() throws Exception {
        Participants.runConcurrently(participant -> {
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
            client(2).sync().forPath(root + "/cached");
            client(2).setData().forPath(root + "/cached/a", "3".getBytes(UTF_8));
            client(2).delete().forPath(root + "/cached/a/b");
            Eventually.holds("the cache has seen all changes", () -> seen.contains("deleted " + root + "/cached/a/b"));
            Eventually.holds(
                    "the cache holds the last data",
                    () -> cache.get(root + "/cached/a")
                            .map(node -> new String(node.getData(), UTF_8))
                            .orElse("")
                            .equals("3"));
            assertThat(seen)
                    .contains("created " + root + "/cached/a/b", "changed " + root + "/cached/a")
                    .doesNotHaveDuplicates();
        }
    }

    @Test
    void numbersAreHandedOutOnce() throws Exception {
        var numbers = new CopyOnWriteArrayList<Long>();
        Participants.runConcurrently(participant -> {
            var counter = new CachedAtomicLong(
                    new DistributedAtomicLong(client(participant), root + "/cached", new RetryOneTime(1), byLock()), 5);
            for (int i = 0; i < 12; i++) {
                numbers.add(counter.next().postValue());
            }
        });
        assertThat(numbers).hasSize(36).doesNotHaveDuplicates();
        var number = new DistributedAtomicInteger(client(0), root + "/number", new RetryOneTime(1));
        assertThat(number.initialize(4)).isTrue();
        assertThat(number.initialize(5)).isFalse();
        assertThat(number.compareAndSet(4, 6).succeeded()).isTrue();
        assertThat(number.subtract(2).postValue()).isEqualTo(4);
    }

    /// The fallback after too many failed optimistic attempts.
    private PromotedToLock byLock() {
        return PromotedToLock.builder()
                .lockPath(root + "/cached-lock")
                .timeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .retryPolicy(new RetryOneTime(1))
                .build();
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

    @Test
    void aPersistentNodeIsMadeAgainWheneverItIsGone() throws Exception {
        byte[] data = "here".getBytes(UTF_8);
        try (var node = new PersistentNode(client(0), CreateMode.EPHEMERAL, false, root + "/persistent/n", data)) {
            node.start();
            assertThat(node.waitForInitialCreate(TIMEOUT_SECONDS, TimeUnit.SECONDS))
                    .isTrue();
            participants.synced(1).delete().forPath(root + "/persistent/n");
            Eventually.holds(
                    "the znode is created again",
                    () -> participants.synced(1).checkExists().forPath(root + "/persistent/n") != null);
        }
        Eventually.holds(
                "the entry is deleted",
                () -> participants.synced(1).checkExists().forPath(root + "/persistent/n") == null);
    }

    @Test
    void aPersistentWatcherSeesAllThatHappensBelow() throws Exception {
        var seen = new CopyOnWriteArrayList<String>();
        client(0).create().creatingParentsIfNeeded().forPath(root + "/watched");
        try (var watcher = new PersistentWatcher(participants.synced(1), root + "/watched", true)) {
            watcher.getListenable().addListener(event -> seen.add(event.getType() + " " + event.getPath()));
            watcher.start();
            // The value is set in the background, and this request is answered after that.
            participants.synced(1).checkExists().forPath(root);
            client(0).create().forPath(root + "/watched/a");
            client(0).setData().forPath(root + "/watched/a");
            client(0).delete().forPath(root + "/watched/a");
            Eventually.holds("all events have arrived", () -> seen.contains("NodeDeleted " + root + "/watched/a"));
        }
        assertThat(seen.stream().filter(event -> event.endsWith("/a")))
                .containsExactly(
                        "NodeCreated " + root + "/watched/a",
                        "NodeDataChanged " + root + "/watched/a",
                        "NodeDeleted " + root + "/watched/a");
    }

    @Test
    void aCacheOfOneZnodeFollowsItAlone() throws Exception {
        client(0).create().creatingParentsIfNeeded().forPath(root + "/single/a", "1".getBytes(UTF_8));
        try (CuratorCache cache =
                CuratorCache.build(participants.synced(1), root + "/single", CuratorCache.Options.SINGLE_NODE_CACHE)) {
            cache.start();
            client(0).setData().forPath(root + "/single", "2".getBytes(UTF_8));
            Eventually.holds(
                    "the other client sees the value",
                    () -> cache.get(root + "/single")
                            .flatMap(node -> Optional.ofNullable(node.getData()))
                            .map(data -> new String(data, UTF_8))
                            .equals(Optional.of("2")));
            assertThat(cache.get(root + "/single/a")).isEmpty();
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
        try (ServiceDiscovery<Void> offering = discovery(0);
                ServiceDiscovery<Void> asking = discovery(1)) {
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
            }
        }
    }

    @Test
    void servicesAreDiscoveredForAsLongAsTheyLive() throws Exception {
        try (ServiceDiscovery<Void> asking = discovery(0)) {
            try (ServiceDiscovery<Void> offering = discovery(1)) {
                offering.registerService(shop(8080));
                Eventually.holds("the service is found", () -> ports(asking).equals(List.of(8080)));
            }
            Eventually.holds("the entry is deleted", () -> ports(asking).isEmpty());
        }
    }

    private static List<Integer> ports(ServiceDiscovery<Void> discovery) throws Exception {
        Collection<ServiceInstance<Void>> found = discovery.queryForInstances("shop");
        return found.stream().map(ServiceInstance::getPort).toList();
    }
}
