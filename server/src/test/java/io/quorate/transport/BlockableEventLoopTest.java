package io.quorate.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.harness.Eventually;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class BlockableEventLoopTest {
    private final SocketLoops loops = new SocketLoops(1);
    private final Executor loop = loops.replicaLoop();

    @AfterEach
    void close() {
        loops.close();
    }

    @Test
    void tasksAndTimersRunWhileACallHangsAndItsThreadThenReturns() throws Exception {
        Thread own = threadOfLoop();
        var caller = new CompletableFuture<Thread>();
        var end = new Semaphore(0);
        loop.execute(() -> loops.blockReplicaLoop(() -> {
            caller.complete(Thread.currentThread());
            end.acquireUninterruptibly();
        }));
        Thread standby;
        try {
            assertThat(caller.get()).isSameAs(own);
            standby = threadOfLoop();
            assertThat(loops.forLearners().inEventLoop(own)).isFalse();
            assertThat(loops.replicaLoop()
                            .schedule(loops::inReplicaLoop, 1, TimeUnit.MILLISECONDS)
                            .get())
                    .isTrue();
        } finally {
            end.release();
        }

        Eventually.holds("the thread is back", () -> loops.forLearners().inEventLoop(own));
        assertThat(threadOfLoop()).isSameAs(own);
        loops.close();
        assertThat(standby.join(Eventually.TIMEOUT)).isTrue();
    }

    /// The calls end before, at and after the moment at which the standby takes over.
    @Test
    void onlyOneThreadRunsTheLoopAtATime() throws Exception {
        var done = new CompletableFuture<Boolean>();
        var running = new AtomicInteger();
        loop.execute(() -> callRepeatedly(100, done));
        while (!done.isDone()) {
            Callable<Boolean> isAlone = () -> {
                boolean isFirst = running.incrementAndGet() == 1;
                LockSupport.parkNanos(200_000);
                return running.decrementAndGet() == 0 && isFirst && loops.inReplicaLoop();
            };
            for (var result : loops.replicaLoop().invokeAll(List.of(isAlone, isAlone, isAlone))) {
                assertThat(result.get()).isTrue();
            }
        }
    }

    private void callRepeatedly(int left, CompletableFuture<Boolean> done) {
        if (left == 0) {
            done.complete(true);
            return;
        }
        loops.blockReplicaLoop(() -> {
            LockSupport.parkNanos(left * 120_000L);
            loop.execute(() -> callRepeatedly(left - 1, done));
        });
    }

    private Thread threadOfLoop() throws Exception {
        return loops.replicaLoop().submit(Thread::currentThread).get();
    }
}
