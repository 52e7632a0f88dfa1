package io.quorate.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.apache.ApacheServer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The recipes against Apache's server, below a chroot that does not exist at first.
final class CoordinatorTest {
    @TempDir
    private static Path directory;

    @AutoClose
    private static ApacheServer server;

    @AutoClose
    private final Coordinator one;

    @AutoClose
    private final Coordinator other;

    CoordinatorTest() throws InterruptedException {
        one = Coordinator.connect(server.address() + "/some/app");
        other = Coordinator.connect(server.address() + "/some/app");
    }

    @BeforeAll
    static void startServer() {
        server = new ApacheServer(directory);
    }

    private static <T> void await(View<T> view, T expected) throws Exception {
        CompletableFuture<T> seen = new CompletableFuture<>();
        view.onChange(value -> {
            if (value.equals(expected)) {
                seen.complete(value);
            }
        });
        assertThat(seen.get(60, TimeUnit.SECONDS)).isEqualTo(expected);
    }

    @Test
    void theNextHolderHasAHigherTokenAndTheFormerCannotWrite() throws Exception {
        Lease first = one.lock("/locks/a").as("first").acquire();
        first.guard().create("/counter", "1".getBytes(UTF_8));
        assertThat(other.lock("/locks/a").tryAcquire()).isEmpty();
        assertThat(other.lock("/locks/a").holder()).contains("first");
        assertThatThrownBy(() -> other.lock("/locks/a").acquire(Duration.ofMillis(20)))
                .isInstanceOf(TimeoutException.class)
                .hasMessage("/locks/a was not acquired within 20 ms");
        FutureTask<Lease> waiter = new FutureTask<>(other.lock("/locks/a").visibleToKazoo()::acquire);
        new Thread(waiter).start();

        first.close();

        try (Lease second = waiter.get(60, TimeUnit.SECONDS)) {
            assertThat(second.fencingToken()).isGreaterThan(first.fencingToken());
            assertThatThrownBy(() -> first.guard().setData("/counter", new byte[0]))
                    .isInstanceOf(LeaseLostException.class);
            assertThat(second.guard().getData("/counter").orElseThrow())
                    .asString(UTF_8)
                    .isEqualTo("1");
        }
        assertThat(one.lock("/locks/a").holder()).isEmpty();
    }

    @Test
    void readersShareALockAndExcludeAWriter() throws Exception {
        try (Lease first = one.readWriteLock("/locks/b").shared().acquire();
                Lease second = other.readWriteLock("/locks/b").shared().acquire()) {
            assertThat(List.of(first, second)).allMatch(Lease::isValid);
            assertThat(other.readWriteLock("/locks/b").exclusive().tryAcquire()).isEmpty();
        }
        other.readWriteLock("/locks/b").exclusive().tryAcquire().orElseThrow().close();
    }

    @Test
    void aLeaderIsToldBeforeItsCoordinatorCloses() throws Exception {
        View<Optional<String>> leader = other.election("/leader").observe();
        Lease lease = one.election("/leader").campaign("one");
        await(leader, Optional.of("one"));
        CompletableFuture<Optional<String>> holderAtTheLoss = new CompletableFuture<>();
        lease.onLost(() -> {
            holderAtTheLoss.complete(leader.get());
            lease.close();
        });

        one.close();

        assertThat(holderAtTheLoss.get(60, TimeUnit.SECONDS)).contains("one");
        assertThat(lease.loss()).contains(Lease.Loss.COORDINATOR_CLOSED);
        await(leader, Optional.empty());
    }

    @Test
    void aViewFollowsInstancesThatComeChangeAndGo() throws Exception {
        ServiceInstance a = ServiceInstance.of("a", "10.0.0.1", 80);
        ServiceInstance b = ServiceInstance.of("b", "10.0.0.2", 80);
        ServiceInstance moved = ServiceInstance.of("b", "10.0.0.3", 80);
        View<List<ServiceInstance>> view = other.registry("/services").watch("orders");
        assertThat(view.isStale()).isFalse();

        Registration replaced = one.registry("/services").register("orders", b);
        Registration first = one.registry("/services").register("orders", a);
        await(view, List.of(a, b));
        other.registry("/services").register("orders", moved);
        await(view, List.of(a, moved));
        replaced.close();
        first.close();

        await(view, List.of(moved));
        view.close();
        assertThat(view.isStale()).isTrue();
    }
}
