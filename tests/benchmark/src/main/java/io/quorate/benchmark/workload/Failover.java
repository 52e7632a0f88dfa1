package io.quorate.benchmark.workload;

import io.quorate.benchmark.ensemble.Ensemble;
import io.quorate.benchmark.ensemble.EnsembleSpec;
import io.quorate.benchmark.load.Endpoint;
import io.quorate.benchmark.load.FirstReply;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/// The time from killing the leader until another server acknowledges a write. The killed server is then restarted. A
/// round reports the median of several failovers.
record Failover(EnsembleSpec spec, Map<Quantity, Goal> goals) implements Workload {
    private static final int TIMES = 5;

    @Override
    public String name() {
        return (spec.isFarApart() ? spec.prefix() : "") + "failover";
    }

    @Override
    public String description() {
        return "failover: kill -9 of the leader of " + spec + ", until the first write is acknowledged, median of "
                + TIMES;
    }

    @Override
    public void warmUp(Deployment deployment, Duration duration) throws IOException {
        once(deployment.servers(spec));
    }

    @Override
    public Outcome measure(Deployment deployment, Duration duration) throws IOException {
        Ensemble ensemble = deployment.servers(spec);
        long[] nanos = new long[TIMES];
        for (int i = 0; i < TIMES; i++) {
            nanos[i] = once(ensemble);
        }
        Arrays.sort(nanos);
        return new Outcome(Map.of(Quantity.TIME, nanos[TIMES / 2] / 1e6), Map.of());
    }

    private static long once(Ensemble ensemble) throws IOException {
        // Waits until all servers are serving again.
        Endpoint leader = ensemble.leader();
        long begin = System.nanoTime();
        List<Endpoint> others = ensemble.kill(leader);
        FirstReply.toWrite(others);
        long elapsed = System.nanoTime() - begin;
        ensemble.launch();
        return elapsed;
    }
}
