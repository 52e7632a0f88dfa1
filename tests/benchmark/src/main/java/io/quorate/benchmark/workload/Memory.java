package io.quorate.benchmark.workload;

import io.quorate.benchmark.ensemble.Ensemble;
import io.quorate.benchmark.ensemble.EnsembleSpec;
import io.quorate.benchmark.ensemble.ServerUnderTest;
import io.quorate.benchmark.load.Creations;
import io.quorate.benchmark.load.Generator;
import io.quorate.benchmark.load.LargeTree;
import io.quorate.benchmark.load.Load;
import io.quorate.benchmark.load.LoadStats;
import io.quorate.benchmark.load.RequestSource;
import io.quorate.model.ErrorCode;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;

/// The memory of new servers after a fixed amount of work. With a fixed time, a faster server would hold more data.
public enum Memory implements Workload {
    EMPTY,
    BURST,
    FILLED,
    SESSIONS,
    HEAP_PER_ZNODE,
    /// How much fits into the default heap.
    LARGE_VALUES;

    private static final Duration SETTLED = Duration.ofSeconds(10);
    private static final int CLIENTS = 50;
    private static final int IN_FLIGHT = 20;
    private static final int WRITES = 500_000;
    private static final int WRITTEN_ZNODES = 10_000;
    private static final int SESSION_COUNT = 10_000;

    /// So many fit in the default heap.
    private static final int ZNODES = 1_000_000;

    private static final int LARGE_VALUE_BYTES = 50_000;

    /// ZooKeeper has no limit, and would run out of heap with many more.
    private static final int OFFERED_VALUES = 13_000;

    private EnsembleSpec spec() {
        return switch (this) {
            case EMPTY, BURST, LARGE_VALUES -> EnsembleSpec.STANDALONE;
            case FILLED -> EnsembleSpec.STANDALONE.withZnodes(ZNODES);
            case SESSIONS -> EnsembleSpec.ENSEMBLE;
            case HEAP_PER_ZNODE -> EnsembleSpec.LARGE_TREE.withZnodes(0);
        };
    }

    @Override
    public String description() {
        return switch (this) {
            case EMPTY -> String.format("memory %d s after the start, %s", SETTLED.toSeconds(), spec());
            case BURST -> String.format("memory right after %,d writes at full speed, %s", WRITES, spec());
            case FILLED -> "memory after creating them, " + spec();
            case SESSIONS -> String.format("memory with %,d sessions, %s", SESSION_COUNT, spec());
            case HEAP_PER_ZNODE -> String.format("live heap per znode, of %,d", ZNODES);
            case LARGE_VALUES ->
                String.format("%,d creates of %,d bytes, %s", OFFERED_VALUES, LARGE_VALUE_BYTES, spec());
        };
    }

    @Override
    public boolean supports(ServerUnderTest candidate) {
        return Workload.super.supports(candidate) || (this == EMPTY && candidate instanceof ServerUnderTest.Etcd);
    }

    @Override
    public int maxRounds() {
        return this == HEAP_PER_ZNODE || this == LARGE_VALUES ? 1 : 3;
    }

    @Override
    public void warmUp(Deployment deployment, Duration duration) {
        // Every measurement starts new servers.
    }

    @Override
    public Outcome measure(Deployment deployment, Duration duration) throws IOException {
        deployment.discard();
        Ensemble ensemble = deployment.servers(spec());
        return switch (this) {
            case EMPTY -> {
                LockSupport.parkNanos(SETTLED.toNanos());
                yield resident(ensemble);
            }
            case BURST -> {
                LargeTree.create(ensemble.leader(), WRITTEN_ZNODES);
                IntFunction<RequestSource> writes = client -> LargeTree.set(WRITTEN_ZNODES, client, WRITES / CLIENTS);
                Generator.complete("writing", ensemble.leader(), CLIENTS, IN_FLIGHT, writes);
                yield resident(ensemble);
            }
            // The znodes were created when the server started.
            case FILLED -> resident(ensemble);
            case SESSIONS -> {
                try (Generator _ = Generator.connect(ensemble.followersFirst(), SESSION_COUNT, 1)) {
                    yield resident(ensemble);
                }
            }
            case HEAP_PER_ZNODE -> {
                long before = ensemble.liveBytes(ensemble.leader());
                LargeTree.create(ensemble.leader(), ZNODES);
                yield new Outcome(
                        Map.of(Quantity.HEAP, (double) (ensemble.liveBytes(ensemble.leader()) - before) / ZNODES),
                        Map.of());
            }
            case LARGE_VALUES -> offerLargeValues(ensemble);
        };
    }

    private static Outcome offerLargeValues(Ensemble ensemble) throws IOException {
        try (Load load = Load.connect(List.of(ensemble.leader()), 1)) {
            var creates = new Creations("", new byte[LARGE_VALUE_BYTES], OFFERED_VALUES);
            LoadStats stats = load.run(List.of(creates), IN_FLIGHT, Load.UNTIL_EXHAUSTED);
            var errors = new HashMap<>(stats.errors());
            // That is the reply at the memory limit.
            errors.keySet().removeIf(error -> error.startsWith(ErrorCode.BAD_ARGUMENTS.toString()));
            return new Outcome(Map.of(Quantity.STORED, (double) stats.operations()), errors);
        }
    }

    private Outcome resident(Ensemble ensemble) throws IOException {
        return new Outcome(
                Map.of(
                        Quantity.RESIDENT, ensemble.residentBytes() / 1e6 / spec().servers(),
                        Quantity.PROPORTIONAL, ensemble.proportionalBytes() / 1e6 / spec().servers()),
                Map.of());
    }

    /// No later workload may inherit the sessions or the znodes.
    @Override
    public void finish(Deployment deployment) {
        deployment.discard();
    }
}
