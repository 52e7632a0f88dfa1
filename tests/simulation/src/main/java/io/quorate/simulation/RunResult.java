package io.quorate.simulation;

import io.quorate.simulation.plan.Plan;
import io.quorate.simulation.report.Counters;
import io.quorate.simulation.report.InvariantViolation;
import org.jspecify.annotations.Nullable;

/// The result of a run.
///
/// @param failure the error that ended the run; null if it passed
/// @param trace the last events of each server; empty if the run passed and no trace was requested
/// @param fingerprint equal for equal runs
/// @param simulatedNanos the duration in virtual time
/// @param steps how many steps the replicas took
public record RunResult(
        Plan plan,
        @Nullable Throwable failure,
        String trace,
        long fingerprint,
        long simulatedNanos,
        long steps,
        Counters counters) {
    public boolean passed() {
        return failure == null;
    }

    /// The failure message.
    public String reason() {
        return failure == null ? "passed" : String.valueOf(failure.getMessage());
    }

    /// The kind of failure: the name of the invariant or of the exception.
    public String failureKind() {
        return switch (failure) {
            case null -> "passed";
            case InvariantViolation violation -> violation.invariant();
            default -> failure.getClass().getSimpleName();
        };
    }
}
