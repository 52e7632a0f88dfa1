package io.quorate.shedlock;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.Coordinator;
import io.quorate.harness.Eventually;
import io.quorate.test.Zk;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import net.javacrumbs.shedlock.core.ClockProvider;
import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.provider.zookeeper.curator.ZookeeperCuratorLockProvider;
import net.javacrumbs.shedlock.test.support.AbstractExtensibleLockProviderIntegrationTest;
import net.javacrumbs.shedlock.test.support.FuzzTester;
import org.apache.curator.framework.CuratorFramework;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// ShedLock's own tests for providers. They sleep.
@Tag("long")
final class ShedLockContractTest extends AbstractExtensibleLockProviderIntegrationTest {
    @AutoClose
    private static final Zk ZK = Zk.start(3);

    @AutoClose
    private final Coordinator coordinator = Coordinator.connect(ZK.connectString());

    @AutoClose
    private final CuratorFramework curator = QuorateLockProviderTest.curator(ZK);

    ShedLockContractTest() throws InterruptedException {}

    @Override
    protected ExtensibleLockProvider getLockProvider() {
        return new QuorateLockProvider(coordinator);
    }

    @Override
    protected void assertUnlocked(String name) {
        assertThat(lockedUntil(name)).isBeforeOrEqualTo(ClockProvider.now());
    }

    @Override
    protected void assertLocked(String name) {
        assertThat(lockedUntil(name)).isAfter(ClockProvider.now());
    }

    @Test
    void theFuzzTestPassesBesideTheProviderForZooKeeper() throws Exception {
        List<LockProvider> both = List.of(getLockProvider(), new ZookeeperCuratorLockProvider(curator));
        new FuzzTester(lock -> both.get(ThreadLocalRandom.current().nextInt(2)).lock(lock)).doFuzzTest();
    }

    @Test
    void theFuzzTestPassesWithLostRequestsAndReplies() throws Exception {
        ZK.lose(0.002);
        ZK.loseRequests(0.002);
        try {
            new FuzzTester(new QuorateLockProvider(coordinator, "/lossy", Eventually.TIMEOUT)).doFuzzTest();
        } finally {
            ZK.heal();
        }
    }

    private Instant lockedUntil(String name) {
        try {
            curator.getZookeeperClient().getZooKeeper().sync("/");
            return Instant.parse(new String(curator.getData().forPath("/shedlock/" + name), StandardCharsets.UTF_8));
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }
}
