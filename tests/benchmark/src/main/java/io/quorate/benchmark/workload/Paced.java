package io.quorate.benchmark.workload;

import io.quorate.benchmark.ensemble.Candidate;
import io.quorate.benchmark.ensemble.EnsembleFailure;
import io.quorate.benchmark.load.LoadFailure;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;

/// Traffic at a fixed rate: half of the slowest server's throughput after warm-up. Latency counts from the time a
/// request was due, so a stall also counts for the requests that it delays (no coordinated omission).
final class Paced implements Workload {
    /// Per client. High enough that a stalled server does not slow down the clients.
    private static final int MOST_IN_FLIGHT = 1000;

    private final Steady steady;
    private double slowest = Double.MAX_VALUE;

    Paced(Traffic traffic, Shape shape) {
        steady = new Steady(traffic, shape, Map.of());
    }

    @Override
    public String name() {
        return steady.name() + "-paced";
    }

    @Override
    public String about() {
        return steady.about() + ", at half of the lowest throughput";
    }

    @Override
    public Map<Quantity, Goal> goals() {
        return Map.of(Quantity.P999, Goal.ofApache(1 / 5.0));
    }

    @Override
    public boolean suits(Candidate candidate) {
        return steady.suits(candidate);
    }

    @Override
    public void warmUp(Site site, Duration duration) throws IOException, LoadFailure, EnsembleFailure, WorkloadFailure {
        steady.warmUp(site, duration);
        slowest = Math.min(slowest, steady.measure(site, duration).figure(Quantity.OPERATIONS));
    }

    @Override
    public Outcome measure(Site site, Duration duration)
            throws IOException, LoadFailure, EnsembleFailure, WorkloadFailure {
        Shape shape = steady.shape();
        var patient = new Shape(shape.stage(), shape.clients(), MOST_IN_FLIGHT, shape.where());
        return new Steady(steady.traffic(), patient, Map.of()).measure(site, duration, slowest / 2);
    }
}
