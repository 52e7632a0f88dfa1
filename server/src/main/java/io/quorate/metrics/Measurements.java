package io.quorate.metrics;

import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/// The counters and histograms of a server. Thread-safe.
public final class Measurements {
    private final Map<Metric, AtomicLong> counters = new EnumMap<>(Metric.class);
    private final Map<Metric, SharedHistogram> histograms = new EnumMap<>(Metric.class);

    private final PathStats writes = new PathStats();
    private final NamespaceCounts quotaRejections = new NamespaceCounts();
    private final TxnTimes txnTimes = new TxnTimes();

    public Measurements() {
        for (Metric metric : Metric.values()) {
            if (metric.kind() == Metric.Kind.COUNTER) {
                counters.put(metric, new AtomicLong());
            } else {
                histograms.put(metric, new SharedHistogram());
            }
        }
    }

    /// Records a size.
    public void add(Metric metric, long size) {
        of(histograms, metric).add(size);
    }

    /// Records a duration.
    public void recordDuration(Metric metric, long nanos) {
        of(histograms, metric).add(TimeUnit.NANOSECONDS.toMicros(nanos));
    }

    public void count(Metric metric, long delta) {
        of(counters, metric).addAndGet(delta);
    }

    public void count(Metric metric) {
        count(metric, 1);
    }

    public long countOf(Metric metric) {
        return of(counters, metric).get();
    }

    public void resetCount(Metric metric) {
        of(counters, metric).set(0);
    }

    /// Returns the last size, or the last duration in microseconds; -1 before the first.
    public long lastOf(Metric metric) {
        return of(histograms, metric).last();
    }

    public Distribution distributionOf(Metric metric) {
        return of(histograms, metric).snapshot();
    }

    /// Returns the write statistics by path, for the txns in this server's log.
    public PathStats writes() {
        return writes;
    }

    /// Returns the number of writes that a quota has rejected, per namespace.
    public NamespaceCounts quotaRejections() {
        return quotaRejections;
    }

    public TxnTimes txnTimes() {
        return txnTimes;
    }

    /// Resets all counters and histograms.
    public void reset() {
        writes.reset();
        quotaRejections.reset();
        counters.values().forEach(counter -> counter.set(0));
        histograms.values().forEach(SharedHistogram::reset);
    }

    private static <T> T of(Map<Metric, T> measured, Metric metric) {
        T found = measured.get(metric);
        if (found == null) {
            throw new IllegalArgumentException(metric + " is of another kind: " + metric.kind());
        }
        return found;
    }
}
