package io.quorate.metrics;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Finds the most used paths of the last one or two minutes by random sampling. The sampling rate falls with
/// the load: all of a few thousand accesses per minute are sampled, but only 1 % of a million.
/// A subtree whose accesses are spread over many paths counts under its root.
final class HotPaths {
    private static final long MINUTE_NANOS = TimeUnit.MINUTES.toNanos(1);

    /// After this many samples within a minute, the sampling rate is halved.
    private static final int SAMPLES_PER_HALVING = 4096;

    private final LongSupplier nanoClock;

    /// How many accesses to skip before the next sample. Only the writer thread uses it.
    private int toSkip;

    /// The average number of accesses that one sample represents.
    private int sampleWeight = 1;

    private int samples;

    private Minute current;

    /// The previous minute; null if it had no accesses.
    private @Nullable Minute previous;

    private record Minute(HeavyHitters paths, PathSample subtrees, long beganNanos) {
        Map<String, Long> counts() {
            Map<String, Long> counts = paths.counts();
            // The count of a single path is more exact than that of its subtree.
            subtrees.busySubtrees().forEach((root, count) -> {
                if (count > 2 * counts.getOrDefault(root, 1L)) {
                    counts.put(root, count);
                }
            });
            return counts;
        }
    }

    HotPaths(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
        current = new Minute(new HeavyHitters(), new PathSample(), nanoClock.getAsLong());
    }

    /// Only one thread at a time may call this.
    void add(String path) {
        if (--toSkip < 0) {
            toSkip = sample(path);
        }
    }

    /// Records a sample, and returns how many accesses to skip next.
    private synchronized int sample(String path) {
        int weight = sampleWeight;
        rotate(nanoClock.getAsLong());
        current.paths().add(LongPaths.shortened(path), weight);
        if (current.subtrees().wants(weight)) {
            current.subtrees().add(path);
        }
        if (++samples == SAMPLES_PER_HALVING) {
            samples = 0;
            sampleWeight *= 2;
        }
        return ThreadLocalRandom.current().nextInt(2 * sampleWeight - 1);
    }

    private void rotate(long nowNanos) {
        long age = nowNanos - current.beganNanos();
        if (age >= MINUTE_NANOS) {
            previous = age < 2 * MINUTE_NANOS ? current : null;
            current = new Minute(new HeavyHitters(), new PathSample(), nowNanos);
            samples = 0;
            sampleWeight = Math.max(1, sampleWeight / 4);
        }
    }

    /// Returns the accesses per second of each hot path.
    synchronized Map<String, Double> perSecond() {
        long nowNanos = nanoClock.getAsLong();
        rotate(nowNanos);
        Map<String, Long> accesses = new HashMap<>(current.counts());
        long sinceNanos = current.beganNanos();
        if (previous != null) {
            sinceNanos = previous.beganNanos();
            previous.counts().forEach((path, count) -> accesses.merge(path, count, Long::sum));
        }
        double seconds = Math.max(1, (double) (nowNanos - sinceNanos) / TimeUnit.SECONDS.toNanos(1));
        Map<String, Double> rates = new HashMap<>();
        accesses.forEach((path, count) -> {
            if (count > 0) {
                rates.put(path, count / seconds);
            }
        });
        return rates;
    }
}
