package io.quorate.acceptance.coordinator;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.quorate.client.Election;
import io.quorate.client.Lease;
import io.quorate.client.Lock;
import io.quorate.client.ReadWriteLock;
import io.quorate.client.Registration;
import io.quorate.client.Registry;
import io.quorate.client.ServiceInstance;
import io.quorate.client.View;
import io.quorate.harness.Eventually;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.leader.Participant;
import org.apache.curator.framework.recipes.locks.InterProcessLock;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.recipes.locks.InterProcessReadWriteLock;
import org.apache.curator.x.discovery.ServiceCache;
import org.apache.curator.x.discovery.ServiceDiscovery;
import org.apache.curator.x.discovery.ServiceDiscoveryBuilder;
import org.apache.curator.x.discovery.UriSpec;
import org.apache.zookeeper.CreateMode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.provider.EnumSource;

/// Applications that use the coordinator and applications that use Curator exclude and see each other.
@EnumSource(names = {"QUORATE", "APACHE"})
final class WithCuratorTest extends OnBothServers {
    @Test
    void mutexesExcludeEachOther() throws Exception {
        Lock lock = connect().lock(path);

        assertExclusion(lock, new InterProcessMutex(curator, path), 1);
        assertExclusion(lock.visibleToKazoo(), new InterProcessMutex(curator, path), 2);
    }

    @Test
    void writersExcludeReadersAndWriters() throws Exception {
        ReadWriteLock ours = connect().readWriteLock(path);
        var theirs = new InterProcessReadWriteLock(curator, path);

        assertExclusion(ours.exclusive(), theirs.writeLock(), 1);
        assertExclusion(ours.exclusive(), theirs.readLock(), 1);
        assertExclusion(ours.shared(), theirs.writeLock(), 1);
        assertExclusion(ours.shared().visibleToKazoo(), theirs.writeLock(), 2);
    }

    @Test
    void aWriterWaitsForAHolderThatHasDowngraded() throws Exception {
        ReadWriteLock ours = connect().readWriteLock(path);
        var theirs = new InterProcessReadWriteLock(curator, path);
        for (int i = 0; i < 5; i++) {
            theirs.writeLock().acquire();
            var writer = ours.exclusive().acquireAsync();
            awaitContenders(2);
            assertThat(ours.exclusive().holder()).isPresent();
            theirs.readLock().acquire();
            theirs.writeLock().release();

            assertThat(ours.exclusive().holder()).isPresent();
            assertThat(writer).isNotDone();
            theirs.readLock().release();
            writer.get().close();
        }
    }

    /// Each side waits for the other, and is woken by its release.
    private void assertExclusion(Lock ours, InterProcessLock theirs, int ownZnodes) throws Exception {
        theirs.acquire();
        assertThat(ours.tryAcquire()).isEmpty();
        awaitContenders(1);
        Pending<Lease> waiter = Pending.of(ours::acquire);
        awaitContenders(1 + ownZnodes);
        assertThat(waiter.result()).isNotDone();
        theirs.release();
        Lease lease = closing(waiter.get());

        assertThat(theirs.acquire(0, MILLISECONDS)).isFalse();
        Pending<Boolean> theirWaiter = Pending.of(() -> {
            theirs.acquire();
            boolean overlaps = lease.isValid();
            theirs.release();
            return overlaps;
        });
        awaitContenders(1 + ownZnodes);
        lease.close();
        assertThat(theirWaiter.get()).isFalse();
    }

    @Test
    void readersShareAndQueueBehindAWriter() throws Exception {
        ReadWriteLock ours = connect().readWriteLock(path);
        InterProcessLock theirs = new InterProcessReadWriteLock(curator, path).readLock();

        Lease first = closing(ours.shared().acquire());
        assertThat(theirs.acquire(0, MILLISECONDS)).isTrue();
        Lease second = closing(ours.shared().tryAcquire().orElseThrow());
        Pending<Lease> writer = Pending.of(ours.exclusive()::acquire);
        awaitContenders(4);
        assertThat(ours.shared().tryAcquire()).isEmpty();
        assertThat(new InterProcessReadWriteLock(curator, path).readLock().acquire(0, MILLISECONDS))
                .isFalse();

        first.close();
        second.close();
        assertThat(writer.result()).isNotDone();
        theirs.release();
        assertThat(closing(writer.get()).fencingToken()).isGreaterThan(second.fencingToken());
    }

    @Test
    void aLockWaitsForKazoosNamesAndIgnoresOtherZnodes() throws Exception {
        Lock lock = connect().lock(path).visibleToKazoo();
        for (String name : List.of("note", "lock-99999999999")) {
            String _ = curator.create().creatingParentsIfNeeded().forPath(path + "/" + name);
        }

        for (String mark : List.of("__lock__", "__rlock__")) {
            String znode = curator.create()
                    .withMode(CreateMode.EPHEMERAL_SEQUENTIAL)
                    .forPath(path + "/f1b0cbd5d2f24e6f8d4e4f2a3c5b6d7e" + mark, new byte[0]);
            assertThat(lock.holder()).contains("");
            Pending<Lease> waiter = Pending.of(lock::acquire);
            awaitContenders(5);
            assertThat(waiter.result()).isNotDone();
            curator.delete().forPath(znode);
            waiter.get().close();
        }
        assertThat(lock.holder()).isEmpty();
    }

    @Test
    void candidatesAgreeOnTheLeader() throws Exception {
        Election election = connect().election(path);
        View<Optional<String>> leader = election.observe();
        assertThat(leader.get()).isEmpty();

        Lease first = closing(election.campaign("我们-1"));
        var latch = new LeaderLatch(curator, path, "theirs");
        latch.start();
        awaitContenders(2);
        Pending<Lease> third = Pending.of(() -> election.campaign("ours-2"));
        awaitContenders(3);
        assertThat(latch.getLeader().getId()).isEqualTo("我们-1");
        assertThat(latch.getParticipants()).extracting(Participant::getId).containsExactly("我们-1", "theirs", "ours-2");
        assertThat(latch.hasLeadership()).isFalse();
        Eventually.holds("the first leads", () -> leader.get().equals(Optional.of("我们-1")));

        first.close();
        assertThat(latch.await(1, MINUTES)).isTrue();
        Eventually.holds("the latch leads", () -> leader.get().equals(Optional.of("theirs")));
        assertThat(third.result()).isNotDone();

        latch.close();
        third.get().close();
        Eventually.holds("no candidate is left", () -> leader.get().isEmpty());
    }

    @Test
    void registriesSeeEachOthersInstances() throws Exception {
        Registry registry = connect().registry(path);
        View<List<ServiceInstance>> view = registry.watch("orders");
        ServiceDiscovery<Object> discovery = closing(ServiceDiscoveryBuilder.builder(Object.class)
                .client(curator)
                .basePath(path)
                .build());
        discovery.start();
        ServiceCache<Object> cache =
                discovery.serviceCacheBuilder().name("orders").build();
        cache.start();

        ServiceInstance plain = ServiceInstance.of("a", "10.0.0.1", 80);
        ServiceInstance full = ServiceInstance.of("c", "::1", 81)
                .withSslPort(443)
                .withEnabled(false)
                .withPayload("{\"zone\":\"区\"}");
        Registration first = registry.register("orders", plain);
        Registration _ = registry.register("orders", full);
        var theirs = org.apache.curator.x.discovery.ServiceInstance.builder()
                .name("orders")
                .id("b")
                .address("host")
                .sslPort(8443)
                .payload(new HashMap<>(Map.of("zone", "b")))
                .uriSpec(new UriSpec("{scheme}://{address}:{ssl-port}"))
                .build();
        discovery.registerService(theirs);

        assertThat(discovery.queryForNames()).containsExactly("orders");
        assertThat(discovery.queryForInstances("orders"))
                .extracting("name", "id", "address", "port", "sslPort", "enabled", "payload")
                .containsExactlyInAnyOrder(
                        tuple("orders", "a", "10.0.0.1", 80, null, true, null),
                        tuple("orders", "b", "host", null, 8443, true, Map.of("zone", "b")),
                        tuple("orders", "c", "::1", 81, 443, false, Map.of("zone", "区")));
        Eventually.holds("the view has all", () -> view.get().size() == 3);
        assertThat(view.get()).startsWith(plain).endsWith(full);
        assertThat(view.get().get(1)).hasToString("b at host (TLS: 8443)");
        assertThat(view.get().get(1).payload()).contains("{\"@class\":\"java.util.HashMap\",\"zone\":\"b\"}");

        first.close();
        discovery.unregisterService(theirs);
        Registration _ = registry.register("orders", full.withPayload("\"blue\""));
        Eventually.passes(
                "Curator's cache follows",
                () -> assertThat(cache.getInstances())
                        .extracting("id", "payload")
                        .containsExactly(tuple("c", "blue")));
        Eventually.holds("the view follows", () -> view.get().equals(List.of(full.withPayload("\"blue\""))));
    }

    /// The payload of a consumer that uses Curator.
    public record Details(String zone) {}

    @Test
    void aTypedConsumerReadsAPayloadOnlyIfItNamesTheClass() throws Exception {
        Registry registry = connect().registry(path);
        ServiceDiscovery<Details> discovery = closing(ServiceDiscoveryBuilder.builder(Details.class)
                .client(curator)
                .basePath(path)
                .build());
        discovery.start();
        ServiceCache<Details> cache =
                discovery.serviceCacheBuilder().name("orders").build();
        cache.start();
        String typed = "{\"@class\":\"" + Details.class.getName() + "\",\"zone\":\"a\"}";
        var expected = List.of(tuple("plain", null), tuple("typed", new Details("a")));

        // The Spring starter registers no payload either.
        Registration _ = registry.register("orders", ServiceInstance.of("plain", "10.0.0.1", 80));
        Registration _ = registry.register(
                "orders", ServiceInstance.of("typed", "10.0.0.2", 80).withPayload(typed));

        assertThat(discovery.queryForInstances("orders"))
                .extracting("id", "payload")
                .containsExactlyInAnyOrderElementsOf(expected);
        Eventually.passes(
                "Curator's cache follows",
                () -> assertThat(cache.getInstances())
                        .extracting("id", "payload")
                        .containsExactlyInAnyOrderElementsOf(expected));

        for (String untyped : List.of("{\"zone\":\"a\"}", "\"blue\"")) {
            ServiceInstance instance =
                    ServiceInstance.of("untyped", "10.0.0.3", 80).withPayload(untyped);
            try (Registration _ = registry.register("payments", instance)) {
                assertThatThrownBy(() -> discovery.queryForInstances("payments"))
                        .isInstanceOf(ClassCastException.class);
            }
        }
        Registration _ = registry.register(
                "payments",
                ServiceInstance.of("unknown", "10.0.0.4", 80).withPayload("{\"@class\":\"example.Missing\"}"));
        assertThatThrownBy(() -> discovery.queryForInstances("payments")).hasMessageContaining("example.Missing");
    }
}
