package io.quorate.benchmark.workload;

import static io.quorate.benchmark.workload.ClientLayout.atLeader;
import static io.quorate.benchmark.workload.ClientLayout.spread;
import static io.quorate.benchmark.workload.ClientLayout.standalone;
import static io.quorate.benchmark.workload.CyclicTraffic.CHILDREN;
import static io.quorate.benchmark.workload.CyclicTraffic.EPHEMERAL;
import static io.quorate.benchmark.workload.CyclicTraffic.EXISTS;
import static io.quorate.benchmark.workload.CyclicTraffic.GET;
import static io.quorate.benchmark.workload.CyclicTraffic.MULTI;
import static io.quorate.benchmark.workload.CyclicTraffic.SET;
import static io.quorate.benchmark.workload.CyclicTraffic.mixed;
import static io.quorate.benchmark.workload.CyclicTraffic.setKib;
import static io.quorate.benchmark.workload.Goal.ofApache;
import static io.quorate.benchmark.workload.Goal.ofFloor;
import static io.quorate.benchmark.workload.Quantity.ALLOCATED;
import static io.quorate.benchmark.workload.Quantity.OPERATIONS;
import static io.quorate.benchmark.workload.Quantity.P50;
import static io.quorate.benchmark.workload.Quantity.SERVER_CPU;
import static io.quorate.benchmark.workload.Quantity.TIME;

import io.quorate.benchmark.ensemble.EnsembleSpec;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// All workloads in the order in which they run; those that share servers are adjacent. The two arguments of `goals`
/// are the minimum throughput and the maximum CPU time per operation, as ratios to ZooKeeper's.
public final class Workloads {
    private static final int FEW = 10_000;
    private static final int MANY = 1_000_000;
    private static final int VERY_MANY = 10_000_000;

    private Workloads() {}

    public static List<Workload> all() {
        return Stream.of(
                        reads(),
                        writes(),
                        others(),
                        ensemble(),
                        cores(),
                        elections(),
                        Recipe.all(),
                        lifecycle(),
                        memory(),
                        sizes(),
                        WanWorkloads.all())
                .flatMap(List::stream)
                .toList();
    }

    /// @throws IllegalArgumentException if there is none with this name
    public static Workload named(String name) {
        return all().stream()
                .filter(workload -> workload.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("No workload is called '" + name + "'."));
    }

    private static List<Workload> reads() {
        return List.of(
                new SteadyLoad(GET, standalone(50, 20), and(ALLOCATED, ofApache(1 / 30.0), goals(6, 1 / 8.0))),
                new SteadyLoad(GET, standalone(30, 10), goals(10, 0.07)),
                new SteadyLoad(GET, standalone(1000, 4), goals(6, 1 / 8.0)),
                new SteadyLoad(GET, standalone(10, 1), goals(3.5, 1 / 4.0)),
                new SteadyLoad(GET, standalone(1, 1), and(P50, ofApache(0.6), goals(1.7, 1 / 3.0))),
                new SteadyLoad(EXISTS, standalone(50, 20), goals(6, 1 / 8.0)),
                new SteadyLoad(EXISTS, standalone(1000, 4), goals(6, 1 / 8.0)),
                new SteadyLoad(CHILDREN, standalone(10, 4), goals(5, 1 / 6.0)));
    }

    private static List<Workload> writes() {
        return List.of(
                new DiskFlush(),
                new SteadyLoad(SET, standalone(50, 20), and(ALLOCATED, ofApache(1 / 30.0), goals(5, 1 / 6.0))),
                new SteadyLoad(SET, standalone(30, 10), goals(7, 0.12)),
                new SteadyLoad(SET, standalone(10, 1), Map.of()),
                new SteadyLoad(SET, standalone(1, 1), and(P50, ofFloor(1.2), goals(2, 0.3))),
                new SteadyLoad(setKib(1), standalone(50, 20), goals(5, 1 / 6.0)),
                new SteadyLoad(setKib(10), standalone(50, 20), goals(5, 1 / 6.0)),
                new SteadyLoad(setKib(10), standalone(10, 10), goals(3.5, 0.25)),
                new SteadyLoad(setKib(100), standalone(10, 20), goals(5, 1 / 6.0)),
                new SteadyLoad(new Creates(), standalone(50, 20), goals(5, 1 / 6.0)),
                new SteadyLoad(new Creates(), standalone(10, 1), Map.of()),
                new SteadyLoad(new Creates(), standalone(1, 1), goals(1.3, 1 / 3.0)),
                new SteadyLoad(mixed(10), standalone(50, 20), goals(5, 1 / 5.0)),
                new SteadyLoad(mixed(2), standalone(50, 20), goals(5, 1 / 5.0)));
    }

    private static List<Workload> others() {
        return List.of(
                new SteadyLoad(MULTI, standalone(50, 4), goals(4, 1 / 4.0)),
                new SteadyLoad(EPHEMERAL, standalone(50, 20), goals(4, 1 / 4.0)),
                new SteadyLoad(new Locks(), standalone(50, 1), goals(2.5, 1 / 4.0)),
                new Sessions(20),
                new WatchFanOut(10_000),
                new SteadyLoad(GET, standalone(10, 1000), Map.of()),
                new SteadyLoad(GET, standalone(10_000, 1), Map.of()),
                new SteadyLoad(SET, standalone(10, 1000), Map.of()),
                new SteadyLoad(SET, standalone(10_000, 1), Map.of()));
    }

    private static List<Workload> ensemble() {
        return List.of(
                new SteadyLoad(GET, spread(30, 20), goals(5, 1 / 5.0)),
                new SteadyLoad(GET, spread(30, 10), goals(5, 1 / 5.0)),
                new SteadyLoad(SET, atLeader(30, 20), goals(5, 1 / 5.0)),
                new SteadyLoad(SET, spread(30, 20), goals(5, 1 / 5.0)),
                new SteadyLoad(SET, spread(30, 10), goals(6, 0.14)),
                new SteadyLoad(SET, atLeader(1, 1), and(P50, ofApache(0.6), goals(2, 0.3))),
                new SteadyLoad(setKib(1), atLeader(30, 20), goals(5, 1 / 5.0)),
                new SteadyLoad(setKib(10), atLeader(30, 20), goals(5, 1 / 5.0)),
                new SteadyLoad(setKib(10), spread(10, 10), goals(3.5, 0.25)),
                new SteadyLoad(setKib(100), atLeader(10, 20), goals(5, 1 / 5.0)),
                new SteadyLoad(new Creates(), atLeader(30, 20), goals(5, 1 / 5.0)),
                new SteadyLoad(new Creates(), spread(30, 20), goals(5, 1 / 5.0)),
                new SteadyLoad(new Creates(), spread(30, 10), goals(6, 0.14)),
                new SteadyLoad(mixed(10), spread(30, 10), Map.of()),
                new SteadyLoad(mixed(10), spread(30, 20), goals(5, 1 / 5.0)),
                new SteadyLoad(mixed(2), spread(30, 20), goals(5, 1 / 5.0)),
                new FixedRateLoad(SET, atLeader(30, 20)),
                new Idle());
    }

    /// With the threads of a larger machine, for the CPU time of each kind of thread.
    private static List<Workload> cores() {
        var one = standalone(30, 10).withProcessors(8);
        return List.of(
                new SteadyLoad(GET, one, Map.of()),
                new SteadyLoad(SET, one, Map.of()),
                new SteadyLoad(SET, spread(30, 10).withProcessors(8), Map.of()));
    }

    private static List<Workload> elections() {
        var elections = new ArrayList<Workload>();
        elections.add(new Failover(EnsembleSpec.ENSEMBLE, Map.of(TIME, Goal.absolute(150))));
        elections.addAll(LeaderFault.all());
        return elections;
    }

    private static List<Workload> lifecycle() {
        return List.of(
                new Start(),
                Start.withCache(),
                new Restart(
                        "restart",
                        EnsembleSpec.STANDALONE.sizedFor(MANY),
                        Map.of(TIME, ofApache(1 / 6.0), Quantity.CPU, ofApache(1 / 6.0))),
                new RollingRestart(2 * MANY),
                new Pings());
    }

    /// For a standalone server and for an ensemble.
    private static List<Workload> memory() {
        var memory = new ArrayList<Workload>();
        for (EnsembleSpec spec : List.of(EnsembleSpec.STANDALONE, EnsembleSpec.ENSEMBLE)) {
            for (ResidentMemory.State state : ResidentMemory.State.values()) {
                // A million znodes fit in the default heap.
                memory.add(
                        new ResidentMemory(state, state == ResidentMemory.State.FILLED ? spec.withZnodes(MANY) : spec));
            }
        }
        return memory;
    }

    private static List<Workload> sizes() {
        return List.of(
                new HeapPerObject(HeapPerObject.Kind.ZNODE),
                new HeapPerObject(HeapPerObject.Kind.WATCH),
                new HeapPerObject(HeapPerObject.Kind.SESSION),
                new Snapshots(true),
                new Snapshots(false),
                new SteadyLoad(
                        new RandomAccess(false, MANY, MANY), standalone(30, 10).withTree(MANY), Map.of()),
                new SteadyLoad(
                        new RandomAccess(true, MANY, MANY), standalone(30, 10).withTree(MANY), Map.of()),
                randomAccess(false, FEW, FEW),
                randomAccess(true, FEW, FEW),
                // Also fills the server for the workloads below.
                new ResidentMemory(ResidentMemory.State.FILLED, EnsembleSpec.STANDALONE.sizedFor(VERY_MANY)),
                randomAccess(false, VERY_MANY, FEW),
                randomAccess(false, VERY_MANY, VERY_MANY),
                randomAccess(true, VERY_MANY, FEW),
                randomAccess(true, VERY_MANY, VERY_MANY),
                new Restart(
                        "restart-" + VERY_MANY,
                        EnsembleSpec.STANDALONE.sizedFor(VERY_MANY),
                        Map.of(TIME, ofApache(1 / 3.0))));
    }

    private static Workload randomAccess(boolean writes, int znodes, int used) {
        return new SteadyLoad(
                new RandomAccess(writes, znodes, used), standalone(50, 20).withTree(znodes), Map.of());
    }

    private static Map<Quantity, Goal> goals(double operations, double serverCpu) {
        return Map.of(OPERATIONS, Goal.ofApache(operations), SERVER_CPU, Goal.ofApache(serverCpu));
    }

    /// Adds one goal to `others`.
    private static Map<Quantity, Goal> and(Quantity quantity, Goal goal, Map<Quantity, Goal> others) {
        var all = new EnumMap<Quantity, Goal>(others);
        all.put(quantity, goal);
        return all;
    }
}
