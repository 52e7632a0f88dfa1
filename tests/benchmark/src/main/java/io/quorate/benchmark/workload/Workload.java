package io.quorate.benchmark.workload;

import io.quorate.benchmark.ensemble.Candidate;
import io.quorate.benchmark.ensemble.EnsembleFailure;
import io.quorate.benchmark.load.LoadFailure;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;

/// One benchmark case.
public interface Workload {
    /// The name for `--only`.
    String name();

    /// A one-line description.
    String about();

    /// The goals, for the quantities that have one.
    default Map<Quantity, Goal> goals() {
        return Map.of();
    }

    /// Whether this server can run the workload.
    default boolean suits(Candidate candidate) {
        return !(candidate instanceof Candidate.Floor);
    }

    /// A limit on the rounds, for slow workloads with stable results.
    default int mostRounds() {
        return Integer.MAX_VALUE;
    }

    /// Warms up the servers for about this long.
    void warmUp(Site site, Duration duration) throws IOException, LoadFailure, EnsembleFailure, WorkloadFailure;

    /// @param duration the length of the measurement, unless the workload has its own
    Outcome measure(Site site, Duration duration) throws IOException, LoadFailure, EnsembleFailure, WorkloadFailure;
}
