package io.quorate.benchmark.recipes;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// A platform thread for each client. All wait for {@link #release}, so that starting threads is not measured.
final class ClientThreads {
    /// Only catches hangs.
    static final Duration TIMEOUT = Duration.ofMinutes(10);

    private final CountDownLatch released = new CountDownLatch(1);
    private final List<FutureTask<Boolean>> tasks = new ArrayList<>();

    @FunctionalInterface
    interface Work {
        void run(int client) throws Exception;
    }

    ClientThreads(int clients, Work work) {
        for (int i = 0; i < clients; i++) {
            int client = i;
            var task = new FutureTask<>(() -> {
                released.await();
                work.run(client);
                return true;
            });
            tasks.add(task);
            Thread.ofPlatform().daemon().name("application-" + client).start(task);
        }
    }

    void release() {
        released.countDown();
    }

    boolean anyEnded() {
        return tasks.stream().anyMatch(FutureTask::isDone);
    }

    /// Waits until all threads have ended.
    ///
    /// @throws ExecutionException if one has failed
    void await() throws InterruptedException, ExecutionException, TimeoutException {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        for (FutureTask<Boolean> task : tasks) {
            task.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
        }
    }

    /// Closes the clients in parallel, as ZooKeeper's client takes 100 ms for it.
    static void closeAll(List<RecipeClient> clients) {
        List<Thread> threads = clients.stream()
                .map(client -> Thread.ofPlatform().daemon().start(client::close))
                .toList();
        try {
            for (Thread thread : threads) {
                thread.join();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
