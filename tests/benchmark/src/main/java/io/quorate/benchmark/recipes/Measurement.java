package io.quorate.benchmark.recipes;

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
}
