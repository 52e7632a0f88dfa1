package io.quorate.benchmark.workload;

import io.quorate.benchmark.ensemble.EnsembleFailure;
import io.quorate.benchmark.ensemble.ServerUnderTest;
import io.quorate.benchmark.load.LoadFailure;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;

/// One benchmark case.
public interface Workload {
    /// The name for `--only`.
    String name();

    /// A one-line description.
    String description();

    /// The goals, for the quantities that have one.
    default Map<Quantity, Goal> goals() {
        return Map.of();
    }

    /// Whether this server can run the workload.
    default boolean supports(ServerUnderTest candidate) {
        return !(candidate instanceof ServerUnderTest.Floor);
    }

    /// A limit on the rounds, for slow workloads with stable results.
    default int maxRounds() {
        return Integer.MAX_VALUE;
    }

    /// Warms up the servers for about this long.
    void warmUp(Deployment deployment, Duration duration)
            throws IOException, LoadFailure, EnsembleFailure, WorkloadFailure;

    /// @param duration the length of the measurement, unless the workload has its own
    Outcome measure(Deployment deployment, Duration duration)
            throws IOException, LoadFailure, EnsembleFailure, WorkloadFailure;
}
