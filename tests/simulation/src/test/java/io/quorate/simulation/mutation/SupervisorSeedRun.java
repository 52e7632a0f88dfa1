package io.quorate.simulation.mutation;

import io.quorate.simulation.report.InvariantViolation;
import io.quorate.simulation.supervisor.SupervisorRun;
import java.util.function.LongFunction;

/// Like {@link SeedRun}, for a run under a supervisor.
public final class SupervisorSeedRun implements LongFunction<String[]> {
    @Override
    public String[] apply(long seed) {
        Throwable failure = SupervisorRun.of(seed).failure();
        if (failure == null) {
            return new String[0];
        }
        String kind = failure instanceof InvariantViolation violation
                ? violation.invariant()
                : failure.getClass().getSimpleName();
        return new String[] {kind, failure.toString()};
    }
}
