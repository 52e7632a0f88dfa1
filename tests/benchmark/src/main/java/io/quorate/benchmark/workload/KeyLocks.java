package io.quorate.benchmark.workload;

import io.quorate.benchmark.ensemble.Ensemble;
import io.quorate.benchmark.ensemble.EnsembleSpec;
import io.quorate.benchmark.ensemble.ServerUnderTest;
import io.quorate.benchmark.recipes.Library;
import io.quorate.benchmark.recipes.Measurement;
import io.quorate.benchmark.recipes.ScenarioProcess;
import io.quorate.harness.FourLetterWord;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/// One lock per key at full speed, and the size of the tree meanwhile.
public record KeyLocks(Library onQuorate) implements Workload {
    private static final Duration WARM_UP = Duration.ofSeconds(30);
    private static final Duration MIN_DURATION = Duration.ofSeconds(20);
    private static final Duration SAMPLE_INTERVAL = Duration.ofMillis(500);

    @Override
    public String description() {
        return "one lock per key, 30 threads, 3 servers; "
                + (onQuorate == Library.CURATOR
                        ? "Curator on Quorate"
                        : "our recipes on Quorate, Curator on ZooKeeper");
    }

    @Override
    public boolean supports(ServerUnderTest candidate) {
        return Workload.super.supports(candidate)
                && !candidate.hasTlsClients()
                && (onQuorate == Library.QUORATE || candidate instanceof ServerUnderTest.Quorate);
    }

    @Override
    public int maxRounds() {
        return 1;
    }

    /// The servers run only during their measurement, or they would delete containers in the turn of the others.
    @Override
    public void warmUp(Deployment deployment, Duration duration) {
        deployment.discard();
    }

    @Override
    public Outcome measure(Deployment deployment, Duration duration) throws IOException {
        Library library = deployment.candidate() instanceof ServerUnderTest.Apache ? Library.CURATOR : onQuorate;
        deployment.startClients(EnsembleSpec.ENSEMBLE, library, List.of("keys", "3", "30"), 1);
        Ensemble servers = deployment.servers(EnsembleSpec.ENSEMBLE);
        int port = servers.leader().address().getPort();
        Measurement _ = ScenarioProcess.measure(deployment.clients(), WARM_UP);

        var figures = new EnumMap<Quantity, Double>(Quantity.class);
        long nanos = Math.max(duration.toNanos(), MIN_DURATION.toNanos());
        long cpuBefore = servers.cpuNanos();
        long start = System.nanoTime();
        deployment.clients().getFirst().begin(Duration.ofNanos(nanos));
        for (long passed = 0; passed < nanos; passed = System.nanoTime() - start) {
            double znodes = Long.parseLong(FourLetterWord.field(FourLetterWord.ask(port, "srvr"), "Node count")
                    .orElseThrow(() -> new IOException("the leader no longer serves")));
            figures.merge(Quantity.EARLY_ZNODES, passed < nanos / 10 ? znodes : 0, Math::max);
            figures.merge(Quantity.PEAK_ZNODES, znodes, Math::max);
            figures.put(Quantity.END_ZNODES, znodes);
            LockSupport.parkNanos(SAMPLE_INTERVAL.toNanos());
        }
        Measurement measured = deployment.clients().getFirst().result(Measurement.class);
        figures.putAll(new Recipe(Recipe.Kind.THREADS, onQuorate)
                .outcome(measured, servers.cpuNanos() - cpuBefore, Optional.empty())
                .figures());
        deployment.discard();
        return new Outcome(figures, measured.errors());
    }
}
