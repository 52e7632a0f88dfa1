package io.quorate.console;

import io.quorate.admin.conditions.DiskCondition;
import io.quorate.admin.conditions.DiskSpace;
import io.quorate.metrics.Distribution;
import io.quorate.model.OpCode;
import io.quorate.replica.MemoryUse;
import io.quorate.replica.Status;
import io.quorate.runtime.monitoring.LiveServerStats;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Fills the [LastHour] on a thread of its own. It reads only what the server has published, so it waits neither for
/// the disk nor for the replica, and adds no cost to a request.
final class Sampler implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Sampler.class);

    private static final long INTERVAL_MILLIS = 5_000;

    /// The first minute has more samples, so that there is something to see soon after a start.
    private static final long EARLY_INTERVAL_MILLIS = 2_000;

    private static final long EARLY_MILLIS = 60_000;

    private final LiveServerStats stats;
    private final LastHour samples;
    private final TrafficMeter reads = TrafficMeter.ofReads();
    private final TrafficMeter writes = TrafficMeter.ofWrites();
    private final Thread thread =
            Thread.ofPlatform().daemon().name("console-sampler").unstarted(this::run);
    private long previousMillis;
    private @Nullable Status previous;

    Sampler(LiveServerStats stats, LastHour samples) {
        this.stats = stats;
        this.samples = samples;
    }

    void start() {
        thread.start();
    }

    /// The pause after a sample at this uptime.
    static long intervalMillis(long uptimeMillis) {
        return uptimeMillis < EARLY_MILLIS ? EARLY_INTERVAL_MILLIS : INTERVAL_MILLIS;
    }

    private void run() {
        try {
            while (true) {
                TimeUnit.MILLISECONDS.sleep(intervalMillis(previousMillis));
                try {
                    samples.add(take());
                } catch (RuntimeException e) { // the server works without its charts
                    LOG.warn("Cannot take a sample for the console's charts", e);
                }
            }
        } catch (InterruptedException ignored) {
            // The server stops.
        }
    }

    private Sample take() {
        long now = stats.uptimeMillis();
        long millis = now - previousMillis;
        Status before = previous;
        Status status = stats.status();
        previousMillis = now;
        previous = status;
        Map<OpCode, Distribution> latencies = stats.latencies();
        Status.Counts counts = status.counts();
        return new Sample(
                now,
                status.serving() && !stats.diskCondition().isStalled(),
                status.epoch(),
                reads.next(latencies, millis),
                writes.next(latencies, millis),
                before == null ? null : txnsPerSecond(before, status, millis),
                counts.znodes(),
                counts.ephemerals(),
                counts.sessions() + counts.localSessions(),
                counts.connections(),
                memory(status),
                disk(stats.diskCondition()));
    }

    private static @Nullable Double txnsPerSecond(Status before, Status now, long millis) {
        boolean isComparable = before.serving() && now.serving() && before.epoch() == now.epoch();
        return isComparable ? Sample.rate(txnsOfEpoch(now) - txnsOfEpoch(before), millis) : null;
    }

    /// Until the first txn of an epoch, the last zxid is of an earlier one.
    private static long txnsOfEpoch(Status status) {
        return status.zxid().epoch() < status.epoch() ? 0 : status.zxid().counter();
    }

    private static Sample.Memory memory(Status status) {
        Runtime jvm = Runtime.getRuntime();
        MemoryUse use = status.memory();
        return new Sample.Memory(
                jvm.totalMemory() - jvm.freeMemory(), use.usedBytes(), use.limitBytes() == 0 ? null : use.limitBytes());
    }

    private static Sample.Disk disk(DiskCondition condition) {
        DiskSpace log = condition.logSpace();
        DiskSpace snapshots = condition.dataSpace();
        if (log == null || snapshots == null || condition.isStalled()) {
            return Sample.Disk.UNKNOWN;
        }
        return new Sample.Disk(log.freeBytes(), snapshots.freeBytes(), log.lowBelowBytes());
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
