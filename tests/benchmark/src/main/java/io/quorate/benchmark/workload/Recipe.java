package io.quorate.benchmark.workload;

import io.quorate.benchmark.ensemble.ClientTraffic;
import io.quorate.benchmark.ensemble.Ensemble;
import io.quorate.benchmark.ensemble.EnsembleSpec;
import io.quorate.benchmark.ensemble.ServerUnderTest;
import io.quorate.benchmark.load.LoadFailure;
import io.quorate.benchmark.recipes.Library;
import io.quorate.benchmark.recipes.Measurement;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A lock or a registry, used through real client libraries on three servers. The servers and the clients are new for
/// each workload, and stay for all of its rounds.
record Recipe(Kind kind, Clients clients) implements Workload {
    private static final int CONTENDERS = 100;

    /// All four JVMs have just started.
    private static final int WARM_UP_FACTOR = 4;

    private static final Duration WARM_UP_SLICE = Duration.ofSeconds(2);

    enum Kind {
        LOCK("recipe-lock", 0, 0),
        REGISTRY("recipe-registry", 2000, 200),
        /// For the default run. Each consumer first reads all instances, which takes minutes in the larger registry.
        SMALL_REGISTRY("recipe-registry-small", 1000, 50);

        private final String workload;
        private final int instances;
        private final int consumers;

        Kind(String workload, int instances, int consumers) {
            this.workload = workload;
            this.instances = instances;
            this.consumers = consumers;
        }
    }

    /// The libraries with which Quorate and ZooKeeper are used.
    enum Clients {
        OWN("", "our recipes on Quorate, Curator on ZooKeeper", Library.QUORATE, Library.CURATOR),
        CURATOR("-curator", "Curator on both", Library.CURATOR, Library.CURATOR),
        QUORATE("-quorate", "our recipes on both", Library.QUORATE, Library.QUORATE),
        REQUERY(
                "-requery",
                "our recipes on Quorate, Curator without a cache on ZooKeeper",
                Library.QUORATE,
                Library.CURATOR_REQUERY);

        private final String suffix;
        private final String text;
        private final Library onQuorate;
        private final Library onApache;

        Clients(String suffix, String text, Library onQuorate, Library onApache) {
            this.suffix = suffix;
            this.text = text;
            this.onQuorate = onQuorate;
            this.onApache = onApache;
        }
    }

    static List<Workload> all() {
        return List.of(
                new Recipe(Kind.LOCK, Clients.OWN),
                new Recipe(Kind.LOCK, Clients.CURATOR),
                new Recipe(Kind.LOCK, Clients.QUORATE),
                new Recipe(Kind.REGISTRY, Clients.OWN),
                new Recipe(Kind.REGISTRY, Clients.CURATOR),
                new Recipe(Kind.REGISTRY, Clients.QUORATE),
                new Recipe(Kind.REGISTRY, Clients.REQUERY),
                new Recipe(Kind.SMALL_REGISTRY, Clients.OWN));
    }

    @Override
    public String name() {
        return kind.workload + clients.suffix;
    }

    @Override
    public String description() {
        String work = switch (kind) {
            case LOCK -> String.format("handovers of one lock among %d contenders", CONTENDERS);
            case REGISTRY, SMALL_REGISTRY ->
                String.format("a tenth of %,d instances restart, %d consumers", kind.instances, kind.consumers);
        };
        return work + ", 3 servers; " + clients.text;
    }

    @Override
    public Map<Quantity, Goal> goals() {
        if (clients != Clients.OWN) {
            return Map.of();
        }
        return switch (kind) {
            case LOCK -> Map.of(Quantity.OPERATIONS, Goal.ofApache(3));
            case REGISTRY -> Map.of(Quantity.TIME, Goal.ofApache(1 / 5.0), Quantity.SENT, Goal.ofApache(1 / 10.0));
            case SMALL_REGISTRY -> Map.of();
        };
    }

    /// The clients have no keys for TLS.
    @Override
    public boolean supports(ServerUnderTest candidate) {
        return Workload.super.supports(candidate) && !candidate.settings().contains("secureClientPort");
    }

    @Override
    public int maxRounds() {
        return clients == Clients.REQUERY ? 1 : Integer.MAX_VALUE;
    }

    @Override
    public void warmUp(Deployment deployment, Duration duration) throws IOException {
        Library library =
                deployment.candidate() instanceof ServerUnderTest.Apache ? clients.onApache : clients.onQuorate;
        deployment.startClients(EnsembleSpec.ENSEMBLE, library, scenario());
        if (library == Library.CURATOR_REQUERY) {
            // The consumers' first queries are the same work as a measurement.
            return;
        }
        long end = System.nanoTime() + WARM_UP_FACTOR * duration.toNanos();
        while (System.nanoTime() - end < 0) {
            Map<String, Long> errors =
                    deployment.clients().measure(WARM_UP_SLICE).errors();
            if (!errors.isEmpty()) {
                throw new LoadFailure(name() + ": errors during the warm-up: " + errors);
            }
        }
    }

    private List<String> scenario() {
        return switch (kind) {
            case LOCK -> List.of("lock", Integer.toString(CONTENDERS));
            case REGISTRY, SMALL_REGISTRY ->
                List.of("registry", Integer.toString(kind.instances), Integer.toString(kind.consumers));
        };
    }

    @Override
    public Outcome measure(Deployment deployment, Duration duration) throws IOException {
        Ensemble servers = deployment.servers(EnsembleSpec.ENSEMBLE);
        Optional<ClientTraffic> before = ClientTraffic.now(servers.addresses());
        long cpuBefore = servers.cpuNanos();
        Measurement measured = deployment.clients().measure(duration);
        long serverCpuNanos = servers.cpuNanos() - cpuBefore;
        Optional<ClientTraffic.Bytes> bytes =
                ClientTraffic.now(servers.addresses()).flatMap(after -> before.map(after::since));
        return outcome(measured, serverCpuNanos, bytes);
    }

    Outcome outcome(Measurement measured, long serverCpuNanos, Optional<ClientTraffic.Bytes> bytes) {
        var figures = new EnumMap<Quantity, Double>(Quantity.class);
        switch (kind) {
            case LOCK -> {
                double handovers = (double) measured.operations();
                figures.put(Quantity.OPERATIONS, 1e9 / measured.nanosPerOperation());
                figures.put(Quantity.SERVER_CPU, serverCpuNanos / 1e3 / handovers);
                figures.put(Quantity.CLIENT_CPU, measured.cpuNanos() / 1e3 / handovers);
                bytes.ifPresent(counted -> figures.put(Quantity.SENT_EACH, counted.toClients() / handovers));
            }
            case REGISTRY, SMALL_REGISTRY -> {
                figures.put(Quantity.TIME, measured.nanosPerOperation() / 1e6);
                figures.put(Quantity.CPU, serverCpuNanos / 1e6);
                figures.put(Quantity.CLIENTS_CPU, measured.cpuNanos() / 1e6);
                figures.put(Quantity.NEEDED, measured.neededBytes() / 1e6);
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
