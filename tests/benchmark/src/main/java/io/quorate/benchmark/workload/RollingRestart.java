package io.quorate.benchmark.workload;

import io.quorate.benchmark.ensemble.Ensemble;
import io.quorate.benchmark.ensemble.EnsembleSpec;
import io.quorate.benchmark.load.Endpoint;
import io.quorate.benchmark.load.FirstReply;
import io.quorate.benchmark.load.Generator;
import io.quorate.benchmark.load.LargeTree;
import io.quorate.benchmark.load.LoadFailure;
import io.quorate.benchmark.load.LoadStats;
import io.quorate.benchmark.load.RequestSource;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/// Kills and restarts each of three servers with a large tree, while clients write through the others. Compares the
/// bytes sent to the restarted server with the bytes that it missed.
record RollingRestart(int znodes) implements Workload {
    private static final int CLIENTS = 20;
    private static final int IN_FLIGHT = 100;
    private static final int PER_SECOND = 5_000;
    private static final long SLICE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /// The proxies count the bytes.
    private EnsembleSpec spec() {
        return EnsembleSpec.ENSEMBLE.sizedFor(znodes).withProxies();
    }

    @Override
    public String name() {
        return "rolling-restart";
    }

    @Override
    public String description() {
        return String.format("restart of each of three servers with %,d znodes, at %,d writes/s", znodes, PER_SECOND);
    }

    @Override
    public int maxRounds() {
        return 1;
    }

    @Override
    public void warmUp(Deployment deployment, Duration duration) throws IOException {
        deployment.servers(spec());
    }

    @Override
    public Outcome measure(Deployment deployment, Duration duration) throws IOException {
        Ensemble ensemble = deployment.servers(spec());
        double returning = 0;
        double missed = 0;
        var errors = new HashMap<String, Long>();
        List<Endpoint> victims = ensemble.followersFirst();
        long begin = System.nanoTime();
        for (Endpoint victim : victims) {
            List<Endpoint> others =
                    victims.stream().filter(one -> !one.equals(victim)).toList();
            long victimBefore = ensemble.bytesTo(victim);
            List<Long> othersBefore = others.stream().map(ensemble::bytesTo).toList();
            ensemble.kill(victim);
            FirstReply.toWrite(others);
            ensemble.launch();
            write(ensemble, others, errors);
            returning += ensemble.bytesTo(victim) - victimBefore;
            // Takes the maximum, because the leader receives less than a follower.
            missed += IntStream.range(0, others.size())
                    .mapToLong(i -> ensemble.bytesTo(others.get(i)) - othersBefore.get(i))
                    .max()
                    .orElse(0);
        }
        return new Outcome(
                Map.of(
                        Quantity.TIME, (System.nanoTime() - begin) / 1e6 / victims.size(),
                        Quantity.RETURNING, returning / 1e6 / victims.size(),
                        Quantity.MISSED, missed / 1e6 / victims.size()),
                errors);
    }

    /// Writes until all servers are serving again.
    private void write(Ensemble ensemble, List<Endpoint> servers, Map<String, Long> errors) throws IOException {
        try (var threads = Executors.newSingleThreadExecutor();
                Generator clients = Generator.connect(servers, CLIENTS, 1)) {
            Future<Endpoint> allServing = threads.submit(ensemble::leader);
            List<RequestSource> works = IntStream.range(0, CLIENTS)
                    .mapToObj(client -> LargeTree.set(znodes, client))
                    .toList();
            while (!allServing.isDone()) {
                LoadStats stats = clients.run(works, IN_FLIGHT, PER_SECOND, SLICE_NANOS);
                stats.errors().forEach((error, count) -> errors.merge(error, count, Long::sum));
            }
            if (allServing.state() == Future.State.FAILED) {
                throw new LoadFailure("a restarted server did not rejoin: "
                        + allServing.exceptionNow().getMessage());
            }
            clients.closeSessions();
        }
    }
}
