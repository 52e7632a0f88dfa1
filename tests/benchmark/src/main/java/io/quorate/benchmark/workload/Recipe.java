package io.quorate.benchmark.workload;

import io.quorate.benchmark.ensemble.ClientTraffic;
import io.quorate.benchmark.ensemble.Ensemble;
import io.quorate.benchmark.ensemble.EnsembleSpec;
import io.quorate.benchmark.ensemble.ServerUnderTest;
import io.quorate.benchmark.load.LoadFailure;
import io.quorate.benchmark.recipes.Library;
import io.quorate.benchmark.recipes.Measurement;
import io.quorate.benchmark.recipes.ScenarioProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// A lock or a registry, used through real client libraries on three servers. The servers and the clients are new for
/// each workload, and stay for all of its rounds. The clients have no keys for TLS.
///
/// @param onQuorate the library of Quorate's clients; those of ZooKeeper use Curator
public record Recipe(Kind kind, Library onQuorate) implements Workload {
    public enum Kind {
        LOCK_OF_100,
        LOCK_OF_1000,
        THREADS,
        /// Helps Curator as an application can: a local lock admits one thread per process.
        THREADS_GATED,
        REGISTRY
    }

    private static final int PROCESSES = 4;
    private static final int THREADS_EACH = 50;
    private static final int INSTANCES = 1000;
    private static final int CONSUMERS = 50;

    /// All four JVMs have just started.
    private static final int WARM_UP_FACTOR = 4;

    /// The JVM optimizes a method after up to 15,000 calls, and a lock may be handed over only 150 times per second.
    private static final int LOCK_WARM_UP_FACTOR = 22;

    /// In a pause, the servers get their first pings and delete the lock's container, so the JVMs compile again.
    private static final Duration ROUND_WARM_UP = Duration.ofSeconds(4);

    private static final Duration WARM_UP_SLICE = Duration.ofSeconds(2);

    @Override
    public String description() {
        String work = switch (kind) {
            case LOCK_OF_100, LOCK_OF_1000 -> String.format("handovers of one lock among %,d contenders", contenders());
            case THREADS, THREADS_GATED ->
                String.format(
                        "handovers of one lock among %d threads in %d processes%s",
                        PROCESSES * THREADS_EACH,
                        PROCESSES,
                        kind == Kind.THREADS ? "" : ", Curator behind a local lock");
            case REGISTRY -> String.format("a tenth of %,d instances restart, %d consumers", INSTANCES, CONSUMERS);
        };
        return work + ", 3 servers; "
                + (onQuorate == Library.CURATOR ? "Curator on both" : "our recipes on Quorate, Curator on ZooKeeper");
    }

    private int contenders() {
        return kind == Kind.LOCK_OF_1000 ? 1000 : 100;
    }

    @Override
    public boolean supports(ServerUnderTest candidate) {
        return Workload.super.supports(candidate) && !candidate.hasTlsClients();
    }

    @Override
    public void warmUp(Deployment deployment, Duration duration) throws IOException {
        Library library = deployment.candidate() instanceof ServerUnderTest.Apache ? Library.CURATOR : onQuorate;
        int processes = kind == Kind.THREADS || kind == Kind.THREADS_GATED ? PROCESSES : 1;
        deployment.startClients(EnsembleSpec.ENSEMBLE, library, scenario(library, deployment.newFile()), processes);
        runFor(deployment, duration.multipliedBy(kind == Kind.REGISTRY ? WARM_UP_FACTOR : LOCK_WARM_UP_FACTOR));
    }

    @Override
    public void warmUpForRound(Deployment deployment) throws IOException {
        runFor(deployment, ROUND_WARM_UP);
    }

    private static void runFor(Deployment deployment, Duration duration) throws IOException {
        long end = System.nanoTime() + duration.toNanos();
        while (System.nanoTime() - end < 0) {
            Map<String, Long> errors =
                    ScenarioProcess.measure(deployment.clients(), WARM_UP_SLICE).errors();
            if (!errors.isEmpty()) {
                throw new LoadFailure("errors during the warm-up: " + errors);
            }
        }
    }

    private List<String> scenario(Library library, Path counters) {
        int admitted = kind == Kind.THREADS_GATED && library == Library.CURATOR ? 1 : THREADS_EACH;
        Stream<Object> words = switch (kind) {
            case LOCK_OF_100, LOCK_OF_1000 -> Stream.of("lock", contenders(), contenders(), contenders(), 1, counters);
            case THREADS, THREADS_GATED -> Stream.of("lock", 1, THREADS_EACH, admitted, PROCESSES, counters);
            case REGISTRY -> Stream.of("registry", INSTANCES, CONSUMERS);
        };
        return words.map(String::valueOf).toList();
    }

    @Override
    public Outcome measure(Deployment deployment, Duration duration) throws IOException {
        Ensemble servers = deployment.servers(EnsembleSpec.ENSEMBLE);
        Optional<ClientTraffic> before = ClientTraffic.now(servers.addresses());
        long cpuBefore = servers.cpuNanos();
        Measurement measured = ScenarioProcess.measure(deployment.clients(), duration);
        long serverCpuNanos = servers.cpuNanos() - cpuBefore;
        Optional<ClientTraffic.Bytes> bytes =
                ClientTraffic.now(servers.addresses()).flatMap(after -> before.map(after::since));
        return outcome(measured, serverCpuNanos, bytes);
    }

    Outcome outcome(Measurement measured, long serverCpuNanos, Optional<ClientTraffic.Bytes> bytes) {
        var figures = new EnumMap<Quantity, Double>(Quantity.class);
        switch (kind) {
            case LOCK_OF_100, LOCK_OF_1000, THREADS, THREADS_GATED -> {
                double handovers = (double) measured.operations();
                figures.put(Quantity.OPERATIONS, 1e9 / measured.nanosPerOperation());
                figures.put(Quantity.SERVER_CPU, serverCpuNanos / 1e3 / handovers);
                figures.put(Quantity.CLIENT_CPU, measured.cpuNanos() / 1e3 / handovers);
                bytes.ifPresent(counted -> figures.put(Quantity.SENT_EACH, counted.toClients() / handovers));
            }
            case REGISTRY -> {
                figures.put(Quantity.TIME, measured.nanosPerOperation() / 1e6);
                figures.put(Quantity.CPU, serverCpuNanos / 1e6);
                figures.put(Quantity.CLIENTS_CPU, measured.cpuNanos() / 1e6);
                bytes.ifPresent(counted -> figures.put(Quantity.SENT, counted.toClients() / 1e6));
                bytes.ifPresent(counted -> figures.put(Quantity.RECEIVED, counted.fromClients() / 1e6));
            }
        }
        return new Outcome(figures, measured.errors());
    }

    @Override
    public void finish(Deployment deployment) {
        deployment.discard();
    }
}
