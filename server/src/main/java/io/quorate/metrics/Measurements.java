package io.quorate.metrics;

import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/// The counters and histograms of a server. Thread-safe.
public final class Measurements {
    private final Map<Metric, AtomicLong> counters = new EnumMap<>(Metric.class);
    private final Map<Metric, Tally> tallies = new EnumMap<>(Metric.class);

    private final PathUse writes = new PathUse();
    private final NamespaceCounts quotaRefusals = new NamespaceCounts();
    private final TxnTimes txnTimes = new TxnTimes();

    public Measurements() {
        for (Metric metric : Metric.values()) {
            if (metric.kind() == Metric.Kind.COUNTER) {
                counters.put(metric, new AtomicLong());
            } else {
                tallies.put(metric, new Tally());
            }
        }
    }

    /// Records a size.
    public void add(Metric metric, long size) {
        of(tallies, metric).add(size);
    }

    /// Records a duration.
    public void took(Metric metric, long nanos) {
        of(tallies, metric).add(TimeUnit.NANOSECONDS.toMicros(nanos));
    }

    public void count(Metric metric, long more) {
        of(counters, metric).addAndGet(more);
    }

    public void count(Metric metric) {
        count(metric, 1);
    }

    public long countOf(Metric metric) {
        return of(counters, metric).get();
    }

    public Distribution distributionOf(Metric metric) {
        return of(tallies, metric).now();
    }

    /// Returns the write statistics by path, for the txns in this server's log.
    public PathUse writes() {
        return writes;
    }

    /// Returns the number of writes that a quota has rejected, per namespace.
    public NamespaceCounts quotaRefusals() {
        return quotaRefusals;
    }

    public TxnTimes txnTimes() {
        return txnTimes;
    }

    /// Resets all counters and histograms.
    public void reset() {
        writes.reset();
        quotaRefusals.reset();
        counters.values().forEach(counter -> counter.set(0));
        tallies.values().forEach(Tally::reset);
    }

    private static <T> T of(Map<Metric, T> measured, Metric metric) {
        T found = measured.get(metric);
        if (found == null) {
            throw new IllegalArgumentException(metric + " is of another kind: " + metric.kind());
        }
        return found;
    }
}
