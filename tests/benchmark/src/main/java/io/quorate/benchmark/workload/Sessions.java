package io.quorate.benchmark.workload;

import io.quorate.benchmark.ensemble.Candidate;
import io.quorate.benchmark.ensemble.Ensemble;
import io.quorate.benchmark.ensemble.EnsembleFailure;
import io.quorate.benchmark.ensemble.Stage;
import io.quorate.benchmark.ensemble.Usage;
import io.quorate.benchmark.load.LoadFailure;
import io.quorate.benchmark.load.Tally;
import io.quorate.benchmark.load.Visits;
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
    public String about() {
        return "sessions opened and closed, " + clients + " clients, " + Stage.ALONE;
    }

    @Override
    public Map<Quantity, Goal> goals() {
        return Map.of(Quantity.OPERATIONS, Goal.ofApache(3), Quantity.SERVER_CPU, Goal.ofApache(1 / 3.0));
    }

    @Override
    public boolean suits(Candidate candidate) {
        return true;
    }

    @Override
    public void warmUp(Site site, Duration duration) throws IOException, LoadFailure, EnsembleFailure {
        measure(site, duration);
    }

    @Override
    public Outcome measure(Site site, Duration duration) throws IOException, LoadFailure, EnsembleFailure {
        Ensemble server = site.servers(Stage.ALONE);
        Usage before = server.usage();
        Tally tally = Visits.run(server.leader(), clients, duration.toNanos());
        return Steady.outcome(tally, server.usage().minus(before));
    }
}
