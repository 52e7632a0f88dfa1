package io.quorate.acceptance.coordinator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatNullPointerException;

import io.quorate.client.Coordinator;
import io.quorate.client.Failure;
import io.quorate.client.Guard;
import io.quorate.client.Lease;
import io.quorate.client.LeaseLostException;
import io.quorate.client.Lock;
import io.quorate.client.Registration;
import io.quorate.client.Registry;
import io.quorate.client.RequestException;
import io.quorate.client.ServiceInstance;
import io.quorate.client.View;
import io.quorate.harness.Eventually;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.provider.MethodSource;

/// What applications do, rightly or not: interrupts, closing at any time, bad callbacks and bad arguments.
@MethodSource("flavorsOfProfile")
final class CallersTest extends OnBothServers {
    private static final ServiceInstance A = ServiceInstance.of("a", "host", 1);
    private static final ServiceInstance B = ServiceInstance.of("b", "host", 2);

    @Test
    void aMissingChrootIsCreatedAndNeverShown() throws Exception {
        Coordinator coordinator = closing(builder(server.address() + path).connect());
        View<List<ServiceInstance>> view = coordinator.registry("/").watch("s");
        assertThat(view.get()).isEmpty();
        assertThat(view.isStale()).isFalse();

        Guard guard = closing(coordinator.lock("/locks/a").acquire()).guard();
        guard.create("/state", bytes("1"));
        Registration _ = coordinator.registry("/").register("s", A);

        assertThat(children(path)).containsExactlyInAnyOrder("locks", "state", "s");
        Eventually.holds("the view has the instance", () -> view.get().equals(List.of(A)));
        assertThatExceptionOfType(RequestException.class)
                .isThrownBy(() -> guard.setData("/none", bytes("")))
                .withMessage("KeeperErrorCode = NoNode for /none");
    }

    @Test
    void waitersThatGiveUpLeaveTheQueue() throws Exception {
        Lock lock = connect().lock(path);
        Lease held = closing(lock.acquire());
        Pending<Lease> interrupted = Pending.of(lock::acquire);
        awaitContenders(2);
        Pending<Lease> patient = Pending.of(() -> connect().lock(path).acquire(ChronoUnit.FOREVER.getDuration()));
        awaitContenders(3);

        interrupted.thread().interrupt();
        for (long millis : new long[] {-1, 0, 1, 20}) {
            assertThatExceptionOfType(TimeoutException.class).isThrownBy(() -> lock.acquire(Duration.ofMillis(millis)));
        }

        assertFails(interrupted, InterruptedException.class);
        awaitContenders(2);
        assertThat(patient.result()).isNotDone();
        held.close();
        assertThat(closing(patient.get()).isValid()).isTrue();
    }

    @Test
    void anInterruptedThreadStartsNothing() throws Exception {
        Coordinator coordinator = connect();
        Guard guard = closing(coordinator.lock(path).acquire()).guard();

        for (ThrowingCallable call : List.<ThrowingCallable>of(
                () -> guard.create(path + "/state", bytes("")),
                () -> coordinator.lock(path + "/lock").acquire(),
                () -> coordinator.registry(path).register("s", A))) {
            Thread.currentThread().interrupt();
            assertThatExceptionOfType(InterruptedException.class).isThrownBy(call);
        }

        assertThat(guard.getData(path + "/state")).isEmpty();
        assertThat(children(path)).hasSize(1);
    }

    /// As in a `finally` block after `Thread.currentThread().interrupt()`.
    @Test
    void anInterruptedThreadStillReleasesItsLocks() throws Exception {
        FaultyLink link = link();
        Coordinator coordinator = connect(link);
        Lease lease = coordinator.lock(path).acquire();
        lease.onLost(lease::close);
        link.proxy.delay(Duration.ofMillis(20));

        Thread.currentThread().interrupt();
        coordinator.close();

        assertThat(Thread.interrupted()).isTrue();
        Eventually.holds(
                "the lock is free", Duration.ofSeconds(30), () -> children(path).isEmpty());
    }

    @Test
    void closingEndsEverythingAndLeavesNoThread() throws Exception {
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        Coordinator coordinator = connect();
        Lease lease = closing(coordinator.lock(path).acquire());
        var contendersAtLoss = new CompletableFuture<Integer>();
        lease.onLost(() -> {
            lease.close();
            // The waiter leaves at once, and the holder only after its callbacks.
            awaitContenders(1);
            contendersAtLoss.complete(1);
        });
        Pending<Lease> waiter = Pending.of(coordinator.lock(path)::acquire);
        awaitContenders(2);
        Registry registry = coordinator.registry(path + "-services");
        Registration registration = registry.register("s", A);
        View<List<ServiceInstance>> view = registry.watch("s");
        view.onChange(_ -> {});

        coordinator.close();

        assertThat(contendersAtLoss)
                .as("the holder is told first")
                .succeedsWithin(PATIENCE)
                .isEqualTo(1);
        assertThat(lease.loss()).contains(Lease.Loss.COORDINATOR_CLOSED);
        assertFails(waiter, IllegalStateException.class);
        assertThat(view.isStale()).isTrue();
        assertThat(view.get()).containsExactly(A);
        awaitContenders(0);
        assertThatIllegalStateException()
                .isThrownBy(() -> coordinator.lock(path).tryAcquire());
        assertThatIllegalStateException()
                .isThrownBy(() -> coordinator.lock(path).holder());
        assertThatIllegalStateException()
                .isThrownBy(() -> coordinator.election(path).observe());
        assertThatIllegalStateException().isThrownBy(() -> registry.register("s", B));
        for (AutoCloseable late : List.of(lease, registration, view, coordinator)) {
            late.close();
        }
        assertNoNewThreads(before);
    }

    @Test
    void aFailedConnectSaysWhyAndLeavesNoThread() throws Exception {
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        FaultyLink link = link();
        link.proxy.disconnect();

        assertRejected(
                Failure.CONNECTION_LOSS, builder(link.proxy.address()).connectTimeout(Duration.ofMillis(20))::connect);
        assertRejected(Failure.AUTH_FAILED, builder(server.address()).auth("digets", bytes("a:b"))::connect);
        Pending<Coordinator> interrupted = Pending.of(builder(link.proxy.address())::connect);
        interrupted.thread().interrupt();

        assertFails(interrupted, InterruptedException.class);
        assertNoNewThreads(before);
    }

    @Test
    void callbacksMayCloseWhatCallsThem() throws Exception {
        Coordinator coordinator = connect();
        Lease lease = closing(coordinator.lock(path).acquire());
        View<List<ServiceInstance>> view =
                coordinator.registry(path + "-services").watch("s");
        var lossHandled = new CompletableFuture<Void>();
        var changeHandled = new CompletableFuture<Void>();

        lease.onLost(() -> {
            lease.close();
            coordinator.close();
            lossHandled.complete(null);
        });
        view.onChange(_ -> {
            view.close();
            coordinator.close();
            changeHandled.complete(null);
        });

        assertThat(CompletableFuture.allOf(lossHandled, changeHandled)).succeedsWithin(PATIENCE);
        awaitContenders(0);
    }

    @Test
    void callbacksThatThrowOrBlockDisturbNoOthers() throws Exception {
        Coordinator coordinator = connect();
        Registry registry = coordinator.registry(path + "-services");
        View<List<ServiceInstance>> view = registry.watch("s");
        var unblock = new CompletableFuture<Void>();
        List<Throwable> reported = new CopyOnWriteArrayList<>();
        Runnable failing = () -> {
            Thread.currentThread().setUncaughtExceptionHandler((_, e) -> reported.add(e));
            throw new IllegalStateException("a bug of the application");
        };
        List<List<ServiceInstance>> slow = new CopyOnWriteArrayList<>();
        List<List<ServiceInstance>> faulty = new CopyOnWriteArrayList<>();
        view.onChange(instances -> {
            unblock.join();
            slow.add(instances);
        });
        view.onChange(instances -> {
            faulty.add(instances);
            failing.run();
        });
        Lease lease = closing(coordinator.lock(path).acquire());
        var lost = new CompletableFuture<Void>();
        lease.onLost(unblock::join);
        lease.onLost(failing);
        lease.onLost(() -> lost.complete(null));

        Registration _ = registry.register("s", A);
        Registration _ = registry.register("s", B);
        curator.delete().forPath(path + "/" + children(path).getFirst());
        assertThatExceptionOfType(LeaseLostException.class)
                .isThrownBy(() -> lease.guard().delete(path));

        assertThat(lost).succeedsWithin(PATIENCE);
        Eventually.holds("the faulty listener goes on", () -> faulty.contains(List.of(A, B)));
        Eventually.holds("exceptions are reported", () -> reported.size() >= 2);
        unblock.complete(null);
        Eventually.holds("the slow listener gets the last value", () -> slow.contains(List.of(A, B)));
        view.close();
    }

    @Test
    void aReleasedLeaseIsNotLostAndHasNoGuard() throws Exception {
        Coordinator coordinator = connect();
        Lease lease = closing(coordinator.lock(path).acquire());
        var lost = new CompletableFuture<Void>();
        lease.onLost(() -> lost.complete(null));

        lease.close();
        Lease next = closing(coordinator.lock(path).acquire());
        lease.close();

        lease.awaitEnd();
        assertThat(lease.loss()).isEmpty();
        assertThat(lease.remaining()).isZero();
        assertThatExceptionOfType(LeaseLostException.class)
                .isThrownBy(() -> lease.guard().getData(path));
        assertThat(next.guard().getData(path)).isPresent();
        next.close();
        coordinator.close();
        assertThat(lost).isNotDone();
    }

    @Test
    void rejectedWritesKeepTheLease() throws Exception {
        Lease lease = closing(connect().lock(path).acquire());
        Guard guard = lease.guard();
        String state = path + "-state";
        guard.create(state, new byte[1_000_000]);

        assertRejected(Failure.NODE_EXISTS, () -> guard.create(state, new byte[1_000_000]));
        assertRejected(Failure.NO_NODE, () -> guard.create(state + "/a/b", bytes("")));
        assertRejected(Failure.NO_NODE, () -> guard.delete(state + "/a"));
        assertRejected(Failure.NOT_EMPTY, () -> guard.delete(path));
        assertThatExceptionOfType(RequestException.class)
                .isThrownBy(() -> guard.setData(state, new byte[2_000_000]))
                .withMessageContaining("jute.maxbuffer");

        assertThat(guard.getData(state).orElseThrow().length).isEqualTo(1_000_000);
        assertThat(lease.isValid()).isTrue();
    }

    @Test
    void viewsOfOneServiceAreIndependentAndSkipOtherZnodes() throws Exception {
        Registry registry = connect().registry(path);
        View<List<ServiceInstance>> closed = registry.watch("s");
        View<List<ServiceInstance>> open = registry.watch("s");

        closed.close();
        closed.close();
        String _ = curator.create().creatingParentsIfNeeded().forPath(path + "/s/note/below", bytes("{\"id\":\"x\"}"));
        Registration _ = registry.register("s", A);

        Eventually.holds("the open view follows", () -> open.get().equals(List.of(A)));
        assertThat(closed.get()).isEmpty();
        assertThatExceptionOfType(UnsupportedOperationException.class)
                .isThrownBy(() -> open.get().clear());
    }

    @Test
    @SuppressWarnings("NullAway")
    void invalidArgumentsAreRejectedAtOnce() throws Exception {
        Coordinator coordinator = connect();
        Guard guard = closing(coordinator.lock(path).acquire()).guard();
        Registry registry = coordinator.registry(path);

        for (String invalid : List.of("", "locks", "/locks/", "/a//b", "/a/..")) {
            assertThatIllegalArgumentException().isThrownBy(() -> coordinator.lock(invalid));
            assertThatIllegalArgumentException().isThrownBy(() -> coordinator.readWriteLock(invalid));
            assertThatIllegalArgumentException().isThrownBy(() -> coordinator.election(invalid));
            assertThatIllegalArgumentException().isThrownBy(() -> coordinator.registry(invalid));
            assertThatIllegalArgumentException().isThrownBy(() -> guard.getData(invalid));
        }
        for (String invalid : List.of("", "/orders", "a/b", "..")) {
            assertThatIllegalArgumentException().isThrownBy(() -> registry.watch(invalid));
            assertThatIllegalArgumentException().isThrownBy(() -> registry.register(invalid, A));
        }
        assertThatIllegalArgumentException().isThrownBy(() -> coordinator.lock("/"));
        assertThatIllegalArgumentException().isThrownBy(() -> Coordinator.builder(""));
        Coordinator.Builder builder = builder(server.address());
        assertThatIllegalArgumentException().isThrownBy(() -> builder.sessionTimeout(Duration.ZERO));
        assertThatIllegalArgumentException().isThrownBy(() -> builder.acl(List.of()));
        assertThatNullPointerException().isThrownBy(() -> builder.auth(null, bytes("a:b")));
        assertThat(closing(builder.sessionTimeout(Duration.ofDays(365)).connect())
                        .sessionTimeout())
                .isEqualTo(Duration.ofSeconds(60));
    }

    /// Shorter than the minute after which an idle pool would end its threads anyway.
    private static void assertNoNewThreads(Set<Thread> before) {
        Eventually.holds(
                "the coordinator's threads have ended",
                Duration.ofSeconds(45),
                () -> Thread.getAllStackTraces().keySet().stream()
                        .filter(thread -> !before.contains(thread))
                        .noneMatch(thread ->
                                thread.getName().matches("coordinator-.*|client-(session|writer|events|reconnect)")));
    }
}
