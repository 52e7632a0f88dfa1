package io.quorate.simulation;

import io.quorate.simulation.plan.Plan;
import io.quorate.simulation.report.Counters;
import io.quorate.simulation.report.Run;
import org.jspecify.annotations.Nullable;

/// The result of a run.
///
/// @param trace the last events of each server; empty if the run passed and no trace was requested
/// @param fingerprint equal for equal runs
public record RunResult(
        Plan plan,
        @Nullable Throwable failure,
        String trace,
        long fingerprint,
        long simulatedNanos,
        long steps,
        Counters counters)
        implements Run {
    @Override
    public long seed() {
        return plan.seed();
    }

    /// The failure message.
    public String reason() {
        return failure == null ? "passed" : String.valueOf(failure.getMessage());
    }
}
