package io.quorate.benchmark.workload;

import io.quorate.benchmark.ensemble.Ensemble;
import io.quorate.benchmark.ensemble.Usage;
import io.quorate.benchmark.etcd.EtcdCall;
import io.quorate.benchmark.etcd.EtcdKeys;
import io.quorate.benchmark.etcd.EtcdLoad;
import io.quorate.benchmark.load.LoadStats;
import java.io.IOException;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/// A {@link SteadyLoad} on etcd: the same clients and requests in flight, with a key for each znode.
record EtcdSteadyLoad(Traffic traffic, ClientLayout layout) {

    Outcome measure(Deployment deployment, Duration duration) throws IOException {
        Ensemble ensemble = deployment.servers(layout.spec());
        String prefix = "/benchmark-" + deployment.newNumber() + "-";
        List<String> parents = layout.parents(prefix);
        List<String> initial =
                parents.stream().map(traffic::znodes).flatMap(List::stream).toList();
        var keys = new EtcdKeys(ensemble.followersFirst(), prefix, initial);
        keys.create();
        List<Iterator<EtcdCall>> works =
                parents.stream().map(parent -> traffic.etcdWork(layout, parent)).toList();
        LoadStats stats;
        Usage used;
        try (EtcdLoad clients =
                EtcdLoad.connect(layout.servers(ensemble), layout.clients(), deployment.generatorThreads())) {
            Usage before = ensemble.usage();
            stats = clients.run(works, layout.inFlight(), duration.toNanos());
            used = ensemble.usage().minus(before);
        }
        if (stats.errors().isEmpty()) {
            keys.delete(traffic == Traffic.CREATE ? stats.operations() : 0);
        }
        Map<Quantity, Double> figures = SteadyLoad.figures(stats, used);
        figures.remove(Quantity.ALLOCATED);
        return new Outcome(figures, stats.errors());
    }
}
