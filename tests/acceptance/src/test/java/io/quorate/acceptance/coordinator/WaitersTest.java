package io.quorate.acceptance.coordinator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Member;
import io.quorate.client.Coordinator;
import io.quorate.client.Failure;
import io.quorate.client.Lease;
import io.quorate.client.LeaseLostException;
import io.quorate.client.Lock;
import io.quorate.client.ReadWriteLock;
import io.quorate.client.RequestException;
import io.quorate.client.ServiceInstance;
import io.quorate.client.ThreadLock;
import io.quorate.client.ZnodeValue;
import io.quorate.client.Znodes;
import io.quorate.harness.Eventually;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.provider.MethodSource;

/// The ways to wait for a lock, with many callers in one process, and their end.
@MethodSource("flavorsOfProfile")
final class WaitersTest extends OnBothServers {
    @Test
    void waitersShareOnePlaceAndProcessesTakeTurns() throws Exception {
        Coordinator busy = connect();
        Lease lease = busy.lock(path).acquire();
        List<CompletableFuture<Lease>> waiters = IntStream.range(0, 40)
                .mapToObj(i -> busy.lock(path).as("waiter " + i).acquireAsync())
                .toList();
        assertThat(busy.lock(path).holder()).isPresent();
        assertThat(children(path)).hasSize(2);
        assertThat(busy.leaseMetrics().waiting()).isEqualTo(40);
        CompletableFuture<Lease> other = connect().lock(path).acquireAsync();
        awaitContenders(3);

        waiters.getFirst().cancel(false);
        lease.close();

        lease = waiters.get(1).get();
        assertThat(busy.lock(path).holder()).contains("waiter 1");
        for (var next :
                Stream.concat(Stream.of(other), waiters.stream().skip(2)).toList()) {
            assertThat(next).isNotDone();
            lease.close();
            assertThat(next.get().fencingToken()).isGreaterThan(lease.fencingToken());
            lease = next.get();
        }
        lease.close();
        assertThat(children(path)).isEmpty();
        assertThat(busy.leaseMetrics().acquired()).isEqualTo(40);
        assertThat(busy.leaseMetrics().held()).isZero();
    }

    @Test
    void waitersPassTheirZnodeOnWithRisingTokensAndOvertakeNobody() throws Exception {
        Lock lock = connect().lock(path);
        Lease first = lock.acquire();
        var waiters =
                new ArrayList<>(Stream.generate(lock::acquireAsync).limit(6).toList());
        first.close();
        Lease lease = waiters.removeFirst().get();
        assertThat(lock.holder()).isPresent();
        waiters.add(connect().lock(path).acquireAsync());
        awaitContenders(3);
        waiters.add(lock.acquireAsync());
        curator.create().forPath(path + "-state");
        int changes = curator.checkExists().forPath(path).getCversion();

        for (var next : waiters) {
            assertThat(next).isNotDone();
            Lease former = lease;
            byte[] state = bytes("of " + former.fencingToken());
            curator.setData().forPath(path + "-state", state);
            former.close();
            lease = next.get();
            assertThat(lease.fencingToken()).isGreaterThan(former.fencingToken());
            assertThat(lease.guard().getData(path + "-state")).contains(state);
            assertThatExceptionOfType(LeaseLostException.class)
                    .isThrownBy(() -> former.guard().delete(path + "-state"));
        }

        awaitContenders(1);
        assertThat(curator.checkExists().forPath(path).getCversion() - changes)
                .as("three deletes and a create for seven handovers")
                .isEqualTo(4);
        lease.close();
    }

    @Test
    void readersThatWaitTogetherHoldTogetherAndTheLastOneReleases() throws Exception {
        ReadWriteLock lock = connect().readWriteLock(path);
        Lease writer = lock.exclusive().acquire();
        var readers = List.of(lock.shared().acquireAsync(), lock.shared().acquireAsync());
        CompletableFuture<Lease> nextWriter = lock.exclusive().acquireAsync();

        writer.close();
        readers.getFirst().get().close();

        readers.getLast().get().guard().create(path + "-state", bytes(""));
        assertThat(lock.shared().tryAcquire()).isEmpty();
        assertThat(nextWriter).isNotDone();
        readers.getLast().get().close();
        nextWriter.get().close();
    }

    @Test
    void aReaderJoinsAWaitingOneUnlessAWriterHasQueuedSince() throws Exception {
        Lease holder = connect().readWriteLock(path).exclusive().acquire();
        Lock shared = connect().readWriteLock(path).shared();
        var early = List.of(shared.acquireAsync(), shared.acquireAsync());
        // These requests follow those of the readers.
        assertThat(shared.holder()).isPresent();
        var writer = connect().readWriteLock(path).exclusive().acquireAsync();
        awaitContenders(3);
        var late = shared.acquireAsync();

        holder.close();
        List<Lease> reading = early.stream().map(CompletableFuture::join).toList();
        assertThat(shared.holder()).isPresent();
        assertThat(late).isNotDone();
        reading.forEach(Lease::close);
        writer.get().close();
        late.get().close();
    }

    @Test
    void noTurnBeginsOnAZnodeThatAnOperatorHasDeleted() throws Exception {
        FaultyLink link = link();
        link.proxy.stall();
        Lock lock = closing(builder(link.proxy.address()).start()).lock(path);
        var waiters = Stream.generate(lock::acquireAsync).limit(4).toList();
        link.proxy.heal();
        Lease evicted = waiters.getFirst().get();
        curator.delete().forPath(path + "/" + children(path).getFirst());
        Lease other = connect().lock(path).acquire();

        evicted.close();
        other.close();

        for (var waiter : waiters.subList(1, 4)) {
            try (Lease lease = waiter.get()) {
                assertThat(lease.fencingToken()).isGreaterThan(other.fencingToken());
            }
        }
    }

    @Test
    void aTimeoutShorterThanARequestGetsAFreeLockAndNoOther() throws Exception {
        FaultyLink link = link();
        Coordinator far = connect(link);
        link.proxy.delay(Duration.ofMillis(5));

        far.lock(path).acquire(Duration.ofMillis(1)).close();
        far.election(path).campaign("far", Duration.ofMillis(1)).close();
        Lease _ = closing(connect().lock(path).acquire());
        assertThat(far.lock(path).asJavaLock().tryLock(1, TimeUnit.MILLISECONDS))
                .isFalse();
        awaitContenders(1);
    }

    @Test
    void aJavaLockIsNotUpgradedNorDowngradedAfterALoss() throws Exception {
        ReadWriteLock lock = connect().readWriteLock(path);
        ThreadLock read = lock.shared().asJavaLock();
        ThreadLock write = lock.exclusive().asJavaLock();
        assertThat(read.tryLock(1, TimeUnit.MINUTES)).isTrue();
        assertThatExceptionOfType(IllegalMonitorStateException.class).isThrownBy(write::lockInterruptibly);
        read.unlock();

        assertThat(write.tryLock(1, TimeUnit.MINUTES)).isTrue();
        curator.delete().forPath(path + "/" + children(path).getFirst());
        assertThatExceptionOfType(LeaseLostException.class).isThrownBy(read::lock);
        assertThatExceptionOfType(LeaseLostException.class).isThrownBy(write::unlock);
        awaitContenders(0);
    }

    @Test
    void oneOfManyThatTryGetsAFreeLockAndATakenOneCostsNoWrite() throws Exception {
        List<Lock> locks = List.of(connect().lock(path), connect().lock(path));
        var tries = IntStream.range(0, 16)
                .mapToObj(i -> Pending.of(locks.get(i % 2)::tryAcquire))
                .toList();
        assertThat(tries.stream().flatMap(one -> one.result().join().stream()).map(this::closing))
                .hasSize(1);
        awaitContenders(1);
        Stat before = curator.checkExists().forPath(path);

        for (Lock lock : locks) {
            assertThat(lock.tryAcquire()).isEmpty();
        }

        assertThat(curator.checkExists().forPath(path)).isEqualTo(before);
    }

    @Test
    void aTryDoesNotWaitForTheEndOfAnOutage() throws Exception {
        FaultyLink link = link();
        Lock lock = connect(link).lock(path);
        link.proxy.stall();

        assertThatExceptionOfType(RequestException.class)
                .isThrownBy(lock::tryAcquire)
                .withMessageContaining("no answer for");
        link.proxy.disconnect();
        assertRejected(Failure.REQUEST_TIMEOUT, lock::tryAcquire);
        assertThat(lock.asJavaLock().tryLock()).isFalse();

        link.proxy.heal();
        lock.acquire().close();
    }

    @Test
    void aLeaderKeepsItsZnodeUntilItHasStoppedButNothingElse() throws Exception {
        Coordinator coordinator = connect();
        Lease lease = coordinator.election(path).campaign("old");
        var _ = coordinator.registry(path + "-services").register("s", ServiceInstance.of("a", "host", 1));
        Coordinator other = connect();
        CompletableFuture<Lease> next = other.election(path).campaignAsync("new");
        CompletableFuture<Lease> withdrawn = coordinator.election(path).campaignAsync("second");
        awaitContenders(3);

        Pending<Boolean> hook = Pending.of(() -> {
            coordinator.close();
            return true;
        });

        lease.awaitEnd();
        awaitContenders(2);
        Eventually.holds(
                "the instance is gone", () -> children(path + "-services/s").isEmpty());
        assertThat(withdrawn)
                .failsWithin(PATIENCE)
                .withThrowableThat()
                .withCauseInstanceOf(IllegalStateException.class);
        assertThat(other.lock(path).holder()).contains("old");
        assertThat(hook.result()).isNotDone();
        lease.close();
        next.get().close();
        assertThat(hook.get()).isTrue();
        assertThat(coordinator.leaseMetrics().lost(Lease.Loss.COORDINATOR_CLOSED))
                .isOne();
    }

    /// The servers keep a container that has never had a child.
    @Test
    void parentsAreCreatedWithTheirChildOrNotAtAll() throws Exception {
        Lease lease = closing(connect().lock(path + "/order/1").acquire());

        assertThat(curator.checkExists().forPath(path).getCzxid()).isEqualTo(lease.fencingToken());
    }

    @Test
    void aLockLeavesNoZnodeOfItsOwnButKeepsItsAncestorsAndWrittenData() throws Exception {
        Member cleaning = TESTBED.standalone(Flavor.QUORATE, Map.of("znode.container.checkIntervalMs", "20"));
        Coordinator coordinator = closing(builder(cleaning.address()).connect());
        Znodes znodes = coordinator.znodes();
        try (Lease lease = coordinator.lock("/app/report").acquire()) {
            lease.guard().set("/app/report", ZnodeValue.of("written"));
        }

        // The second deletion shows that the server has checked all containers since the first.
        for (String lock : List.of("/app/config/lock", "/app/other")) {
            coordinator.lock(lock).acquire().close();
            Eventually.holds(lock + " is deleted", () -> znodes.read(lock).isEmpty());
        }

        assertThat(znodes.list("/app")).containsExactly("config", "report");
        assertThat(znodes.read("/app/report").map(ZnodeValue::text)).contains("written");
    }

    @Test
    void aCancellationThatCrossesTheGrantLeavesNothing() throws Exception {
        Coordinator coordinator = connect();
        for (int micros = 0; micros < 5000; micros += 100) {
            coordinator
                    .lock(path)
                    .acquireAsync()
                    .orTimeout(micros, TimeUnit.MICROSECONDS)
                    .handle((lease, _) -> Optional.ofNullable(lease))
                    .get()
                    .ifPresent(Lease::close);
        }

        coordinator.lock(path).acquire(PATIENCE).close();
        awaitContenders(0);
    }

    @Test
    void aSemaphorePassesOnWhicheverPermitIsReleased() throws Exception {
        Coordinator coordinator = connect();
        Lock one = coordinator.semaphore(path, 3);
        Lock other = connect().semaphore(path, 3);
        Lease oldest = one.acquire();
        Lease _ = closing(one.tryAcquire().orElseThrow());
        Lease _ = closing(other.acquire(Duration.ZERO));
        CompletableFuture<Lease> waiter = other.acquireAsync();
        assertThat(one.tryAcquire()).isEmpty();
        assertThat(other.tryAcquire()).isEmpty();
        assertThat(waiter).isNotDone();

        oldest.close();

        waiter.get().close();
        assertThatIllegalArgumentException().isThrownBy(() -> coordinator.semaphore(path, 0));
        String _ = curator.create().forPath(path + "/leases");
        assertRejected(Failure.BAD_ARGUMENTS, one::acquire);
    }

    @Test
    void aJavaLockIsReentrantBelongsToItsThreadAndReportsALoss() throws Exception {
        Coordinator coordinator = connect();
        ThreadLock lock = coordinator.lock(path).asJavaLock();
        Thread.currentThread().interrupt();
        lock.lock();
        try {
            assertThat(Thread.interrupted()).isTrue();
            assertThat(coordinator.lock(path).asJavaLock().tryLock()).isTrue();
        } finally {
            lock.unlock();
        }
        assertThat(Pending.of(() -> lock.tryLock(1, TimeUnit.MILLISECONDS)).get())
                .isFalse();
        assertFails(Pending.of(lock::lease), IllegalMonitorStateException.class);

        curator.delete().deletingChildrenIfNeeded().forPath(path);
        assertThatExceptionOfType(LeaseLostException.class)
                .isThrownBy(() -> lock.lease().guard().delete(path));

        assertThatExceptionOfType(LeaseLostException.class).isThrownBy(lock::lock);
        assertThatExceptionOfType(LeaseLostException.class).isThrownBy(lock::unlock);
        assertThatExceptionOfType(IllegalMonitorStateException.class).isThrownBy(lock::unlock);
    }
}
