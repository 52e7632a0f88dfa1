package io.quorate.admin.metrics;

import io.quorate.admin.Numbers;
import io.quorate.metrics.Distribution;
import io.quorate.metrics.Metric;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/// A distribution of sizes or durations. Durations are shown in milliseconds.
record Summary(Distribution distribution, Metric.Kind kind) {
    /// By prefix, in the order of the lines.
    private static final SortedMap<String, Double> QUANTILES =
            new TreeMap<>(Map.of("p50", 0.5, "p95", 0.95, "p99", 0.99, "p999", 0.999));

    static Summary ofSizes(Distribution sizes) {
        return new Summary(sizes, Metric.Kind.SIZES);
    }

    static Summary withQuantiles(Distribution times) {
        return new Summary(times, Metric.Kind.TIMES_WITH_QUANTILES);
    }

    /// Emits the lines for `mntr`. All values except the average are integers.
    void emit(String name, BiConsumer<String, Object> sink) {
        sink.accept("avg_" + name, Numbers.rounded(distribution.average() / unit()));
        sink.accept("min_" + name, distribution.min() / unit());
        sink.accept("max_" + name, distribution.max() / unit());
        sink.accept("cnt_" + name, distribution.count());
        sink.accept("sum_" + name, distribution.sum() / unit());
        if (kind == Metric.Kind.TIMES_WITH_QUANTILES) {
            QUANTILES.forEach(
                    (prefix, share) -> sink.accept(prefix + "_" + name, distribution.quantile(share) / unit()));
        }
    }

    /// The divisor that converts recorded values to the displayed unit.
    long unit() {
        return kind == Metric.Kind.SIZES ? 1 : 1000;
    }
}
