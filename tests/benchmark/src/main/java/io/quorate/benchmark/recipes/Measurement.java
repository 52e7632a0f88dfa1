package io.quorate.benchmark.recipes;

import java.util.Map;

/// What the clients saw in one run of a {@link Scenario}.
///
/// @param operations all handovers, or the one restart; the CPU time belongs to these
/// @param nanosPerOperation for handovers, only while all contenders took part
/// @param cpuNanos of the clients' process
/// @param neededBytes for a restart, the watch events and the new instances' data for all consumers; otherwise 0
/// @param errors how often each check failed
public record Measurement(
        long operations, double nanosPerOperation, long cpuNanos, long neededBytes, Map<String, Long> errors) {
    public Measurement {
        errors = Map.copyOf(errors);
    }
}
