package io.quorate.benchmark.workload;

import io.quorate.benchmark.ensemble.Ensemble;
import io.quorate.benchmark.ensemble.EnsembleSpec;
import io.quorate.benchmark.load.Endpoint;
import io.quorate.benchmark.load.Generator;
import io.quorate.benchmark.load.LargeTree;
import io.quorate.benchmark.load.Limited;
import io.quorate.benchmark.load.Load;
import io.quorate.benchmark.load.RequestSource;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/// The resident memory of servers after a fixed number of operations. With a fixed time, a faster server would hold
/// more data.
///
/// @param spec has the start scripts' default heap, unless the znodes need more
record ResidentMemory(State state, EnsembleSpec spec) implements Workload {
    private static final int CLIENTS = 50;
    private static final int IN_FLIGHT = 20;

    /// The number of znodes that are written repeatedly.
    private static final int ZNODES = 10_000;

    private static final int BURST = 500_000;
    private static final int PER_SECOND = 5_000;
    private static final int FIXED_RATE_IN_FLIGHT = 1000;
    private static final Duration BUSY = Duration.ofSeconds(30);
    private static final Duration SETTLED = Duration.ofSeconds(10);
    private static final Duration QUIET = Duration.ofMinutes(1);

    /// Filling ZooKeeper with a larger tree takes minutes.
    private static final int MAX_REPEATED_ZNODES = 1_000_000;

    private static final int SESSIONS = 10_000;
    private static final int WATCHED_ZNODES = 100_000;
    private static final int WATCHES_PER_ZNODE = 5;

    enum State {
        EMPTY("empty", "10 s after the start"),
        BUSY("busy", String.format("at the end of 30 s with %,d writes/s", PER_SECOND)),
        BURST("burst", String.format("right after %,d writes at full speed", ResidentMemory.BURST)),
        QUIET("quiet", String.format("a minute after %,d writes at full speed", ResidentMemory.BURST)),
        FILLED("filled", "after creating them"),
        SESSIONS("sessions", String.format("with %,d sessions", ResidentMemory.SESSIONS)),
        WATCHES("watches", String.format("with %,d watches", WATCHED_ZNODES * WATCHES_PER_ZNODE));

        private final String word;
        private final String text;

        State(String word, String text) {
            this.word = word;
            this.text = text;
        }
    }

    @Override
    public String name() {
        return (spec.servers() == 1 ? "" : "ensemble-")
                + "memory-"
                + state.word
                + (spec.znodes() == 0 ? "" : "-" + spec.znodes());
    }

    @Override
    public String description() {
        return "memory " + state.text + ", " + spec;
    }

    @Override
    public Map<Quantity, Goal> goals() {
        double ratio = switch (state) {
            case EMPTY, SESSIONS -> 1;
            case BUSY, BURST, QUIET, WATCHES -> 0.7;
            case FILLED -> 0.5;
        };
        return Map.of(Quantity.RESIDENT, Goal.ofApache(ratio));
    }

    @Override
    public boolean supportsEtcd() {
        return state == State.EMPTY;
    }

    @Override
    public int maxRounds() {
        return state == State.QUIET || spec.znodes() > MAX_REPEATED_ZNODES ? 1 : 3;
    }

    @Override
    public void warmUp(Deployment deployment, Duration duration) {
        // Every measurement starts new servers.
    }

    @Override
    public Outcome measure(Deployment deployment, Duration duration) throws IOException {
        deployment.discard();
        Ensemble ensemble = deployment.servers(spec);
        return switch (state) {
            case EMPTY -> {
                LockSupport.parkNanos(SETTLED.toNanos());
                yield readMemory(ensemble);
            }
            case BUSY -> {
                Deployment.fill(ensemble.leader(), ZNODES);
                try (Generator clients = clients(ensemble)) {
                    clients.run(each(this::sets), FIXED_RATE_IN_FLIGHT, PER_SECOND, BUSY.toNanos());
                    yield readMemory(ensemble);
                }
            }
            case BURST -> {
                burst(ensemble);
                yield readMemory(ensemble);
            }
            case QUIET -> {
                burst(ensemble);
                LockSupport.parkNanos(QUIET.toNanos());
                yield readMemory(ensemble);
            }
            // The znodes were created when the servers started.
            case FILLED -> readMemory(ensemble);
            case SESSIONS -> {
                try (Generator _ = Generator.connect(ensemble.followersFirst(), SESSIONS, 1)) {
                    yield readMemory(ensemble);
                }
            }
            case WATCHES -> {
                Deployment.fill(ensemble.leader(), WATCHED_ZNODES);
                List<Endpoint> servers = ensemble.followersFirst();
                try (Generator clients = Generator.connect(servers, WATCHES_PER_ZNODE, 1)) {
                    clients.run(
                            IntStream.range(0, WATCHES_PER_ZNODE)
                                    .mapToObj(_ -> LargeTree.watch(WATCHED_ZNODES))
                                    .toList(),
                            IN_FLIGHT,
                            Load.UNTIL_EXHAUSTED);
                    yield readMemory(ensemble);
                }
            }
        };
    }

    private void burst(Ensemble ensemble) throws IOException {
        Deployment.fill(ensemble.leader(), ZNODES);
        try (Generator clients = clients(ensemble)) {
            clients.run(each(client -> new Limited(sets(client), BURST / CLIENTS)), IN_FLIGHT, Load.UNTIL_EXHAUSTED);
            clients.closeSessions();
        }
    }

    private static Generator clients(Ensemble ensemble) throws IOException {
        return Generator.connect(List.of(ensemble.leader()), CLIENTS, 1);
    }

    private static List<RequestSource> each(IntFunction<RequestSource> ofClient) {
        return IntStream.range(0, CLIENTS).mapToObj(ofClient).toList();
    }

    private RequestSource sets(int client) {
        return LargeTree.set(ZNODES, client);
    }

    private Outcome readMemory(Ensemble ensemble) throws IOException {
        return new Outcome(
                Map.of(
                        Quantity.RESIDENT, ensemble.residentBytes() / 1e6 / spec.servers(),
                        Quantity.PROPORTIONAL, ensemble.proportionalBytes() / 1e6 / spec.servers()),
                Map.of());
    }
}
