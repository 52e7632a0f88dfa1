package io.quorate.benchmark.recipes;

import java.util.HashMap;
import java.util.Map;

/// What the clients saw in one run of a {@link Scenario}.
///
/// @param operations all handovers, or the one restart; the CPU time belongs to these
/// @param nanosPerOperation for handovers, only while all contenders took part
/// @param cpuNanos of the clients' process
/// @param errors how often each check failed
public record Measurement(long operations, double nanosPerOperation, long cpuNanos, Map<String, Long> errors) {
    public Measurement {
        errors = Map.copyOf(errors);
    }

    /// Adds another process of the same contest, which has timed the same handovers.
    Measurement plus(Measurement other) {
        var all = new HashMap<>(errors);
        other.errors.forEach((error, count) -> all.merge(error, count, Long::sum));
        return new Measurement(operations + other.operations, nanosPerOperation, cpuNanos + other.cpuNanos, all);
    }
}
