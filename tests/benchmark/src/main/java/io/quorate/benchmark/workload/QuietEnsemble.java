package io.quorate.benchmark.workload;

import io.quorate.benchmark.ensemble.Ensemble;
import io.quorate.benchmark.ensemble.EnsembleSpec;
import io.quorate.benchmark.ensemble.ServerUnderTest;
import io.quorate.benchmark.load.QuietSessions;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;

/// The CPU time of an ensemble that has sessions, and little or nothing to do.
public record QuietEnsemble(int writesPerSecond) implements Workload {
    private static final int SESSIONS = 60;

    /// A second of warm-up has the writes of a minute or more.
    private static final int WARM_UP_WRITES_PER_SECOND = 500;

    /// Then the servers are quiet this many times as long. Quorate counts a link as busy for two minutes after a load.
    private static final int QUIET_WARM_UP = 10;

    @Override
    public String description() {
        return "%d sessions, %d writes per second, %s".formatted(SESSIONS, writesPerSecond, EnsembleSpec.ENSEMBLE);
    }

    @Override
    public boolean supports(ServerUnderTest candidate) {
        return Workload.super.supports(candidate) || candidate instanceof ServerUnderTest.Floor;
    }

    @Override
    public void warmUp(Deployment deployment, Duration duration) throws IOException {
        if (writesPerSecond > 0) {
            Outcome _ = new QuietEnsemble(WARM_UP_WRITES_PER_SECOND).measure(deployment, duration);
        }
        Outcome _ = measure(deployment, duration.multipliedBy(QUIET_WARM_UP));
    }

    @Override
    public Outcome measure(Deployment deployment, Duration duration) throws IOException {
        Ensemble ensemble = deployment.servers(EnsembleSpec.ENSEMBLE);
        try (var sessions = new QuietSessions()) {
            sessions.open(ensemble.addresses(), SESSIONS);
            // New sessions make the JVMs compile again.
            sessions.run(writesPerSecond, duration.dividedBy(5));
            long cpuNanos = ensemble.cpuNanos();
            long begin = System.nanoTime();
            sessions.run(writesPerSecond, duration);
            double millisPerSecond = (ensemble.cpuNanos() - cpuNanos) * 1e3 / (System.nanoTime() - begin);
            sessions.closeSessions();
            return new Outcome(Map.of(Quantity.QUIET_CPU, millisPerSecond), Map.of());
        }
    }
}
