package io.quorate.metrics;

import java.util.Arrays;
import java.util.Collection;
import org.HdrHistogram.AbstractHistogram;
import org.HdrHistogram.Histogram;

/// An immutable snapshot of a histogram. Count and sum are exact; all other values are accurate to about 1 %.
///
/// It has only the buckets that are not empty. A copy of the histogram would take 26 KB, and a scrape needs hundreds.
public final class Distribution {
    /// The precision of all histograms: values that differ by less than 1 % may share a bucket.
    static final int DIGITS = 2;

    /// Histograms of the same precision have the same buckets.
    private static final Histogram BUCKETS = new Histogram(DIGITS);

    public static final Distribution EMPTY = new Builder(0).build(0);

    /// The lowest value of each bucket, in ascending order.
    private final long[] starts;

    private final long[] counts;
    private final long count;
    private final long sum;

    private static final class Builder {
        private long[] starts;
        private long[] counts;
        private int size;
        private long count;

        Builder(int capacity) {
            starts = new long[capacity];
            counts = new long[capacity];
        }

        void add(long start, long values) {
            if (values > 0) {
                if (size == starts.length) {
                    starts = Arrays.copyOf(starts, 2 * size + 16);
                    counts = Arrays.copyOf(counts, 2 * size + 16);
                }
                starts[size] = start;
                counts[size++] = values;
                count += values;
            }
        }

        Distribution build(long sum) {
            return new Distribution(Arrays.copyOf(starts, size), Arrays.copyOf(counts, size), count, sum);
        }
    }

    private Distribution(long[] starts, long[] counts, long count, long sum) {
        this.starts = starts;
        this.counts = counts;
        this.count = count;
        this.sum = sum;
    }

    /// A snapshot of the histogram that this is an earlier snapshot of. Another thread may be recording.
    Distribution updated(AbstractHistogram values, long newSum) {
        if (values.getTotalCount() == count && newSum == sum) {
            return this;
        }
        Builder now = new Builder(starts.length);
        long max = values.getMaxValue();
        for (long start = values.getMinValue(); start <= max; start = values.nextNonEquivalentValue(start)) {
            now.add(start, values.getCountAtValue(start));
        }
        return now.build(newSum);
    }

    /// Merges several distributions.
    public static Distribution of(Collection<Distribution> parts) {
        Distribution all = EMPTY;
        for (Distribution part : parts) {
            all = all.count == 0 ? part : all.plus(part, 1);
        }
        return all;
    }

    /// Returns the values recorded after `earlier`, or all values if the histogram was reset since then.
    public Distribution since(Distribution earlier) {
        Distribution added = plus(earlier, -1);
        return added.count == count - earlier.count ? added : this;
    }

    private Distribution plus(Distribution other, int sign) {
        Builder merged = new Builder(starts.length + other.starts.length);
        int mine = 0;
        int theirs = 0;
        while (mine < starts.length || theirs < other.starts.length) {
            long start = Math.min(startAt(mine), other.startAt(theirs));
            long values = startAt(mine) == start ? counts[mine++] : 0;
            merged.add(start, other.startAt(theirs) == start ? values + sign * other.counts[theirs++] : values);
        }
        return merged.build(sum + sign * other.sum);
    }

    private long startAt(int index) {
        return index < starts.length ? starts[index] : Long.MAX_VALUE;
    }

    public long count() {
        return count;
    }

    public long sum() {
        return sum;
    }

    /// Returns 0 for an empty distribution, as do `min`, `max` and `quantile`.
    public double average() {
        return count == 0 ? 0 : (double) sum / count;
    }

    public long min() {
        return count == 0 ? 0 : starts[0];
    }

    public long max() {
        return count == 0 ? 0 : BUCKETS.highestEquivalentValue(starts[starts.length - 1]);
    }

    /// Returns the value that the fraction `share` of all values does not exceed.
    ///
    /// @param share from 0 to 1
    public long quantile(double share) {
        // A share such as 0.07 is slightly too large as a double.
        long left = (long) Math.ceil(Math.nextDown(share) * count);
        for (int i = 0; i < starts.length; i++) {
            left -= counts[i];
            if (left <= 0) {
                return BUCKETS.highestEquivalentValue(starts[i]);
            }
        }
        return max();
    }

    /// Returns how many values are at most `limit`.
    public long countUpTo(long limit) {
        long values = 0;
        for (int i = 0; startAt(i) <= limit && i < starts.length; i++) {
            values += counts[i];
        }
        return values;
    }
}
