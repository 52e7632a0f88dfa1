package io.quorate.transport.clients.statistics;

import io.quorate.metrics.Distribution;
import org.jspecify.annotations.Nullable;

/// The request latency since an operator last reset it. The histograms themselves go on, because the counters of the
/// operations are derived from them.
///
/// @param start null if the period begins with the histograms
/// @param startOfMax likewise, for the maximum
public record LatencyPeriod(
        @Nullable Distribution start, @Nullable Distribution startOfMax) {
    public static final LatencyPeriod WHOLE = new LatencyPeriod(null, null);

    public static LatencyPeriod after(Distribution all) {
        return new LatencyPeriod(all, all);
    }

    public LatencyPeriod withMaxAfter(Distribution all) {
        return new LatencyPeriod(start, all);
    }

    public Connections.Latency latency(Distribution all) {
        Connections.Latency latency = Connections.Latency.of(start == null ? all : all.since(start));
        long maxMillis = Connections.Latency.of(startOfMax == null ? all : all.since(startOfMax))
                .maxMillis();
        // As in ZooKeeper, a reset lowers the maximum to the minimum.
        return new Connections.Latency(
                latency.minMillis(), latency.averageMillis(), Math.max(latency.minMillis(), maxMillis));
    }
}
