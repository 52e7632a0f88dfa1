package io.quorate.benchmark.workload;

import io.quorate.benchmark.ensemble.Ensemble;
import io.quorate.benchmark.ensemble.EnsembleSpec;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;

/// The CPU usage of three idle servers.
record Idle() implements Workload {
    /// CPU time is counted in steps of 10 ms, so an idle server needs a longer measurement.
    private static final int TIMES_LONGER = 5;

    @Override
    public String name() {
        return "idle";
    }

    @Override
    public String description() {
        return "idle ensemble of three servers, after the workloads before";
    }

    @Override
    public Map<Quantity, Goal> goals() {
        return Map.of(Quantity.CORE, Goal.absolute(0.5));
    }

    @Override
    public void warmUp(Deployment deployment, Duration duration) throws IOException {
        deployment.servers(EnsembleSpec.ENSEMBLE);
        LockSupport.parkNanos(duration.toNanos());
    }

    @Override
    public Outcome measure(Deployment deployment, Duration duration) throws IOException {
        Ensemble ensemble = deployment.servers(EnsembleSpec.ENSEMBLE);
        long before = ensemble.cpuNanos();
        long begin = System.nanoTime();
        LockSupport.parkNanos(TIMES_LONGER * duration.toNanos());
        double share = (double) (ensemble.cpuNanos() - before) / (System.nanoTime() - begin);
        int servers = EnsembleSpec.ENSEMBLE.servers();
        return new Outcome(Map.of(Quantity.CORE, 100 * share / servers), Map.of());
    }
}
