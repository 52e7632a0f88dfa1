package io.quorate.simulation.report;

import org.jspecify.annotations.Nullable;

/// The result of one seed: of a storm, of the recipes, or under a supervisor.
public interface Run {
    long seed();

    /// The error that ended the run; null if all checks have passed.
    @Nullable
    Throwable failure();

    /// How often each fault and each situation has occurred.
    Counters counters();

    /// The duration in virtual time.
    long simulatedNanos();

    /// How many steps the replicas took; 0 if they are not counted.
    default long steps() {
        return 0;
    }

    default boolean passed() {
        return failure() == null;
    }

    /// The name of the violated invariant, or of the exception.
    default String failureKind() {
        return switch (failure()) {
            case null -> "passed";
            case InvariantViolation violation -> violation.invariant().toString();
            case Throwable other -> other.getClass().getSimpleName();
        };
    }
}
