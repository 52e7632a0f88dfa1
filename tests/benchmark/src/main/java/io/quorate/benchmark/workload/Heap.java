package io.quorate.benchmark.workload;

import io.quorate.benchmark.ensemble.Candidate;
import io.quorate.benchmark.ensemble.Ensemble;
import io.quorate.benchmark.ensemble.EnsembleFailure;
import io.quorate.benchmark.ensemble.Stage;
import io.quorate.benchmark.load.Endpoint;
import io.quorate.benchmark.load.Generator;
import io.quorate.benchmark.load.LargeTree;
import io.quorate.benchmark.load.Load;
import io.quorate.benchmark.load.LoadFailure;
import io.quorate.benchmark.load.Work;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The growth of a standalone server's live heap per znode, watch or session.
record Heap(Thing thing) implements Workload {
    /// Two clients watch each znode, because the size of a watch depends on the number of watchers of its znode.
    private static final int WATCHED_ZNODES = 250_000;

    /// Stays within the file descriptor limits of the generator and the server.
    private static final int SESSIONS = 10_000;

    private static final int WATCHERS = 2;

    enum Thing {
        ZNODE("znode", 1_000_000, 200),
        WATCH("watch", WATCHERS * WATCHED_ZNODES, 48),
        SESSION("session", SESSIONS, 600);

        private final String word;
        private final int count;
        private final int mostBytes;

        Thing(String word, int count, int mostBytes) {
            this.word = word;
            this.count = count;
            this.mostBytes = mostBytes;
        }
    }

    @Override
    public String name() {
        return "heap-" + thing.word;
    }

    @Override
    public String about() {
        String sharing = thing == Thing.WATCH ? ", two to a znode" : "";
        return String.format("live heap per %s, of %,d%s", thing.word, thing.count, sharing);
    }

    @Override
    public Map<Quantity, Goal> goals() {
        return Map.of(Quantity.HEAP, Goal.figure(thing.mostBytes));
    }

    @Override
    public boolean suits(Candidate candidate) {
        return thing == Thing.SESSION || !(candidate instanceof Candidate.Floor);
    }

    @Override
    public int mostRounds() {
        return 1;
    }

    @Override
    public void warmUp(Site site, Duration duration) {
        // Sizes do not depend on speed.
    }

    @Override
    public Outcome measure(Site site, Duration duration) throws IOException, LoadFailure, EnsembleFailure {
        Ensemble server = site.prepare(Stage.ALONE.with(thing.count));
        server.launch();
        Endpoint address = server.leader();
        long grown = switch (thing) {
            case ZNODE -> {
                long before = server.liveBytes();
                Site.fill(address, thing.count);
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
        return new Outcome(Map.of(Quantity.HEAP, (double) grown / thing.count), Map.of());
    }

    private static long watches(Ensemble server, Endpoint address) throws IOException, LoadFailure, EnsembleFailure {
        Site.fill(address, WATCHED_ZNODES);
        try (Generator watchers = Generator.connect(List.of(address), WATCHERS, 1)) {
            long before = server.liveBytes();
            List<Work> works = Stream.generate(() -> LargeTree.watch(WATCHED_ZNODES))
                    .limit(WATCHERS)
                    .toList();
            watchers.run(works, 20, Load.UNTIL_EXHAUSTED);
            return server.liveBytes() - before;
        }
    }
}
