package io.quorate.shedlock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.client.ConnectString;
import io.quorate.client.Coordinator;
import io.quorate.client.TimedLock;
import io.quorate.harness.Eventually;
import io.quorate.harness.TcpProxy;
import io.quorate.test.Zk;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import net.javacrumbs.shedlock.core.ClockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.provider.zookeeper.curator.ZookeeperCuratorLockProvider;
import net.javacrumbs.shedlock.support.LockException;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

final class QuorateLockProviderTest {
    private static final Duration HOUR = Duration.ofHours(1);

    @AutoClose
    private static final Zk ZK = Zk.start();

    @AutoClose
    private static final CuratorFramework CURATOR = curator(ZK);

    @AutoClose
    private final Coordinator coordinator = Coordinator.connect(ZK.connectString() + "/app");

    @AutoClose
    private final Coordinator another = Coordinator.connect(ZK.connectString() + "/app");

    private final LockProvider first = new QuorateLockProvider(coordinator, "/shedlock", Eventually.TIMEOUT);
    private final LockProvider second = new QuorateLockProvider(another, "/shedlock", Eventually.TIMEOUT);
    private final LockProvider stock = new ZookeeperCuratorLockProvider(CURATOR, "/app/shedlock");
    private final String name = UUID.randomUUID().toString();
    private final String znode = "/app/shedlock/" + name;

    QuorateLockProviderTest() throws InterruptedException {
        advance(Duration.ZERO);
    }

    @AfterEach
    void heal() {
        ZK.heal();
        ClockProvider.setClock(Clock.systemUTC());
    }

    @Test
    void aLockOutlastsItsSessionAndIsReleasedInTheNext() {
        SimpleLock lock = first.lock(job()).orElseThrow();
        ZK.expire(coordinator.sessionId());
        assertThat(second.lock(job())).isEmpty();
        lock.unlock();
        assertThat(second.lock(job())).isPresent();
    }

    @Test
    void aLostReplyLosesNoLock() {
        first.lock(job()).orElseThrow().unlock();
        ZK.loseNextWriteReply();
        assertThat(first.lock(job())).isPresent();
        assertThat(coordinator.status().disconnects()).isPositive();
        assertThat(second.lock(job())).isEmpty();
    }

    @Test
    void aLateUnlockFreesNoLockOfEitherProvider() throws Exception {
        for (LockProvider next : List.of(stock, second)) {
            SimpleLock late = first.lock(job()).orElseThrow();
            assertThat(next.lock(job())).isEmpty();
            advance(HOUR);
            SimpleLock current = next.lock(job()).orElseThrow();
            late.unlock();
            assertThat(first.lock(job())).isEmpty();
            current.unlock();
        }
        assertThat(CURATOR.getChildren().forPath(znode)).isEmpty();
    }

    @Test
    void aRecreatedLockWithTheSameTimeAndVersionIsAnothers() throws Exception {
        SimpleLock deleted = first.lock(job()).orElseThrow();
        CURATOR.delete().deletingChildrenIfNeeded().forPath(znode);
        assertThat(second.lock(job())).isPresent();
        assertThat(deleted.extend(HOUR, Duration.ZERO)).isEmpty();
    }

    @Test
    void anInterruptedJobUnlocksAtLockAtLeastFor() {
        SimpleLock lock = first.lock(job())
                .orElseThrow()
                .extend(HOUR.multipliedBy(3), HOUR.multipliedBy(2))
                .orElseThrow();
        advance(HOUR);
        assertThat(second.lock(job())).isEmpty();
        Thread.currentThread().interrupt();
        lock.unlock();
        assertThat(Thread.interrupted()).isTrue();
        assertThat(second.lock(job())).isEmpty();
        advance(HOUR);
        assertThat(second.lock(job())).isPresent();
    }

    @Test
    void anOutageSkipsJobsAndDefersUnlocks() throws Exception {
        TimedLock.Hold hold = coordinator
                .timedLock("/shedlock/" + name)
                .tryAcquire(ClockProvider.now(), job().getLockAtMostUntil(), Eventually.TIMEOUT)
                .orElseThrow();
        ZK.cutOff(coordinator.sessionId());
        hold.release(ClockProvider.now(), Duration.ZERO);
        assertThatThrownBy(() -> new QuorateLockProvider(coordinator, "/shedlock", Duration.ofMillis(1)).lock(job()))
                .isInstanceOf(LockException.class)
                .hasMessageContaining("Cannot acquire the lock /shedlock/" + name);
        assertThat(second.lock(job())).isEmpty();
        ZK.heal();
        Eventually.holds("the unlock", () -> second.lock(job()).isPresent());
    }

    @Test
    void aLockThatItsCallerHasGivenUpIsReleased() throws Exception {
        beforeTheReply(attempt -> attempt.cancel(true));
        assertThat(second.lock(job())).isPresent();
    }

    @Test
    void aLateReplyDoesNotShortenTheLock() throws Exception {
        beforeTheReply(_ -> advance(HOUR));
        advance(HOUR.minusSeconds(1));
        assertThat(second.lock(job())).isEmpty();
    }

    @Test
    void foreignDataIsReportedAndKept() throws Exception {
        CURATOR.create().creatingParentsIfNeeded().forPath(znode, new byte[] {1});
        assertThatThrownBy(() -> first.lock(job())).hasMessageContaining("its data is not a time");
    }

    /// Runs `action` when the servers have granted the lock, and the provider has no reply yet.
    private void beforeTheReply(Consumer<Future<?>> action) throws InterruptedException {
        first.lock(job()).orElseThrow().unlock();
        var seen = new AtomicBoolean();
        var link = new CompletableFuture<TcpProxy>();
        String until = job().getLockAtMostUntil().toString();
        TcpProxy.Interceptor stallAtWrite = (_, bytes) -> {
            if (StandardCharsets.ISO_8859_1.decode(bytes.duplicate()).toString().contains(until)
                    && !seen.getAndSet(true)) {
                link.join().stall(TcpProxy.Direction.TO_CLIENT);
            }
            return bytes;
        };
        int port = ConnectString.parse(ZK.connectString()).servers().getFirst().port();
        try (TcpProxy proxy = TcpProxy.to(port, () -> stallAtWrite);
                Coordinator slow = Coordinator.connect(proxy.address() + "/app")) {
            link.complete(proxy);
            var attempt =
                    new FutureTask<>(() -> new QuorateLockProvider(slow, "/shedlock", Eventually.TIMEOUT).lock(job()));
            Thread thread = Thread.startVirtualThread(attempt);
            Eventually.holds("the lock", () -> version() == 2);
            action.accept(attempt);
            if (attempt.isCancelled()) {
                thread.join();
            }
            proxy.heal();
            Eventually.holds("one more write", () -> attempt.isDone() && version() == 3);
        }
    }

    private int version() throws Exception {
        return CURATOR.checkExists().forPath(znode).getVersion();
    }

    private LockConfiguration job() {
        return new LockConfiguration(ClockProvider.now(), name, HOUR, Duration.ZERO);
    }

    private static void advance(Duration time) {
        ClockProvider.setClock(Clock.fixed(ClockProvider.now().plus(time), ZoneOffset.UTC));
    }

    static CuratorFramework curator(Zk zk) {
        CuratorFramework curator = CuratorFrameworkFactory.builder()
                .connectString(zk.connectString())
                .ensembleTracker(false)
                .retryPolicy(new RetryOneTime(1))
                .build();
        curator.start();
        return curator;
    }
}
