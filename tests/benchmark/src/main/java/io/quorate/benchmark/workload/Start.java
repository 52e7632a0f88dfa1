package io.quorate.benchmark.workload;

import io.quorate.benchmark.ensemble.Ensemble;
import io.quorate.benchmark.ensemble.EnsembleSpec;
import io.quorate.benchmark.ensemble.ServerUnderTest;
import io.quorate.benchmark.load.FirstReply;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;

/// Starts a standalone server without data through its start script, and measures the time until its first reply. Its
/// memory is measured after an idle period.
record Start() implements Workload {
    @Override
    public String name() {
        return "start";
    }

    @Override
    public String description() {
        return "start of a server without data, until it serves the first request; memory a few seconds later";
    }

    @Override
    public Map<Quantity, Goal> goals() {
        return Map.of(
                Quantity.TIME, Goal.absolute(300),
                Quantity.CPU, Goal.ofApache(1 / 3.0),
                Quantity.RESIDENT, Goal.absolute(60));
    }

    @Override
    public boolean supports(ServerUnderTest candidate) {
        return true;
    }

    /// The first start loads the files into the page cache.
    @Override
    public void warmUp(Deployment deployment, Duration duration) throws IOException {
        measure(deployment, Duration.ZERO);
    }

    @Override
    public Outcome measure(Deployment deployment, Duration duration) throws IOException {
        Ensemble server = deployment.prepare(EnsembleSpec.STANDALONE);
        long begin = System.nanoTime();
        server.launch();
        FirstReply.toRead(server.addresses());
        long elapsed = System.nanoTime() - begin;
        long cpu = server.cpuNanos();
        LockSupport.parkNanos(duration.toNanos());
        return new Outcome(
                Map.of(
                        Quantity.TIME, elapsed / 1e6,
                        Quantity.CPU, cpu / 1e6,
                        Quantity.RESIDENT, server.residentBytes() / 1e6),
                Map.of());
    }
}
