package io.quorate.benchmark.workload;

import static io.quorate.benchmark.workload.CyclicTraffic.GET;
import static io.quorate.benchmark.workload.CyclicTraffic.SET;
import static io.quorate.benchmark.workload.CyclicTraffic.SYNC;
import static io.quorate.benchmark.workload.CyclicTraffic.setKib;

import io.quorate.benchmark.ensemble.Distance;
import io.quorate.benchmark.ensemble.Stage;
import io.quorate.benchmark.workload.Shape.Where;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Workloads for five servers in five cities, with the clients next to their servers. Latency is counted in round
/// trips between servers, and the goals are the minimum that the protocol allows.
final class FarApart {
    private static final List<Integer> ROUND_TRIPS_MILLIS = List.of(1, 20, 80);
    private static final int OBSERVERS = 2;

    /// From this round-trip time on, the network dominates the latency.
    private static final int FAR_MILLIS = 20;

    /// The bandwidth between two servers.
    private static final int MEGABITS_PER_SECOND = 100;

    private FarApart() {}

    static List<Workload> all() {
        return ROUND_TRIPS_MILLIS.stream()
                .flatMap(millis -> Stream.of(
                        quiet(millis), millis < FAR_MILLIS ? List.<Workload>of() : narrow(millis), elections(millis)))
                .flatMap(List::stream)
                .toList();
    }

    private static List<Workload> quiet(int millis) {
        Stage stage = Stage.farApart(OBSERVERS, new Distance(millis, 0));
        return List.of(
                one(SET, stage, Where.LEADER, 1),
                one(SET, stage, Where.FOLLOWER, 2),
                one(SET, stage, Where.OBSERVER, 2),
                one(SYNC, stage, Where.LEADER, 1),
                one(SYNC, stage, Where.FOLLOWER, 1),
                one(SYNC, stage, Where.OBSERVER, 1),
                one(GET, stage, Where.OBSERVER, 0),
                many(SET, stage, Where.LEADER),
                many(SET, stage, Where.FOLLOWER),
                many(SET, stage, Where.OBSERVER));
    }

    private static List<Workload> narrow(int millis) {
        Stage stage = Stage.farApart(OBSERVERS, new Distance(millis, MEGABITS_PER_SECOND));
        return List.of(many(setKib(10), stage, Where.LEADER), many(setKib(10), stage, Where.FOLLOWER));
    }

    private static List<Workload> elections(int millis) {
        Stage stage = Stage.farApart(0, new Distance(millis, 0));
        return List.of(new Failover(stage, Map.of()), new Rejoin(stage));
    }

    private static Workload one(Traffic traffic, Stage stage, Where where, int roundTrips) {
        Map<Quantity, Goal> goals = stage.distance().roundTripMillis() < FAR_MILLIS
                ? Map.of()
                : Map.of(Quantity.ROUND_TRIPS, Goal.figure(roundTrips + 0.1));
        return new Steady(traffic, Shape.alone(1, 1).on(stage, where), goals);
    }

    private static Workload many(Traffic traffic, Stage stage, Where where) {
        return new Steady(traffic, Shape.alone(30, 20).on(stage, where), Map.of());
    }
}
