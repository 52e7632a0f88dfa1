package io.quorate.benchmark.workload;

import io.quorate.benchmark.ensemble.ServerUnderTest;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;

/// Traffic at a fixed rate: half of the slowest server's throughput after warm-up. Latency counts from the time a
/// request was due, so a stall also counts for the requests that it delays (no coordinated omission).
final class FixedRateLoad implements Workload {
    /// Per client. High enough that a stalled server does not slow down the clients.
    private static final int MAX_IN_FLIGHT = 1000;

    private final SteadyLoad steady;
    private double slowest = Double.MAX_VALUE;

    FixedRateLoad(Traffic traffic, ClientLayout layout) {
        steady = new SteadyLoad(traffic, layout, Map.of());
    }

    @Override
    public String name() {
        return steady.name() + "-paced";
    }

    @Override
    public String description() {
        return steady.description() + ", at half of the lowest throughput";
    }

    @Override
    public Map<Quantity, Goal> goals() {
        return Map.of(Quantity.P999, Goal.ofApache(1 / 5.0));
    }

    @Override
    public boolean supports(ServerUnderTest candidate) {
        return steady.supports(candidate);
    }

    @Override
    public void warmUp(Deployment deployment, Duration duration) throws IOException {
        steady.warmUp(deployment, duration);
        slowest = Math.min(slowest, steady.measure(deployment, duration).figure(Quantity.OPERATIONS));
    }

    @Override
    public Outcome measure(Deployment deployment, Duration duration) throws IOException {
        ClientLayout layout = steady.layout();
        var unlimited = new ClientLayout(layout.spec(), layout.clients(), MAX_IN_FLIGHT, layout.placement());
        return new SteadyLoad(steady.traffic(), unlimited, Map.of()).measure(deployment, duration, slowest / 2);
    }
}
