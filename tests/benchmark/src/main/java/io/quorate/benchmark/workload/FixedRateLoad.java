package io.quorate.benchmark.workload;

import io.quorate.benchmark.ensemble.ServerUnderTest;
import java.io.IOException;
import java.time.Duration;

/// Traffic at a fixed rate: half of the slowest server's throughput after warm-up. Latency counts from the time a
/// request was due, so a stall also counts for the requests that it delays (no coordinated omission).
public final class FixedRateLoad implements Workload {
    /// Per client. High enough that a stalled server does not slow down the clients.
    private static final int MAX_IN_FLIGHT = 1000;

    private final SteadyLoad steady;
    private double slowest = Double.MAX_VALUE;

    public FixedRateLoad(SteadyLoad steady) {
        this.steady = steady;
    }

    @Override
    public String description() {
        return steady.description() + ", at half of the lowest throughput";
    }

    @Override
    public boolean supports(ServerUnderTest candidate) {
        return steady.supports(candidate) && !(candidate instanceof ServerUnderTest.Etcd);
    }

    @Override
    public void warmUp(Deployment deployment, Duration duration) throws IOException {
        steady.warmUp(deployment, duration);
        slowest = Math.min(slowest, steady.measure(deployment, duration).figure(Quantity.OPERATIONS));
    }

    @Override
    public void warmUpForRound(Deployment deployment) throws IOException {
        steady.warmUpForRound(deployment);
    }

    @Override
    public Outcome measure(Deployment deployment, Duration duration) throws IOException {
        ClientLayout unlimited = steady.layout().with(steady.layout().clients(), MAX_IN_FLIGHT);
        return new SteadyLoad(steady.traffic(), unlimited).measure(deployment, duration, slowest / 2);
    }
}
