package io.quorate.benchmark.workload;

import io.quorate.benchmark.ensemble.EnsembleSpec;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;

/// Writes at a fixed rate to a standalone server with a large tree, long enough for it to take snapshots.
public record Snapshots() implements Workload {
    private static final SteadyLoad WRITES = new SteadyLoad(
            Traffic.SET, new ClientLayout(EnsembleSpec.LARGE_TREE, 50, 200, ClientLayout.Placement.LEADER));

    /// By default a server takes a snapshot after 50,000 to 100,000 txns. A higher rate saturates ZooKeeper on a slow
    /// machine, and its latency is then that of the queue.
    private static final int PER_SECOND = 5_000;

    private static final Duration LONG_ENOUGH = Duration.ofSeconds(25);

    @Override
    public String description() {
        return String.format("%,d sets/s during snapshots of %,d znodes", PER_SECOND, EnsembleSpec.LARGE_TREE.znodes());
    }

    @Override
    public List<Quantity> mainQuantities() {
        return List.of(Quantity.P50, Quantity.P999);
    }

    @Override
    public void warmUp(Deployment deployment, Duration duration) throws IOException {
        WRITES.warmUp(deployment, duration.dividedBy(2));
    }

    @Override
    public Outcome measure(Deployment deployment, Duration duration) throws IOException {
        Outcome all = WRITES.measure(deployment, LONG_ENOUGH, PER_SECOND);
        var figures = new EnumMap<>(all.figures());
        figures.keySet().retainAll(List.of(Quantity.P50, Quantity.P999, Quantity.MAX));
        return new Outcome(figures, all.errors());
    }
}
