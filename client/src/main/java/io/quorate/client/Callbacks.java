package io.quorate.client;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/// Runs the callbacks of an application. Each running one has a thread, so one that blocks delays no other.
final class Callbacks {
    private final ExecutorService threads = Executors.newCachedThreadPool(Daemons.factory("coordinator-callback"));

    /// The callbacks for lost leases that have not returned, each with its thread once it runs.
    private final Set<LossCallback> losses = ConcurrentHashMap.newKeySet();

    private final class LossCallback implements Runnable {
        private final Runnable callback;
        private final CompletableFuture<Void> returned = new CompletableFuture<>();
        private volatile @Nullable Thread thread;

        LossCallback(Runnable callback) {
            this.callback = callback;
        }

        @Override
        public void run() {
            thread = Thread.currentThread();
            try {
                callback.run();
            } finally {
                losses.remove(this);
                returned.complete(null);
            }
        }
    }

    /// An exception goes to the thread's handler for uncaught ones.
    void run(Runnable callback) {
        try {
            threads.execute(callback);
        } catch (RejectedExecutionException ignored) {
            // The callback was added after the coordinator was closed.
            Daemons.start("coordinator-callback", callback);
        }
    }

    void runForLoss(Runnable callback) {
        LossCallback loss = new LossCallback(callback);
        losses.add(loss);
        run(loss);
    }

    /// @return completes when the callbacks of lost leases have returned, except for the one that calls this
    CompletableFuture<Void> close() {
        threads.shutdown();
        return CompletableFuture.allOf(losses.stream()
                .filter(loss -> !Thread.currentThread().equals(loss.thread))
                .map(loss -> loss.returned)
                .toArray(CompletableFuture<?>[]::new));
    }
}
