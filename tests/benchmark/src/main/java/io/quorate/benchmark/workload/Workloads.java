package io.quorate.benchmark.workload;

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
import static io.quorate.benchmark.workload.Shape.alone;
import static io.quorate.benchmark.workload.Shape.atLeader;
import static io.quorate.benchmark.workload.Shape.spread;

import io.quorate.benchmark.ensemble.Stage;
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
        return Stream.of(reads(), writes(), others(), ensemble(), lives(), memory(), sizes(), FarApart.all())
                .flatMap(List::stream)
                .toList();
    }

    private static List<Workload> reads() {
        return List.of(
                new Steady(GET, alone(50, 20), and(ALLOCATED, ofApache(1 / 30.0), goals(6, 1 / 8.0))),
                new Steady(GET, alone(1000, 4), goals(6, 1 / 8.0)),
                new Steady(GET, alone(10, 1), goals(3.5, 1 / 4.0)),
                new Steady(GET, alone(1, 1), and(P50, ofApache(0.6), goals(1.7, 1 / 3.0))),
                new Steady(EXISTS, alone(50, 20), goals(6, 1 / 8.0)),
                new Steady(EXISTS, alone(1000, 4), goals(6, 1 / 8.0)),
                new Steady(CHILDREN, alone(10, 4), goals(5, 1 / 6.0)));
    }

    private static List<Workload> writes() {
        return List.of(
                new Disk(),
                new Steady(SET, alone(50, 20), and(ALLOCATED, ofApache(1 / 30.0), goals(5, 1 / 6.0))),
                new Steady(SET, alone(10, 1), Map.of()),
                new Steady(SET, alone(1, 1), and(P50, ofFloor(1.2), goals(1.3, 1 / 3.0))),
                new Steady(setKib(1), alone(50, 20), goals(5, 1 / 6.0)),
                new Steady(setKib(10), alone(50, 20), goals(5, 1 / 6.0)),
                new Steady(setKib(100), alone(10, 20), goals(5, 1 / 6.0)),
                new Steady(new Creates(), alone(50, 20), goals(5, 1 / 6.0)),
                new Steady(new Creates(), alone(10, 1), Map.of()),
                new Steady(new Creates(), alone(1, 1), goals(1.3, 1 / 3.0)),
                new Steady(mixed(10), alone(50, 20), goals(5, 1 / 5.0)),
                new Steady(mixed(2), alone(50, 20), goals(5, 1 / 5.0)));
    }

    private static List<Workload> others() {
        return List.of(
                new Steady(MULTI, alone(50, 4), goals(4, 1 / 4.0)),
                new Steady(EPHEMERAL, alone(50, 20), goals(4, 1 / 4.0)),
                new Steady(new Locks(), alone(50, 1), goals(2.5, 1 / 4.0)),
                new Sessions(20),
                new Event(10_000),
                new Steady(GET, alone(10, 1000), Map.of()),
                new Steady(GET, alone(10_000, 1), Map.of()),
                new Steady(SET, alone(10, 1000), Map.of()),
                new Steady(SET, alone(10_000, 1), Map.of()));
    }

    private static List<Workload> ensemble() {
        return List.of(
                new Steady(GET, spread(30, 20), goals(5, 1 / 5.0)),
                new Steady(SET, atLeader(30, 20), goals(5, 1 / 5.0)),
                new Steady(SET, spread(30, 20), goals(5, 1 / 5.0)),
                new Steady(SET, atLeader(1, 1), and(P50, ofApache(0.6), goals(1.7, 1 / 4.0))),
                new Steady(setKib(1), atLeader(30, 20), goals(5, 1 / 5.0)),
                new Steady(setKib(10), atLeader(30, 20), goals(5, 1 / 5.0)),
                new Steady(setKib(100), atLeader(10, 20), goals(5, 1 / 5.0)),
                new Steady(new Creates(), atLeader(30, 20), goals(5, 1 / 5.0)),
                new Steady(new Creates(), spread(30, 20), goals(5, 1 / 5.0)),
                new Steady(mixed(10), spread(30, 20), goals(5, 1 / 5.0)),
                new Steady(mixed(2), spread(30, 20), goals(5, 1 / 5.0)),
                new Paced(SET, atLeader(30, 20)));
    }

    private static List<Workload> lives() {
        return List.of(
                new Idle(),
                new Failover(Stage.ENSEMBLE, Map.of(TIME, Goal.figure(150))),
                new Start(),
                new Restart(
                        "restart",
                        Stage.ALONE.with(MANY),
                        Map.of(TIME, ofApache(1 / 6.0), Quantity.CPU, ofApache(1 / 6.0))),
                new RollingRestart(2 * MANY),
                new Pings());
    }

    /// For a standalone server and for an ensemble.
    private static List<Workload> memory() {
        var memory = new ArrayList<Workload>();
        for (Stage stage : List.of(Stage.ALONE, Stage.ENSEMBLE)) {
            for (Resident.State state : Resident.State.values()) {
                // A million znodes fit in the default heap.
                memory.add(new Resident(state, state == Resident.State.FILLED ? stage.withZnodes(MANY) : stage));
            }
        }
        return memory;
    }

    private static List<Workload> sizes() {
        return List.of(
                new Heap(Heap.Thing.ZNODE),
                new Heap(Heap.Thing.WATCH),
                new Heap(Heap.Thing.SESSION),
                new Snapshots(),
                among(false, FEW, FEW),
                among(true, FEW, FEW),
                // Also fills the server for the workloads below.
                new Resident(Resident.State.FILLED, Stage.ALONE.with(VERY_MANY)),
                among(false, VERY_MANY, FEW),
                among(false, VERY_MANY, VERY_MANY),
                among(true, VERY_MANY, FEW),
                among(true, VERY_MANY, VERY_MANY),
                new Restart("restart-" + VERY_MANY, Stage.ALONE.with(VERY_MANY), Map.of(TIME, ofApache(1 / 3.0))));
    }

    private static Workload among(boolean writes, int znodes, int used) {
        return new Steady(new Scattered(writes, znodes, used), alone(50, 20).among(znodes), Map.of());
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
