package io.quorate.acceptance.coordinator;

import io.quorate.client.Lease;
import io.quorate.client.ThreadLock;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.leader.LeaderSelector;
import org.apache.curator.framework.recipes.leader.LeaderSelectorListenerAdapter;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;

/// A lock or an election of either library, for one attempt of one thread.
interface AnyLock {
    /// Returns the fencing token, or nothing after the timeout. For Curator, the token is the `czxid` of its znode.
    OptionalLong acquire(long millis) throws Exception;

    void release() throws Exception;

    static AnyLock of(ThreadLock lock) {
        return new AnyLock() {
            @Override
            public OptionalLong acquire(long millis) throws InterruptedException {
                return lock.tryLock(millis, TimeUnit.MILLISECONDS)
                        ? OptionalLong.of(lock.lease().fencingToken())
                        : OptionalLong.empty();
            }

            @Override
            public void release() {
                lock.unlock();
            }
        };
    }

    /// Cancels the future after the timeout.
    static AnyLock ofAsync(CompletableFuture<Lease> lease) {
        return new AnyLock() {
            @Override
            public OptionalLong acquire(long millis) {
                return lease.orTimeout(millis, TimeUnit.MILLISECONDS)
                        .handle((held, _) -> held == null ? OptionalLong.empty() : OptionalLong.of(held.fencingToken()))
                        .join();
            }

            @Override
            public void release() {
                lease.join().close();
            }
        };
    }

    static AnyLock ofMutex(InterProcessMutex mutex, LongSupplier token) {
        return new AnyLock() {
            @Override
            public OptionalLong acquire(long millis) throws Exception {
                return mutex.acquire(millis, TimeUnit.MILLISECONDS)
                        ? OptionalLong.of(token.getAsLong())
                        : OptionalLong.empty();
            }

            @Override
            public void release() throws Exception {
                mutex.release();
            }
        };
    }

    static AnyLock ofLatch(CuratorFramework curator, String path, LongSupplier token) throws Exception {
        var latch = new LeaderLatch(curator, path);
        latch.start();
        return new Candidate(millis -> latch.await(millis, TimeUnit.MILLISECONDS), latch, token);
    }

    static AnyLock ofSelector(CuratorFramework curator, String path, LongSupplier token) {
        var leads = new CountDownLatch(1);
        var selector = new LeaderSelector(curator, path, new LeaderSelectorListenerAdapter() {
            @Override
            public void takeLeadership(CuratorFramework client) throws InterruptedException {
                leads.countDown();
                // Until `close` interrupts it.
                new CountDownLatch(1).await();
            }
        });
        selector.start();
        return new Candidate(millis -> leads.await(millis, TimeUnit.MILLISECONDS), selector, token);
    }

    interface Victory {
        boolean await(long millis) throws InterruptedException;
    }

    record Candidate(Victory victory, AutoCloseable campaign, LongSupplier token) implements AnyLock {
        @Override
        public OptionalLong acquire(long millis) throws Exception {
            if (victory.await(millis)) {
                return OptionalLong.of(token.getAsLong());
            }
            release();
            return OptionalLong.empty();
        }

        @Override
        public void release() throws Exception {
            campaign.close();
        }
    }
}
