package io.quorate.runtime.disk;

import io.quorate.admin.conditions.DiskCondition;
import io.quorate.admin.conditions.DiskCondition.Housekeeping;
import io.quorate.metrics.Measurements;
import io.quorate.metrics.Metric;
import io.quorate.model.Invariant;
import io.quorate.model.Zxid;
import io.quorate.replica.Event;
import io.quorate.runtime.backpressure.SnapshotMemory;
import io.quorate.runtime.lifecycle.FailureKind;
import io.quorate.runtime.lifecycle.FatalErrorHandler;
import io.quorate.storage.StorageFailure;
import io.quorate.storage.directory.DataDirectory;
import io.quorate.storage.snapshot.SnapshotExport;
import io.quorate.tree.Tree;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Writes snapshots in the background, and purges old snapshots and log files. The log has every txn, so a
/// failure of either is logged and does not stop the server.
public final class SnapshotThread {
    private static final Logger LOG = LoggerFactory.getLogger("io.quorate.Snapshot");
    private static final long POLL_MILLIS = 10;
    private static final int MAX_POLLS = 1000;

    private final DataDirectory directory;
    private final Consumer<Event> done;
    private final Measurements measurements;
    private final DiskCondition condition;
    private final FatalErrorHandler fatalErrors;
    private final ScheduledExecutorService executor;
    private final SnapshotMemory memory = new SnapshotMemory();
    private @Nullable Future<?> purgeTask;

    public SnapshotThread(
            DataDirectory directory,
            Consumer<Event> done,
            Measurements measurements,
            DiskCondition condition,
            FatalErrorHandler fatalErrors) {
        this.condition = condition;
        this.directory = directory;
        this.measurements = measurements;
        this.done = done;
        this.fatalErrors = fatalErrors;
        this.executor = Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().name("snapshot").daemon().factory());
        // Starts the thread now, as the limit on threads may be used up later.
        executor.execute(() -> {});
    }

    /// Purges now and then after each `interval`. Replaces the previous schedule.
    ///
    /// @param interval zero for never
    public synchronized void purgeEvery(Duration interval, int retainedSnapshots) {
        if (purgeTask != null) {
            var _ = purgeTask.cancel(false);
            purgeTask = null;
        }
        if (interval.isZero()) {
            return;
        }
        purgeTask = executor.scheduleWithFixedDelay(
                () -> fatalErrors.runGuarded("snapshot", FailureKind.SNAPSHOT, () -> purge(retainedSnapshots)),
                0,
                interval.toMillis(),
                TimeUnit.MILLISECONDS);
    }

    private void purge(int retainedSnapshots) {
        attempt(
                Housekeeping.PURGE,
                "Old snapshots and log files stay until a purge succeeds",
                () -> directory.purge(retainedSnapshots));
    }

    private void attempt(Housekeeping kind, String consequence, Runnable work) {
        try {
            work.run();
            condition.succeeded(kind);
        } catch (Invariant.ViolationException e) {
            throw e;
        } catch (RuntimeException e) { // not fatal: the next attempt may succeed
            String message = consequence + ": " + (e instanceof StorageFailure ? e.getMessage() : e);
            LOG.warn("{}", message, e);
            condition.failed(kind, message);
        }
    }

    public SnapshotMemory memory() {
        return memory;
    }

    void take(Tree tree) {
        try {
            executor.execute(() -> fatalErrors.runGuarded("snapshot", FailureKind.SNAPSHOT, () -> write(tree)));
        } catch (RejectedExecutionException e) {
            // The server is stopping, and the log has every txn.
            LOG.info("Skipped the snapshot at {}: the server is stopping", tree.zxid());
        }
    }

    private void write(Tree tree) {
        memory.begin(tree);
        attempt(
                Housekeeping.SNAPSHOT,
                "The log grows and a restart takes longer until a snapshot succeeds",
                () -> writeFile(directory, tree, measurements));
        memory.end();
        done.accept(new Event.SnapshotTaken(tree.zxid()));
    }

    static void writeFile(DataDirectory directory, Tree tree, Measurements measurements) {
        long began = System.nanoTime();
        if (directory.writeSnapshot(tree)) {
            recordSnapshot(tree, began, measurements);
        } else {
            LOG.info("Discarded the snapshot at {}: the history was replaced while it was written", tree.zxid());
        }
    }

    private static void recordSnapshot(Tree tree, long beganNanos, Measurements measurements) {
        long tookNanos = System.nanoTime() - beganNanos;
        measurements.recordDuration(Metric.SNAPSHOTTIME, tookNanos);
        LOG.info("Snapshot taken in {} ms, up to {}", TimeUnit.NANOSECONDS.toMillis(tookNanos), tree.zxid());
    }

    /// Writes a snapshot that an operator requested, and waits for it. A failure does not stop the server.
    ///
    /// @throws IOException if the snapshot cannot be written
    public SnapshotExport export(Tree tree) throws IOException, InterruptedException {
        awaitLogged(tree);
        return call(() -> {
            long began = System.nanoTime();
            SnapshotExport export;
            memory.begin(tree);
            try {
                export = directory.export(tree);
            } finally {
                memory.end();
            }
            condition.succeeded(Housekeeping.SNAPSHOT);
            recordSnapshot(tree, began, measurements);
            return export;
        });
    }

    /// The tree may be ahead of the disk. After a crash, a snapshot of it would leave a gap in the log.
    ///
    /// @throws IOException if the disk does not catch up soon
    void awaitLogged(Tree tree) throws IOException, InterruptedException {
        for (int poll = 0; tree.zxid().isAfter(Zxid.max(directory.log().durable(), Zxid.ZERO)); poll++) {
            if (poll == MAX_POLLS) {
                throw new IOException("the disk has not written the txns up to " + tree.zxid() + " yet");
            }
            Thread.sleep(POLL_MILLIS);
        }
    }

    /// Runs `work` on this thread, and waits for it. A failure does not stop the server.
    <T> T call(Callable<T> work) throws IOException, InterruptedException {
        try {
            return executor.submit(work).get();
        } catch (RejectedExecutionException e) {
            throw new IOException("the server is stopping", e);
        } catch (ExecutionException e) {
            throw new IOException(
                    e.getCause() == null ? e.getMessage() : e.getCause().getMessage(), e);
        }
    }

    /// Waits up to `timeout` for a running snapshot, and then interrupts it. An unfinished file is harmless.
    public void stop(Duration timeout) throws InterruptedException {
        executor.shutdown();
        if (!executor.awaitTermination(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
            LOG.warn(
                    "Stopping before the snapshot or the purge is done. To copy this server's data, copy the logs too");
            executor.shutdownNow();
        }
    }
}
