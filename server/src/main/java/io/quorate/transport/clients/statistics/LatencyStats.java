package io.quorate.transport.clients.statistics;

import java.util.concurrent.TimeUnit;

/// Accumulates latencies. Not thread-safe.
final class LatencyStats {
    private long count;
    private long sumNanos;
    private long minNanos;
    private long maxNanos;

    void add(long nanos) {
        minNanos = count == 0 ? nanos : Math.min(minNanos, nanos);
        maxNanos = Math.max(maxNanos, nanos);
        sumNanos += nanos;
        count++;
    }

    Connections.Latency latency() {
        return new Connections.Latency(
                TimeUnit.NANOSECONDS.toMillis(minNanos),
                (double) sumNanos / Math.max(1, count) / TimeUnit.MILLISECONDS.toNanos(1),
                TimeUnit.NANOSECONDS.toMillis(maxNanos));
    }
}
