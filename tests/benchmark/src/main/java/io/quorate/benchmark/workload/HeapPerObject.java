package io.quorate.benchmark.workload;

import io.quorate.benchmark.ensemble.Ensemble;
import io.quorate.benchmark.ensemble.EnsembleSpec;
import io.quorate.benchmark.ensemble.ServerUnderTest;
import io.quorate.benchmark.load.Endpoint;
import io.quorate.benchmark.load.Generator;
import io.quorate.benchmark.load.LargeTree;
import io.quorate.benchmark.load.Load;
import io.quorate.benchmark.load.RequestSource;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The growth of a standalone server's live heap per znode, watch or session.
record HeapPerObject(Kind kind) implements Workload {
    /// Two clients watch each znode, because the size of a watch depends on the number of watchers of its znode.
    private static final int WATCHED_ZNODES = 250_000;

    /// Stays within the file descriptor limits of the generator and the server.
    private static final int SESSIONS = 10_000;

    private static final int WATCHERS = 2;

    enum Kind {
        ZNODE("znode", 1_000_000, 200),
        WATCH("watch", WATCHERS * WATCHED_ZNODES, 48),
        SESSION("session", SESSIONS, 600);

        private final String word;
        private final int count;
        private final int maxBytes;

        Kind(String word, int count, int maxBytes) {
            this.word = word;
            this.count = count;
            this.maxBytes = maxBytes;
        }
    }

    @Override
    public String name() {
        return "heap-" + kind.word;
    }

    @Override
    public String description() {
        String sharing = kind == Kind.WATCH ? ", two to a znode" : "";
        return String.format("live heap per %s, of %,d%s", kind.word, kind.count, sharing);
    }

    @Override
    public Map<Quantity, Goal> goals() {
        return Map.of(Quantity.HEAP, Goal.absolute(kind.maxBytes));
    }

    @Override
    public boolean supports(ServerUnderTest candidate) {
        return kind == Kind.SESSION || !(candidate instanceof ServerUnderTest.Floor);
    }

    @Override
    public int maxRounds() {
        return 1;
    }

    @Override
    public void warmUp(Deployment deployment, Duration duration) {
        // Sizes do not depend on speed.
    }

    @Override
    public Outcome measure(Deployment deployment, Duration duration) throws IOException {
        Ensemble server = deployment.prepare(EnsembleSpec.STANDALONE.sizedFor(kind.count));
        server.launch();
        Endpoint address = server.leader();
        long grown = switch (kind) {
            case ZNODE -> {
                long before = server.liveBytes();
                Deployment.fill(address, kind.count);
                yield server.liveBytes() - before;
            }
            case WATCH -> watches(server, address);
            case SESSION -> {
                long before = server.liveBytes();
                try (Generator _ = Generator.connect(List.of(address), SESSIONS, 1)) {
                    yield server.liveBytes() - before;
                }
            }
        };
        return new Outcome(Map.of(Quantity.HEAP, (double) grown / kind.count), Map.of());
    }

    private static long watches(Ensemble server, Endpoint address) throws IOException {
        Deployment.fill(address, WATCHED_ZNODES);
        try (Generator watchers = Generator.connect(List.of(address), WATCHERS, 1)) {
            long before = server.liveBytes();
            List<RequestSource> works = Stream.generate(() -> LargeTree.watch(WATCHED_ZNODES))
                    .limit(WATCHERS)
                    .toList();
            watchers.run(works, 20, Load.UNTIL_EXHAUSTED);
            return server.liveBytes() - before;
        }
    }
}
