package io.quorate.benchmark.workload;

import io.quorate.benchmark.ensemble.Ensemble;
import io.quorate.benchmark.ensemble.Usage;
import io.quorate.benchmark.etcd.EtcdCall;
import io.quorate.benchmark.etcd.EtcdKeys;
import io.quorate.benchmark.etcd.EtcdLoad;
import io.quorate.benchmark.load.LoadStats;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A {@link SteadyLoad} on etcd: the same clients and requests in flight, with a key for each znode.
record EtcdSteadyLoad(Traffic traffic, ClientLayout layout) {
    /// etcd rejects writes when 5,000 are committed and not yet applied.
    private static final int MAX_IN_FLIGHT = 5000;

    boolean isPossible() {
        return !layout.spec().isFarApart()
                && layout.spec().znodes() == 0
                && layout.clients() * layout.inFlight() < MAX_IN_FLIGHT
                && traffic.etcdWork(new Traffic.Place("/", 0, 1)).isPresent();
    }

    Outcome measure(Deployment deployment, Duration duration) throws IOException {
        Ensemble ensemble = deployment.servers(layout.spec());
        String prefix = "/benchmark-" + deployment.newNumber() + "-";
        List<Traffic.Place> places = IntStream.range(0, layout.clients())
                .mapToObj(client -> new Traffic.Place(prefix, client, layout.clients()))
                .toList();
        List<String> initial = places.stream()
                .flatMap(place -> Stream.concat(Stream.of(place.parent()), traffic.znodes(place.parent()).stream()))
                .toList();
        var keys = new EtcdKeys(ensemble.followersFirst(), prefix, initial);
        keys.create();
        List<Iterator<EtcdCall>> works = places.stream()
                .map(place -> traffic.etcdWork(place).orElseThrow())
                .toList();
        LoadStats stats;
        Usage used;
        try (EtcdLoad clients =
                EtcdLoad.connect(layout.servers(ensemble), layout.clients(), deployment.generatorThreads())) {
            Usage before = ensemble.usage();
            stats = clients.run(works, layout.inFlight(), duration.toNanos());
            used = ensemble.usage().minus(before);
        }
        if (stats.errors().isEmpty()) {
            keys.delete(traffic instanceof Creates ? stats.operations() : 0);
        }
        var figures =
                new EnumMap<Quantity, Double>(SteadyLoad.outcome(stats, used).figures());
        figures.remove(Quantity.ALLOCATED);
        return new Outcome(figures, stats.errors());
    }
}
