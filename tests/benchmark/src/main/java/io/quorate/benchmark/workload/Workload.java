package io.quorate.benchmark.workload;

import io.quorate.benchmark.ensemble.Candidate;
import io.quorate.benchmark.ensemble.EnsembleFailure;
import io.quorate.benchmark.load.LoadFailure;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;

/// One thing that servers are compared by.
public interface Workload {
    /// What `--only` knows it by.
    String name();

    /// One line for people.
    String about();

    /// What is to be reached, of the quantities that have a goal.
    default Map<Quantity, Goal> goals() {
        return Map.of();
    }

    /// Whether this candidate can do it at all.
    default boolean suits(Candidate candidate) {
        return !(candidate instanceof Candidate.Floor);
    }

    /// How often it is worth being measured: some things take long, and hardly differ.
    default int mostRounds() {
        return Integer.MAX_VALUE;
    }

    /// Brings the servers to speed for about so long.
    void warmUp(Site site, Duration duration) throws IOException, LoadFailure, EnsembleFailure, WorkloadFailure;

    /// @param duration how long it is to take where that is open
    Outcome measure(Site site, Duration duration) throws IOException, LoadFailure, EnsembleFailure, WorkloadFailure;
}
