package io.quorate.acceptance.storm;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.Stalls;
import io.quorate.acceptance.Worker;
import io.quorate.acceptance.harness.Member;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.atomic.AtomicValue;
import org.apache.curator.framework.recipes.atomic.DistributedAtomicLong;
import org.apache.curator.framework.recipes.cache.CuratorCache;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryNTimes;
import org.apache.curator.retry.RetryOneTime;

/// A Curator client that increments a shared counter under a lock, and watches it.
final class CuratorUser implements AutoCloseable {
    private static final String ROOT = "/curator";
    private static final String COUNTER = ROOT + "/counter";
    private static final int SESSION_MILLIS = 10_000;

    private final RecordingProxy tap;
    private final CuratorFramework curator;
    private final CuratorCache cache;
    private final Worker worker;

    // Written by the client's thread, and read after it has ended.
    private long counted;
    private long perhapsCounted;

    CuratorUser(RecordingProxy tap) {
        this.tap = tap;
        curator = CuratorFrameworkFactory.builder()
                .connectString(tap.connectString())
                .sessionTimeoutMs(SESSION_MILLIS)
                .connectionTimeoutMs(2_000)
                // No retries: after a retry, the test could not tell how often an increment was applied.
                .retryPolicy(new RetryNTimes(0, 0))
                .build();
        cache = CuratorCache.build(curator, ROOT);
        curator.start();
        cache.start();
        var counter = new DistributedAtomicLong(curator, COUNTER, new RetryOneTime(50));
        var lock = new InterProcessMutex(curator, ROOT + "/lock");
        worker = new Worker("curator", new Stalls(), () -> takeTurn(lock, counter));
    }

    private void takeTurn(InterProcessMutex lock, DistributedAtomicLong counter) {
        try {
            boolean locked = lock.acquire(1, TimeUnit.SECONDS);
            count(counter);
            if (locked) {
                lock.release();
            }
        } catch (Exception e) {
            // A lock operation failed. The lock becomes available again either way.
            tap.failIfFailed();
        }
    }

    private void count(DistributedAtomicLong counter) {
        try {
            AtomicValue<Long> value = counter.increment();
            if (value.succeeded()) {
                counted++;
            }
        } catch (Exception e) {
            // The increment may or may not have been applied.
            perhapsCounted++;
        }
    }

    void throwIfFailed() {
        tap.failIfFailed();
        worker.throwIfFailed();
    }

    void pause() throws InterruptedException {
        worker.pause();
    }

    static void verify(List<CuratorUser> users, Member member) throws Exception {
        long counted = users.stream().mapToLong(user -> user.counted).sum();
        long perhaps = users.stream().mapToLong(user -> user.perhapsCounted).sum();
        try (CuratorFramework reader = CuratorFrameworkFactory.newClient(member.address(), new RetryNTimes(10, 200))) {
            reader.start();
            long value = new DistributedAtomicLong(reader, COUNTER, new RetryOneTime(50))
                    .get()
                    .postValue();
            assertThat(counted).as("something was counted").isPositive();
            assertThat(value).as("the count").isBetween(counted, counted + perhaps);
        }
    }

    @Override
    public void close() {
        worker.close();
        cache.close();
        curator.close();
        tap.close();
    }
}
