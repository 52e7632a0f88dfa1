package io.quorate.benchmark.workload;

import io.quorate.benchmark.ensemble.Ensemble;
import io.quorate.benchmark.ensemble.EnsembleSpec;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;

/// Kills and restarts a standalone server with a large tree, and measures the time until its first reply.
public record Restart(EnsembleSpec spec) implements Workload {
    @Override
    public String description() {
        return String.format(
                "restart with %,d znodes after kill -9, until the server serves the first request", spec.znodes());
    }

    @Override
    public void warmUp(Deployment deployment, Duration duration) throws IOException {
        deployment.servers(spec);
    }

    @Override
    public Outcome measure(Deployment deployment, Duration duration) throws IOException {
        Ensemble server = deployment.servers(spec);
        server.killAll();
        long nanos = server.launchUntilFirstReply();
        return new Outcome(Map.of(Quantity.TIME, nanos / 1e6, Quantity.CPU, server.cpuNanos() / 1e6), Map.of());
    }
}
