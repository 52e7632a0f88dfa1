package io.quorate.benchmark.workload;

import io.quorate.benchmark.ensemble.Ensemble;
import io.quorate.benchmark.ensemble.EnsembleFailure;
import io.quorate.benchmark.ensemble.Stage;
import io.quorate.benchmark.load.FirstAnswer;
import io.quorate.benchmark.load.LoadFailure;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;

/// Kills and restarts a standalone server with a large tree, and measures the time until its first reply.
record Restart(String name, Stage stage, Map<Quantity, Goal> goals) implements Workload {
    @Override
    public String about() {
        return String.format(
                "restart with %,d znodes after kill -9, until the server serves the first request", stage.znodes());
    }

    @Override
    public int mostRounds() {
        return 3;
    }

    @Override
    public void warmUp(Site site, Duration duration) throws IOException, LoadFailure, EnsembleFailure {
        site.servers(stage);
    }

    @Override
    public Outcome measure(Site site, Duration duration) throws IOException, LoadFailure, EnsembleFailure {
        Ensemble server = site.servers(stage);
        server.end();
        long begin = System.nanoTime();
        server.launch();
        FirstAnswer.toRead(server.addresses());
        return new Outcome(
                Map.of(
                        Quantity.TIME, (System.nanoTime() - begin) / 1e6,
                        Quantity.CPU, server.cpuNanos() / 1e6),
                Map.of());
    }
}
