package io.quorate.benchmark.workload;

import io.quorate.benchmark.ensemble.ServerUnderTest;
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

    /// Whether the workload has a client for etcd.
    default boolean supportsEtcd() {
        return false;
    }

    /// Whether this server of ZooKeeper's protocol can run the workload.
    default boolean supports(ServerUnderTest candidate) {
        return !(candidate instanceof ServerUnderTest.Floor);
    }

    /// A limit on the rounds, for slow workloads with stable results.
    default int maxRounds() {
        return Integer.MAX_VALUE;
    }

    /// Warms up the servers for about this long. By default, measures once and discards the outcome.
    default void warmUp(Deployment deployment, Duration duration) throws IOException {
        measure(deployment, duration);
    }

    /// @param duration the length of the measurement, unless the workload has its own
    Outcome measure(Deployment deployment, Duration duration) throws IOException;

    /// Called after the last round, to remove what the workload has kept between its rounds.
    default void finish(Deployment deployment) {}
}
