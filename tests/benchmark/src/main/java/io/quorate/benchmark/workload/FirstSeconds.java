package io.quorate.benchmark.workload;

import java.io.IOException;
import java.time.Duration;

/// The first load that new servers get, while their JVMs still compile.
public record FirstSeconds(SteadyLoad load) implements Workload {
    private static final Duration LENGTH = Duration.ofSeconds(10);

    @Override
    public String description() {
        return load.description() + ", in the first " + LENGTH.toSeconds() + " s after their start";
    }

    /// Only for the load generator and the page cache.
    @Override
    public void warmUp(Deployment deployment, Duration duration) throws IOException {
        Outcome _ = onNewServers(deployment, duration);
    }

    @Override
    public Outcome measure(Deployment deployment, Duration duration) throws IOException {
        return onNewServers(deployment, LENGTH);
    }

    private Outcome onNewServers(Deployment deployment, Duration duration) throws IOException {
        deployment.discard();
        Outcome outcome = load.measure(deployment, duration);
        deployment.discard();
        return outcome;
    }
}
