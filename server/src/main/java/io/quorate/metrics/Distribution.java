package io.quorate.metrics;

import java.util.Arrays;
import java.util.Collection;
import java.util.stream.LongStream;
import org.HdrHistogram.AbstractHistogram;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramIterationValue;

/// An immutable snapshot of a histogram. Count and sum are exact; all other values are accurate to about 1 %.
public final class Distribution {
    /// The precision of all histograms: values that differ by less than 1 % may share a bucket.
    static final int DIGITS = 2;

    public static final Distribution EMPTY = new Distribution(new Histogram(DIGITS), 0);

    private final AbstractHistogram values;
    private final long sum;

    /// @param values must not be modified afterwards
    Distribution(AbstractHistogram values, long sum) {
        this.values = values;
        this.sum = sum;
    }

    /// Merges several distributions.
    public static Distribution of(Collection<Distribution> parts) {
        // Samplers call this every few seconds, and copies would fill the young generation of an idle server.
        if (parts.size() <= 1) {
            return parts.isEmpty() ? EMPTY : parts.iterator().next();
        }
        Histogram all = new Histogram(DIGITS);
        long sum = 0;
        for (Distribution part : parts) {
            all.add(part.values);
            sum += part.sum;
        }
        return new Distribution(all, sum);
    }

    public long count() {
        return values.getTotalCount();
    }

    public long sum() {
        return sum;
    }

    /// Returns 0 for an empty distribution, as do `min`, `max` and `quantile`.
    public double average() {
        return count() == 0 ? 0 : (double) sum / count();
    }

    public long min() {
        return count() == 0 ? 0 : values.getMinValue();
    }

    public long max() {
        return values.getMaxValue();
    }

    /// Returns the value that the fraction `share` of all values does not exceed.
    ///
    /// @param share from 0 to 1
    public long quantile(double share) {
        return count() == 0 ? 0 : values.getValueAtPercentile(share * 100);
    }

    /// A compact copy, for {@link #since}.
    public Baseline baseline() {
        LongStream.Builder numbers = LongStream.builder();
        LongStream.Builder counts = LongStream.builder();
        for (HistogramIterationValue step : values.recordedValues()) {
            numbers.add(step.getValueIteratedTo());
            counts.add(step.getCountAtValueIteratedTo());
        }
        return new Baseline(numbers.build().toArray(), counts.build().toArray(), count(), sum);
    }

    /// Returns the values recorded after `earlier`, or all values if the histogram was reset since then.
    public Distribution since(Baseline earlier) {
        Histogram added = new Histogram(DIGITS);
        long subtracted = 0;
        for (HistogramIterationValue step : values.recordedValues()) {
            int at = Arrays.binarySearch(earlier.numbers, step.getValueIteratedTo());
            long before = Math.min(at < 0 ? 0 : earlier.counts[at], step.getCountAtValueIteratedTo());
            if (before < step.getCountAtValueIteratedTo()) {
                added.recordValueWithCount(step.getValueIteratedTo(), step.getCountAtValueIteratedTo() - before);
            }
            subtracted += before;
        }
        return subtracted < earlier.count ? this : new Distribution(added, sum - earlier.sum);
    }

    /// The count of each value at one moment. It takes 16 bytes per distinct value, while a histogram takes 26 KB.
    public record Baseline(long[] numbers, long[] counts, long count, long sum) {}

    /// Returns how many values are at most `limit`.
    public long countUpTo(long limit) {
        return values.getCountBetweenValues(0, limit);
    }
}
