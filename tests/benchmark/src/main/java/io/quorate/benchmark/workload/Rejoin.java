package io.quorate.benchmark.workload;

import io.quorate.benchmark.ensemble.Ensemble;
import io.quorate.benchmark.ensemble.EnsembleSpec;
import io.quorate.benchmark.load.Endpoint;
import io.quorate.benchmark.load.Generator;
import io.quorate.benchmark.load.LoadFailure;
import io.quorate.benchmark.load.LoadStats;
import io.quorate.benchmark.load.Repeated;
import io.quorate.benchmark.load.Znodes;
import io.quorate.harness.Mode;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/// Kills and restarts a follower while a client writes at the leader. The writes should not be delayed.
record Rejoin(EnsembleSpec spec) implements Workload {
    private static final long SLICE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    @Override
    public String name() {
        return spec.prefix() + "rejoin";
    }

    @Override
    public String description() {
        return "restart of a follower after kill -9, while a client writes at the leader, " + spec;
    }

    @Override
    public int maxRounds() {
        return 3;
    }

    @Override
    public Outcome measure(Deployment deployment, Duration duration) throws IOException {
        Ensemble ensemble = deployment.servers(spec);
        Endpoint leader = ensemble.leader();
        Endpoint follower = ensemble.first(Mode.FOLLOWER);
        double longestMillis = 0;
        var errors = new HashMap<String, Long>();
        try (var threads = Executors.newSingleThreadExecutor();
                Generator client = Generator.connect(List.of(leader), 1, 1)) {
            ensemble.kill(follower);
            ensemble.launch();
            Future<Endpoint> allServing = threads.submit(ensemble::leader);
            while (!allServing.isDone()) {
                LoadStats stats = client.run(List.of(new Repeated(List.of(Znodes.set("/")))), 1, SLICE_NANOS);
                longestMillis = Math.max(longestMillis, stats.maxNanos() / 1e6);
                stats.errors().forEach((error, count) -> errors.merge(error, count, Long::sum));
            }
            client.closeSessions();
        }
        if (!ensemble.leader().equals(leader)) {
            throw new LoadFailure(name() + ": the leader changed during the restart of a follower");
        }
        return new Outcome(Map.of(Quantity.MAX, longestMillis), errors);
    }
}
