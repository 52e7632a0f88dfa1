package io.quorate.benchmark.load;

import java.util.Map;
import java.util.TreeMap;
import org.HdrHistogram.Histogram;

/// The counts and latencies of one run of a {@link Load}. A failed request counts only as an error.
public final class LoadStats {
    /// Nanoseconds, accurate to 1 %. The range is fixed, so recording never allocates.
    private final Histogram latencies = new Histogram(Long.MAX_VALUE, 2);

    private final Map<String, Long> errors = new TreeMap<>();
    private long maxNanos;
    private long elapsedNanos;
    private long cpuNanos;

    /// The number of successful requests.
    public long operations() {
        return latencies.getTotalCount();
    }

    /// From the first request to the last reply.
    public long elapsedNanos() {
        return elapsedNanos;
    }

    /// The CPU time of the generator's threads.
    public long cpuNanos() {
        return cpuNanos;
    }

    /// Never above the exact maximum; 0 if no request succeeded.
    public long percentileNanos(double percent) {
        return Math.min(latencies.getValueAtPercentile(percent), maxNanos);
    }

    public long maxNanos() {
        return maxNanos;
    }

    /// The number of replies with each error.
    public Map<String, Long> errors() {
        return Map.copyOf(errors);
    }

    /// @param description the start of the failure's message, which ends with the errors
    public void requireNoErrors(String description) throws LoadFailure {
        if (!errors.isEmpty()) {
            throw new LoadFailure(description + ": " + errors());
        }
    }

    /// A negative latency counts as 0: the clocks of two CPUs may differ slightly.
    public void recordSuccess(long latencyNanos) {
        latencies.recordValue(Math.max(0, latencyNanos));
        maxNanos = Math.max(maxNanos, latencyNanos);
    }

    public void recordError(String error) {
        errors.merge(error, 1L, Long::sum);
    }

    public void recordTimes(long elapsed, long cpu) {
        elapsedNanos = elapsed;
        cpuNanos = cpu;
    }

    /// Adds the counts of a thread that ran at the same time.
    public void add(LoadStats other) {
        latencies.add(other.latencies);
        maxNanos = Math.max(maxNanos, other.maxNanos);
        other.errors.forEach((error, count) -> errors.merge(error, count, Long::sum));
        elapsedNanos = Math.max(elapsedNanos, other.elapsedNanos);
        cpuNanos += other.cpuNanos;
    }
}
