package io.quorate.console;

import io.quorate.admin.Fields;
import io.quorate.metrics.Distribution;
import org.jspecify.annotations.Nullable;

/// The state of this server at one moment, and its traffic since the previous sample.
///
/// @param uptimeMillis when it was taken; unlike the time of day, this never goes back
/// @param txnsPerSecond the writes of the whole ensemble; null if this server has not followed them all the time
/// @param sessions those of the ensemble, and the local ones of this server
record Sample(
        long uptimeMillis,
        boolean serving,
        long epoch,
        Traffic reads,
        Traffic writes,
        @Nullable Double txnsPerSecond,
        int znodes,
        int ephemerals,
        int sessions,
        int connections,
        Memory memory,
        Disk disk) {

    /// Requests of this server's clients.
    ///
    /// @param p99Micros null without a request
    record Traffic(double perSecond, @Nullable Long p99Micros) {
        static Traffic of(Distribution latencies, long millis) {
            return new Traffic(
                    rate(latencies.count(), millis), latencies.count() == 0 ? null : latencies.quantile(0.99));
        }
    }

    /// @param heapBytes the used heap, including garbage
    /// @param dataBytes what counts against the memory limit
    /// @param limitBytes null if there is no memory limit
    record Memory(long heapBytes, long dataBytes, @Nullable Long limitBytes) {}

    /// @param lowBelowBytes with less free space for the log, there is a warning
    record Disk(
            @Nullable Long freeLogBytes,
            @Nullable Long freeSnapshotBytes,
            @Nullable Long lowBelowBytes) {
        /// Before the first measurement, and while the disk is stalled.
        static final Disk UNKNOWN = new Disk(null, null, null);
    }

    /// Per second, with two decimals.
    static double rate(long count, long millis) {
        return Math.round(count * 100_000.0 / Math.max(1, millis)) / 100.0;
    }

    Fields fields() {
        return new Fields()
                .with("uptime_millis", uptimeMillis)
                .with("serving", serving)
                .with("epoch", epoch)
                .with("reads_per_second", reads.perSecond())
                .with("writes_per_second", writes.perSecond())
                .with("txns_per_second", txnsPerSecond)
                .with("read_p99_micros", reads.p99Micros())
                .with("write_p99_micros", writes.p99Micros())
                .with("znodes", znodes)
                .with("ephemerals", ephemerals)
                .with("sessions", sessions)
                .with("connections", connections)
                .with("heap_bytes", memory.heapBytes())
                .with("data_bytes", memory.dataBytes())
                .with("limit_bytes", memory.limitBytes())
                .with("free_log_bytes", disk.freeLogBytes())
                .with("free_snapshot_bytes", disk.freeSnapshotBytes())
                .with("low_disk_bytes", disk.lowBelowBytes());
    }
}
