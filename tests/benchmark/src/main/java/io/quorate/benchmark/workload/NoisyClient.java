package io.quorate.benchmark.workload;

import io.quorate.benchmark.ensemble.EnsembleSpec;
import io.quorate.benchmark.ensemble.ServerUnderTest;
import io.quorate.benchmark.load.Endpoint;
import io.quorate.benchmark.load.Generator;
import io.quorate.benchmark.load.LoadStats;
import io.quorate.benchmark.load.QuietClient;
import io.quorate.benchmark.load.Repeated;
import io.quorate.benchmark.load.Script;
import io.quorate.benchmark.load.SessionChurn;
import io.quorate.benchmark.load.Znodes;
import io.quorate.benchmark.recipes.Library;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/// An application that loads the servers without a pause, and the latency of a {@link QuietClient}
/// beside it. The quiet client has its own process, so the generator's collections do not pause it.
public record NoisyClient(Noise noise, EnsembleSpec spec) implements Workload {
    /// What the application's connections do.
    public enum Noise {
        NONE("do nothing"),
        LISTS("list 10,000 children"),
        LARGE_WRITES("write 500 KB values"),
        PIPELINE("have 1,000 small writes in flight each"),
        SESSIONS("open and close sessions");

        public final String activity;

        Noise(String activity) {
            this.activity = activity;
        }
    }

    private static final int CONNECTIONS = 50;
    private static final String PARENT = "/noisy";

    /// A shorter measurement does not time the condition, and so need not wait for its end.
    private static final Duration MIN_FOR_CONDITION = Duration.ofSeconds(10);

    @Override
    public String description() {
        return "a quiet client beside " + CONNECTIONS + " connections that " + noise.activity + ", " + spec;
    }

    @Override
    public boolean supports(ServerUnderTest candidate) {
        return Workload.super.supports(candidate) && !candidate.settings().contains("secureClientPort");
    }

    /// Each round of large values leaves gigabytes of logs.
    @Override
    public int maxRounds() {
        return noise == Noise.LARGE_WRITES ? 3 : Integer.MAX_VALUE;
    }

    @Override
    public void warmUp(Deployment deployment, Duration duration) throws IOException {
        deployment.startClients(spec, Library.QUORATE, List.of("quiet"), 1);
        var creates = new Script(Stream.concat(Stream.of(QuietClient.PATH, PARENT), children().stream())
                .map(Znodes::create)
                .iterator());
        Generator.complete("setting up", deployment.servers(spec).leader(), 1, 200, _ -> creates);
        // Twice, because the JVM compiles again after sessions have come and gone.
        run(deployment, duration.dividedBy(2), /* timesCondition= */ false);
        run(deployment, duration.dividedBy(2), /* timesCondition= */ false);
    }

    /// With names as long as those in a queue.
    private List<String> children() {
        return Stream.iterate(0, i -> i + 1)
                .limit(noise == Noise.LISTS ? 10_000 : CONNECTIONS)
                .map(i -> PARENT + "/item-" + (1_000_000_000 + i))
                .toList();
    }

    @Override
    public Outcome measure(Deployment deployment, Duration duration) throws IOException {
        boolean hasConditions = deployment.candidate() instanceof ServerUnderTest.Quorate;
        return run(deployment, duration, hasConditions && duration.compareTo(MIN_FOR_CONDITION) >= 0);
    }

    private Outcome run(Deployment deployment, Duration duration, boolean timesCondition) throws IOException {
        List<Endpoint> servers = deployment.servers(spec).followersFirst();
        var condition = new LoadCondition(servers);
        if (timesCondition) {
            condition.awaitEnd();
        }
        // A follower may not have applied the creates yet.
        try (Generator one = Generator.connect(servers, servers.size(), 1)) {
            one.sync();
            one.closeSessions();
        }
        deployment.clients().getFirst().begin(duration);
        pause(QuietClient.LEAD);
        CompletableFuture<Double> named = timesCondition ? condition.secondsUntilNamed(duration) : null;
        LoadStats load = load(servers, deployment.generatorThreads(), duration);
        QuietClient.Result quiet = deployment.clients().getFirst().result(QuietClient.Result.class);

        var figures = new EnumMap<Quantity, Double>(Quantity.class);
        figures.put(Quantity.OPERATIONS, load.operations() * 1e9 / Math.max(1, load.elapsedNanos()));
        figures.put(Quantity.READ_P50, quiet.reads().p50Millis());
        figures.put(Quantity.READ_P99, quiet.reads().p99Millis());
        figures.put(Quantity.WRITE_P50, quiet.writes().p50Millis());
        figures.put(Quantity.WRITE_P99, quiet.writes().p99Millis());
        figures.put(Quantity.DISCONNECTS, (double) quiet.disconnects());
        figures.put(Quantity.LOST_SESSIONS, (double) quiet.lostSessions());
        if (named != null) {
            figures.put(Quantity.NAMED, named.join());
        }
        return new Outcome(figures, load.errors());
    }

    private LoadStats load(List<Endpoint> servers, int threads, Duration duration) throws IOException {
        if (noise == Noise.NONE) {
            return new LoadStats();
        }
        if (noise == Noise.SESSIONS) {
            return SessionChurn.run(servers, CONNECTIONS, duration.toNanos());
        }
        List<String> children = children();
        Repeated.Exchange list = Znodes.list(PARENT, children);
        int bytes = noise == Noise.LARGE_WRITES ? 500_000 : Znodes.CONTENT_BYTES;
        List<Repeated> works = children.stream()
                .limit(CONNECTIONS)
                .map(path -> new Repeated(List.of(noise == Noise.LISTS ? list : Znodes.set(path, bytes))))
                .toList();
        try (Generator connections = Generator.connect(servers, CONNECTIONS, threads)) {
            LoadStats stats = connections.run(works, noise == Noise.PIPELINE ? 1_000 : 1, 0, duration.toNanos());
            connections.closeSessions();
            return stats;
        }
    }

    private static void pause(Duration duration) {
        long end = System.nanoTime() + duration.toNanos();
        while (end - System.nanoTime() > 0) {
            LockSupport.parkNanos(end - System.nanoTime());
        }
    }

    @Override
    public void finish(Deployment deployment) {
        deployment.discard();
    }
}
