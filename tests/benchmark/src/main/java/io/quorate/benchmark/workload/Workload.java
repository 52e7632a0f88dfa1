package io.quorate.benchmark.workload;

import io.quorate.benchmark.ensemble.ServerUnderTest;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/// One benchmark case.
public interface Workload {

    /// A one-line description.
    String description();

    /// Whether this server can run the workload.
    default boolean supports(ServerUnderTest candidate) {
        return candidate instanceof ServerUnderTest.Quorate || candidate instanceof ServerUnderTest.Apache;
    }

    /// A run adds rounds while the medians of these disagree with their ratio.
    default List<Quantity> mainQuantities() {
        return List.of(Quantity.OPERATIONS, Quantity.TIME, Quantity.QUIET_CPU);
    }

    /// A limit on the rounds, for slow workloads with stable results.
    default int maxRounds() {
        return Integer.MAX_VALUE;
    }

    /// Warms up the servers for about this long. By default, measures once and discards the outcome.
    default void warmUp(Deployment deployment, Duration duration) throws IOException {
        measure(deployment, duration);
    }

    /// Called right before each round, since the servers have idled during the turns of the others.
    default void warmUpForRound(Deployment deployment) throws IOException {}

    /// @param duration the length of the measurement, unless the workload has its own
    Outcome measure(Deployment deployment, Duration duration) throws IOException;

    /// Called after the last round, to remove what the workload has kept between its rounds.
    default void finish(Deployment deployment) {}
}
