package io.quorate.benchmark.workload;

import io.quorate.benchmark.ensemble.Ensemble;
import io.quorate.benchmark.ensemble.EnsembleSpec;
import io.quorate.benchmark.ensemble.ServerUnderTest;
import io.quorate.benchmark.ensemble.Usage;
import io.quorate.benchmark.load.LoadStats;
import io.quorate.benchmark.load.SessionChurn;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;

/// Clients repeatedly connect to a standalone server, open a session, close it and disconnect.
record Sessions(int clients) implements Workload {
    @Override
    public String name() {
        return "sessions-" + clients;
    }

    @Override
    public String description() {
        return "sessions opened and closed, " + clients + " clients, " + EnsembleSpec.STANDALONE;
    }

    @Override
    public Map<Quantity, Goal> goals() {
        return Map.of(Quantity.OPERATIONS, Goal.ofApache(3), Quantity.SERVER_CPU, Goal.ofApache(1 / 3.0));
    }

    @Override
    public boolean supports(ServerUnderTest candidate) {
        return true;
    }

    @Override
    public Outcome measure(Deployment deployment, Duration duration) throws IOException {
        Ensemble server = deployment.servers(EnsembleSpec.STANDALONE);
        Usage before = server.usage();
        LoadStats stats = SessionChurn.run(server.leader(), clients, duration.toNanos());
        return SteadyLoad.outcome(stats, server.usage().minus(before));
    }
}
