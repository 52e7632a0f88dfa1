package io.quorate.benchmark.workload;

import io.quorate.benchmark.ensemble.Distance;
import io.quorate.benchmark.ensemble.Ensemble;
import io.quorate.benchmark.ensemble.EnsembleFailure;
import io.quorate.benchmark.ensemble.Stage;
import io.quorate.benchmark.load.Endpoint;
import io.quorate.benchmark.load.FirstAnswer;
import io.quorate.benchmark.load.Generator;
import io.quorate.benchmark.load.LargeTree;
import io.quorate.benchmark.load.LoadFailure;
import io.quorate.benchmark.load.Tally;
import io.quorate.benchmark.load.Work;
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
    private static final long PIECE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /// Too fast to be a limit. The proxies are there only to count bytes.
    private static final Distance COUNTED = new Distance(0, 10_000);

    private Stage stage() {
        Stage large = Stage.ENSEMBLE.with(znodes);
        return new Stage(large.servers(), 0, large.heapMegabytes(), znodes, COUNTED, true);
    }

    @Override
    public String name() {
        return "rolling-restart";
    }

    @Override
    public String about() {
        return String.format("restart of each of three servers with %,d znodes, at %,d writes/s", znodes, PER_SECOND);
    }

    @Override
    public int mostRounds() {
        return 1;
    }

    @Override
    public void warmUp(Site site, Duration duration) throws IOException, LoadFailure, EnsembleFailure {
        site.servers(stage());
    }

    @Override
    public Outcome measure(Site site, Duration duration)
            throws IOException, LoadFailure, EnsembleFailure, WorkloadFailure {
        Ensemble ensemble = site.servers(stage());
        double returning = 0;
        double missed = 0;
        var errors = new HashMap<String, Long>();
        List<Endpoint> victims = ensemble.followersFirst();
        long begin = System.nanoTime();
        for (Endpoint victim : victims) {
            List<Endpoint> others =
                    victims.stream().filter(one -> !one.equals(victim)).toList();
            long victimHad = ensemble.bytesTo(victim);
            List<Long> othersHad = others.stream().map(ensemble::bytesTo).toList();
            ensemble.kill(victim);
            FirstAnswer.toWrite(others);
            ensemble.launch();
            write(ensemble, others, errors);
            returning += ensemble.bytesTo(victim) - victimHad;
            // Takes the maximum, because the leader receives less than a follower.
            missed += IntStream.range(0, others.size())
                    .mapToLong(i -> ensemble.bytesTo(others.get(i)) - othersHad.get(i))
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
    private void write(Ensemble ensemble, List<Endpoint> servers, Map<String, Long> errors)
            throws IOException, LoadFailure {
        try (var threads = Executors.newSingleThreadExecutor();
                Generator clients = Generator.connect(servers, CLIENTS, 1)) {
            Future<Endpoint> together = threads.submit(ensemble::leader);
            List<Work> works = IntStream.range(0, CLIENTS)
                    .mapToObj(client -> LargeTree.set(znodes, client))
                    .toList();
            while (!together.isDone()) {
                Tally tally = clients.run(works, IN_FLIGHT, PER_SECOND, PIECE_NANOS);
                tally.errors().forEach((error, count) -> errors.merge(error, count, Long::sum));
            }
            if (together.state() == Future.State.FAILED) {
                throw new LoadFailure("a restarted server did not rejoin: "
                        + together.exceptionNow().getMessage());
            }
            clients.leave();
        }
    }
}
