package io.quorate.benchmark.load;

import java.util.Map;
import java.util.TreeMap;

/// What came of a run of a {@link Load}. Requests that were answered with an error are counted here and nowhere else.
public final class Tally {
    private final LatencyHistogram latencies = new LatencyHistogram();
    private final Map<String, Long> errors = new TreeMap<>();
    private long elapsedNanos;
    private long cpuNanos;

    /// Requests answered without an error.
    public long operations() {
        return latencies.count();
    }

    /// From the first request to the last reply.
    public long elapsedNanos() {
        return elapsedNanos;
    }

    /// What the generator's threads used meanwhile.
    public long cpuNanos() {
        return cpuNanos;
    }

    public LatencyHistogram latencies() {
        return latencies;
    }

    /// How often which error was the answer, by what is to be told of it.
    public Map<String, Long> errors() {
        return Map.copyOf(errors);
    }

    public long errorCount() {
        return errors.values().stream().mapToLong(Long::longValue).sum();
    }

    void answered(long latencyNanos) {
        latencies.record(latencyNanos);
    }

    void failed(String error) {
        errors.merge(error, 1L, Long::sum);
    }

    void ended(long elapsed, long cpu) {
        elapsedNanos = elapsed;
        cpuNanos = cpu;
    }

    /// Adds what another thread counted at the same time.
    void add(Tally other) {
        latencies.add(other.latencies);
        other.errors.forEach((error, count) -> errors.merge(error, count, Long::sum));
        elapsedNanos = Math.max(elapsedNanos, other.elapsedNanos);
        cpuNanos += other.cpuNanos;
    }
}
