package io.quorate.benchmark.survey;

import io.quorate.benchmark.ensemble.Ensemble;
import io.quorate.benchmark.ensemble.ServerProcesses;
import io.quorate.benchmark.survey.Finding.Costs;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Measures features on both products in turns. The servers of each {@link Setup} start once.
public final class Survey {
    public static final List<Feature> FEATURES = Stream.of(
                    OperationFeatures.all(),
                    SessionFeatures.all(),
                    WatchFeatures.all(),
                    MonitoringFeatures.all(),
                    ClientFeatures.all(),
                    CommandFeatures.all())
            .flatMap(features -> features)
            .toList();

    /// Short turns expose both products to the same disturbances.
    private static final int TURNS = 4;

    /// @param time per feature, size and product
    /// @param warmUp the minimum for a new server
    public record Options(long seed, Duration time, Duration warmUp, int inFlight) {}

    private final Product quorate;
    private final Product zooKeeper;
    private final Options options;
    private final ServerProcesses processes;
    private final Map<String, String> versions = new LinkedHashMap<>();

    public Survey(Product quorate, Product zooKeeper, Options options, ServerProcesses processes) {
        this.quorate = quorate;
        this.zooKeeper = zooKeeper;
        this.options = options;
        this.processes = processes;
    }

    /// The versions of the products that have run, by name.
    public Map<String, String> versions() {
        return versions;
    }

    /// Goes on after a failure. Returns early if the run is shutting down.
    public List<Finding> run(List<Feature> features, Consumer<Finding> progress) {
        var findings = new ArrayList<Finding>();
        for (Setup setup : Setup.values()) {
            List<Feature> group =
                    features.stream().filter(feature -> feature.setup == setup).toList();
            if (!group.isEmpty()) {
                run(setup, group, finding -> {
                    // After Ctrl-C, each feature fails.
                    if (!processes.closed()) {
                        findings.add(finding);
                        progress.accept(finding);
                    }
                });
            }
        }
        return findings;
    }

    private void run(Setup setup, List<Feature> features, Consumer<Finding> findings) {
        var ensembles = new ArrayList<Ensemble>();
        try {
            Target ours = start(setup, quorate, ensembles);
            Target theirs = start(setup, zooKeeper, ensembles);
            Duration share = options.warmUp.dividedBy(features.size());
            var usable = new ArrayList<Feature>();
            // All features run first, because a JVM discards compiled code when a request takes a new branch.
            for (Feature feature : features) {
                try {
                    warmUp(feature, ours, share);
                    warmUp(feature, theirs, share);
                    usable.add(feature);
                } catch (IOException e) {
                    findings.accept(Finding.Failed.of(feature, e));
                }
            }
            usable.forEach(feature -> findings.accept(measure(feature, ours, theirs, options)));
        } catch (IOException e) {
            features.forEach(feature -> findings.accept(Finding.Failed.of(feature, e)));
        } finally {
            ensembles.forEach(Ensemble::discard);
        }
    }

    private Target start(Setup setup, Product product, List<Ensemble> started) throws IOException {
        Ensemble ensemble = setup.start(product, processes);
        started.add(ensemble);
        versions.put(product.name(), ensemble.version());
        return Target.of(product, ensemble);
    }

    private void warmUp(Feature feature, Target target, Duration share) throws IOException {
        if (feature.warmsUp()) {
            try (var trial = new Trial(feature, target, feature.smallSize(options.seed), options.inFlight)) {
                trial.run(share.compareTo(options.time) > 0 ? share : options.time);
            }
        }
    }

    static Finding measure(Feature feature, Target ours, Target theirs, Options options) {
        int size = feature.smallSize(options.seed);
        try {
            Costs small = measure(feature, size, ours, theirs, options);
            Costs large = measure(feature, Feature.FACTOR * size, ours, theirs, options);
            return new Finding.Measured(feature.name(), feature.sizes(options.seed), small, large);
        } catch (IOException e) {
            return Finding.Failed.of(feature, e);
        }
    }

    private static Costs measure(Feature feature, int size, Target ours, Target theirs, Options options)
            throws IOException {
        try (var first = new Trial(feature, ours, size, options.inFlight);
                var second = new Trial(feature, theirs, size, options.inFlight)) {
            first.warmUp(options.time);
            second.warmUp(options.time);
            while (!first.hasRunFor(options.time) || !second.hasRunFor(options.time)) {
                for (Trial trial : List.of(first, second, second, first)) {
                    trial.measure(options.time.dividedBy(TURNS));
                }
            }
            return new Costs(first.cost(), second.cost());
        }
    }
}
