package io.quorate.runtime.disk;

import io.quorate.storage.directory.Maintenance;
import io.quorate.tree.Tree;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Lets a background thread run work on the storage thread and the snapshot thread, and wait for it. A checkpoint is a
/// roll of the log, followed by a snapshot that covers all rolled files.
///
/// @param committed returns null while this server does not know that its tree is committed
record Checkpoints(
        Maintenance maintenance, Executor storageThread, SnapshotThread snapshots, Supplier<@Nullable Tree> committed) {
    private static final long POLL_MILLIS = 10;
    private static final int MAX_POLLS = 500;
    private static final long STORAGE_TIMEOUT_SECONDS = 30;

    interface Work<T> {
        T run(Maintenance.Roll roll, Tree committed) throws IOException;
    }

    /// Rolls the log, waits until the rolled txns are committed, and runs `work` on the snapshot thread.
    ///
    /// @return null if they are not committed soon, as without a leader
    <T> @Nullable T take(Work<T> work) throws IOException, InterruptedException {
        if (committed.get() == null) {
            return null;
        }
        Maintenance.Roll roll = onStorageThread(maintenance::roll);
        for (int poll = 0; poll < MAX_POLLS; poll++) {
            Tree tree = committed.get();
            if (tree == null) {
                break;
            }
            if (roll.end().isAtMost(tree.zxid())) {
                snapshots.awaitLogged(tree);
                return snapshots.call(() -> work.run(roll, tree));
            }
            Thread.sleep(POLL_MILLIS);
        }
        return null;
    }

    /// An exception of `work` ends the server, like any other on that thread.
    <T> T onStorageThread(Supplier<T> work) throws IOException, InterruptedException {
        CompletableFuture<T> result = new CompletableFuture<>();
        storageThread.execute(() -> result.complete(work.get()));
        try {
            return result.get(STORAGE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException("the storage thread does not respond", e);
        }
    }
}
