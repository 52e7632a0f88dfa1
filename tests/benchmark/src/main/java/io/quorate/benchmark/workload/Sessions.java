package io.quorate.benchmark.workload;

import io.quorate.benchmark.ensemble.Ensemble;
import io.quorate.benchmark.ensemble.EnsembleSpec;
import io.quorate.benchmark.ensemble.ServerUnderTest;
import io.quorate.benchmark.ensemble.Usage;
import io.quorate.benchmark.load.LoadStats;
import io.quorate.benchmark.load.SessionChurn;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/// Clients repeatedly connect to a standalone server, open a session, close it and disconnect.
public record Sessions(int clients) implements Workload {

    @Override
    public String description() {
        return "sessions opened and closed, " + clients + " clients, " + EnsembleSpec.STANDALONE;
    }

    @Override
    public boolean supports(ServerUnderTest candidate) {
        return !(candidate instanceof ServerUnderTest.Etcd);
    }

    @Override
    public Outcome measure(Deployment deployment, Duration duration) throws IOException {
        Ensemble server = deployment.servers(EnsembleSpec.STANDALONE);
        Usage before = server.usage();
        LoadStats stats = SessionChurn.run(List.of(server.leader()), clients, duration.toNanos());
        return new Outcome(SteadyLoad.figures(stats, server.usage().minus(before)), stats.errors());
    }
}
