package io.quorate.runtime.disk;

import io.quorate.metrics.Measurements;
import io.quorate.metrics.Metric;
import io.quorate.metrics.TxnTimes.Stage;
import io.quorate.model.Zxid;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.runtime.ExitCode;
import io.quorate.runtime.lifecycle.FatalErrorHandler;
import io.quorate.runtime.loop.Mailbox;
import io.quorate.storage.DataDirectory;
import io.quorate.tree.TtlForms;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Carries out what concerns the disk, in the order it was asked for, and says when it is durable.
///
/// What waits is one batch of {@link StorageWork}. While that goes on the next orders gather,
/// so the flushes grow with the load and a single txn waits for nobody.
///
/// To wake a thread and to be woken by it takes about as long as a good disk needs for a txn. So whoever orders may
/// also wait for the disk himself, if nobody else wants anything of him.
public final class StorageThread {
    private static final Logger LOG = LoggerFactory.getLogger("io.quorate.Storage");

    /// What may wait for the disk before the replica gets no more writes. The replica keeps a decoded copy of each
    /// txn, so this takes twice as much of the heap.
    private static final long LIMIT_BYTES = Math.clamp(Runtime.getRuntime().maxMemory() / 16, 4L << 20, 128L << 20);

    /// Taken from the mailbox at a time, so that there is room again after a few flushes.
    private static final long BATCH_BYTES = 2L << 20;

    /// More than so many txns at a time mean that more are on their way.
    private static final int FEW_TXNS = 2;

    private static final long QUICK_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    /// What anything costs besides its content; on a leader that includes a version of the tree.
    private static final int ITEM_BYTES = 512;

    private final DataDirectory directory;
    private final StorageWork storageWork;
    private volatile long flushWarningNanos;
    private final Measurements measurements;
    private final Mailbox<Effect.StorageOrder> mailbox = new Mailbox<>(LIMIT_BYTES, StorageThread::weightBytes);
    private final Thread thread;

    /// What has been left in the mailbox and is not done. Changed by whoever orders, and by this thread.
    private final AtomicInteger unfinished = new AtomicInteger();

    private volatile long lastFlushNanos;

    /// When the oldest order that waits was left here, 0 if none does; now and then that of the next one.
    private volatile long oldestNanos;

    /// @param membership null where no configuration ever changes
    /// @param done is told what has become durable; must not wait for this thread
    /// @param flushWarningMillis a flush that takes longer is logged
    public StorageThread(
            DataDirectory directory,
            @Nullable MembershipFiles membership,
            TtlForms forms,
            SnapshotThread snapshots,
            Consumer<Event> done,
            int flushWarningMillis,
            Measurements measurements,
            FatalErrorHandler fatalErrors) {
        this.directory = directory;
        this.storageWork = new StorageWork(directory, membership, forms, this::flush, snapshots::take, done);
        this.measurements = measurements;
        this.thread = fatalErrors.thread("storage", ExitCode.UNEXPECTED, this::work);
        warnAfter(flushWarningMillis);
    }

    /// Flushes that take longer are logged.
    public void warnAfter(int millis) {
        flushWarningNanos = TimeUnit.MILLISECONDS.toNanos(millis);
    }

    public void start() {
        thread.start();
    }

    /// Returns once all that was asked for is done.
    public void stop() throws InterruptedException {
        mailbox.close();
        thread.join();
    }

    /// Whether the disk keeps up. Once it does again, an answer follows that wakes the replica.
    public boolean hasRoom() {
        return mailbox.hasRoom();
    }

    public void add(List<Effect.StorageOrder> orders) {
        if (oldestNanos == 0 && !orders.isEmpty()) {
            oldestNanos = System.nanoTime();
        }
        unfinished.addAndGet(orders.size());
        mailbox.add(orders);
    }

    /// Whether `orders` are better carried out by whoever has them: few txns for a quick disk that does nothing else.
    public boolean isWorthWaitingFor(List<Effect.StorageOrder> orders) {
        return !orders.isEmpty()
                && orders.size() <= FEW_TXNS
                && lastFlushNanos < QUICK_NANOS
                && unfinished.get() == 0
                && orders.stream().allMatch(Effect.Append.class::isInstance);
    }

    /// In the calling thread, which must be the one that calls {@link #add}; as long as {@link #isWorthWaitingFor}
    /// says so.
    public void carryOut(List<Effect.StorageOrder> orders) {
        long began = System.nanoTime();
        storageWork.carryOut(orders);
        account(orders.size(), began);
    }

    private static long weightBytes(Effect.StorageOrder order) {
        return order instanceof Effect.Append(LoggedTxn txn) ? ITEM_BYTES + txn.encoded().length : ITEM_BYTES;
    }

    private void work() {
        while (true) {
            List<Effect.StorageOrder> orders = mailbox.take(BATCH_BYTES);
            if (orders.isEmpty()) {
                return;
            }
            long waitedSinceNanos = oldestNanos;
            oldestNanos = 0;
            storageWork.carryOut(orders);
            account(orders.size(), waitedSinceNanos);
            unfinished.addAndGet(-orders.size());
        }
    }

    /// @param sinceNanos 0 if that is not known
    private void account(int orders, long sinceNanos) {
        measurements.add(Metric.SYNC_PROCESSOR_BATCH_SIZE, orders);
        if (sinceNanos != 0) {
            measurements.took(Metric.SYNC_PROCESSOR_QUEUE_AND_FLUSH_TIME_MS, System.nanoTime() - sinceNanos);
        }
    }

    private Zxid flush() {
        long began = System.nanoTime();
        Zxid durable = directory.log().flush();
        long tookNanos = System.nanoTime() - began;
        lastFlushNanos = tookNanos;
        measurements.took(Metric.FSYNCTIME, tookNanos);
        measurements.txnTimes().reached(Stage.FLUSHED, durable.value());
        if (tookNanos > flushWarningNanos) {
            measurements.count(Metric.FSYNC_THRESHOLD_EXCEED_COUNT);
            LOG.warn(
                    "fsync-ing the write ahead log in {} took {}ms, which slows every write down; is the disk shared?",
                    Thread.currentThread().getName(),
                    TimeUnit.NANOSECONDS.toMillis(tookNanos));
        }
        return durable;
    }
}
