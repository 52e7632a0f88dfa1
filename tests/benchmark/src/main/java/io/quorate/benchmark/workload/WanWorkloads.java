package io.quorate.benchmark.workload;

import static io.quorate.benchmark.workload.CyclicTraffic.GET;
import static io.quorate.benchmark.workload.CyclicTraffic.SET;
import static io.quorate.benchmark.workload.CyclicTraffic.SYNC;
import static io.quorate.benchmark.workload.CyclicTraffic.setKib;

import io.quorate.benchmark.ensemble.Distance;
import io.quorate.benchmark.ensemble.EnsembleSpec;
import io.quorate.benchmark.workload.ClientLayout.Placement;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Workloads for five servers in five cities, with the clients next to their servers. Latency is counted in round
/// trips between servers, and the goals are the minimum that the protocol allows.
final class WanWorkloads {
    private static final List<Integer> ROUND_TRIPS_MILLIS = List.of(1, 20, 80);
    private static final int OBSERVERS = 2;

    /// From this round-trip time on, the network dominates the latency.
    private static final int FAR_MILLIS = 20;

    /// The bandwidth between two servers.
    private static final int MEGABITS_PER_SECOND = 100;

    private WanWorkloads() {}

    static List<Workload> all() {
        return ROUND_TRIPS_MILLIS.stream()
                .flatMap(millis -> Stream.of(
                        unthrottled(millis),
                        millis < FAR_MILLIS ? List.<Workload>of() : throttled(millis),
                        elections(millis)))
                .flatMap(List::stream)
                .toList();
    }

    private static List<Workload> unthrottled(int millis) {
        EnsembleSpec spec = EnsembleSpec.farApart(OBSERVERS, new Distance(millis, 0));
        return List.of(
                one(SET, spec, Placement.LEADER, 1),
                one(SET, spec, Placement.FOLLOWER, 2),
                one(SET, spec, Placement.OBSERVER, 2),
                one(SYNC, spec, Placement.LEADER, 1),
                one(SYNC, spec, Placement.FOLLOWER, 1),
                one(SYNC, spec, Placement.OBSERVER, 1),
                one(GET, spec, Placement.OBSERVER, 0),
                many(SET, spec, Placement.LEADER),
                many(SET, spec, Placement.FOLLOWER),
                many(SET, spec, Placement.OBSERVER));
    }

    private static List<Workload> throttled(int millis) {
        EnsembleSpec spec = EnsembleSpec.farApart(OBSERVERS, new Distance(millis, MEGABITS_PER_SECOND));
        return List.of(many(setKib(10), spec, Placement.LEADER), many(setKib(10), spec, Placement.FOLLOWER));
    }

    private static List<Workload> elections(int millis) {
        EnsembleSpec spec = EnsembleSpec.farApart(0, new Distance(millis, 0));
        return List.of(new Failover(spec, Map.of()), new Rejoin(spec));
    }

    private static Workload one(Traffic traffic, EnsembleSpec spec, Placement where, int roundTrips) {
        Map<Quantity, Goal> goals = spec.distance().roundTripMillis() < FAR_MILLIS
                ? Map.of()
                : Map.of(Quantity.ROUND_TRIPS, Goal.absolute(roundTrips + 0.1));
        return new SteadyLoad(traffic, ClientLayout.standalone(1, 1).on(spec, where), goals);
    }

    private static Workload many(Traffic traffic, EnsembleSpec spec, Placement where) {
        return new SteadyLoad(traffic, ClientLayout.standalone(30, 20).on(spec, where), Map.of());
    }
}
