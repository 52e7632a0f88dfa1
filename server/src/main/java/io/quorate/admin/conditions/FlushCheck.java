package io.quorate.admin.conditions;

import io.quorate.metrics.Distribution;
import io.quorate.metrics.Measurements;
import io.quorate.metrics.Metric;
import io.quorate.model.Sentence;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// Whether the flushes of the last minute were slow. A single slow flush is not a condition.
public final class FlushCheck implements ConditionCheck {
    private static final long WINDOW_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final long SLOW_MICROS = TimeUnit.MILLISECONDS.toMicros(100);
    private static final int MIN_SLOW = 10;
    private static final int MIN_ABOVE_THRESHOLD = 3;

    private final Measurements measurements;
    private final Deque<Totals> window = new ArrayDeque<>();
    private volatile List<Condition> found = List.of();

    private record Totals(long nanos, long flushes, long micros, long slow, long aboveThreshold) {}

    public FlushCheck(Measurements measurements, long nanos) {
        this.measurements = measurements;
        window.add(new Totals(nanos, 0, 0, 0, 0));
    }

    @Override
    public List<Condition> evaluate() {
        return found;
    }

    @Override
    public void sample(long nanos) {
        Distribution times = measurements.distributionOf(Metric.FSYNCTIME);
        Totals now = new Totals(
                nanos,
                times.count(),
                times.sum(),
                times.count() - times.countUpTo(SLOW_MICROS),
                measurements.countOf(Metric.FSYNC_THRESHOLD_EXCEED_COUNT));
        if (now.flushes() < window.getLast().flushes()) {
            // `srst` has reset the totals.
            window.clear();
        }
        window.add(now);
        while (nanos - window.getFirst().nanos() > WINDOW_NANOS) {
            window.removeFirst();
        }
        Totals first = window.getFirst();
        long flushes = now.flushes() - first.flushes();
        long meanMillis = TimeUnit.MICROSECONDS.toMillis((now.micros() - first.micros()) / Math.max(1, flushes));
        long aboveThreshold = now.aboveThreshold() - first.aboveThreshold();
        long slowFlushes = now.slow() - first.slow();
        boolean slow = aboveThreshold >= MIN_ABOVE_THRESHOLD || (slowFlushes >= MIN_SLOW && slowFlushes * 2 >= flushes);
        found = slow ? List.of(slowFlushes(flushes, meanMillis, aboveThreshold)) : List.of();
    }

    private static Condition slowFlushes(long flushes, long meanMillis, long aboveThreshold) {
        return ConditionKind.SLOW_FLUSHES.with(
                Sentence.of(
                        "Flushes of the txn log are slow: %s ms on average in the last minute, and %s of %s above fsync.warningthresholdms.",
                        Amounts.count(meanMillis), Amounts.count(aboveThreshold), Amounts.count(flushes)),
                Sentence.of("Find what else uses the disk, or give the txn log a disk of its own (dataLogDir)."));
    }
}
