package io.quorate.benchmark.workload;

import io.quorate.benchmark.ensemble.EnsembleFailure;
import io.quorate.benchmark.ensemble.Stage;
import io.quorate.benchmark.load.LoadFailure;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// Writes at a fixed rate to a standalone server with a million znodes, long enough for it to take snapshots. The
/// latency is compared with that of a server that takes no snapshots.
final class Snapshots implements Workload {
    private static final int MANY = 1_000_000;
    private static final Stage WITH = Stage.ALONE.with(MANY);
    private static final int ROUNDS = 3;

    /// By default a server takes a snapshot after 50,000 to 100,000 txns.
    private static final int PER_SECOND = 20_000;

    private static final Duration LONG_ENOUGH = Duration.ofSeconds(10);

    private final Map<Site, List<Outcome>> without = new HashMap<>();

    @Override
    public String name() {
        return "snapshots";
    }

    @Override
    public String about() {
        return String.format(
                "%,d sets/s during snapshots of %,d znodes; without: the same with none", PER_SECOND, MANY);
    }

    @Override
    public Map<Quantity, Goal> goals() {
        return Map.of(Quantity.P999_TIMES, Goal.figure(1.5), Quantity.LONGEST_TIMES, Goal.figure(1.5));
    }

    @Override
    public int mostRounds() {
        return ROUNDS;
    }

    private static Steady sets(Stage stage) {
        return new Steady(
                new Scattered(true, MANY, MANY), Shape.alone(50, 200).on(stage, Shape.Where.LEADER), Map.of());
    }

    @Override
    public void warmUp(Site site, Duration duration) throws IOException, LoadFailure, EnsembleFailure, WorkloadFailure {
        Steady undisturbed = sets(WITH.withoutSnapshots());
        undisturbed.warmUp(site, duration.dividedBy(2));
        var outcomes = new ArrayList<Outcome>();
        for (int round = 0; round < ROUNDS; round++) {
            site.awaitRest();
            outcomes.add(undisturbed.measure(site, LONG_ENOUGH, PER_SECOND));
        }
        without.put(site, outcomes);
        sets(WITH).warmUp(site, duration.dividedBy(2));
    }

    @Override
    public Outcome measure(Site site, Duration duration)
            throws IOException, LoadFailure, EnsembleFailure, WorkloadFailure {
        Outcome with = sets(WITH).measure(site, LONG_ENOUGH, PER_SECOND);
        var figures = new EnumMap<Quantity, Double>(Quantity.class);
        for (Quantity quantity : new Quantity[] {Quantity.P50, Quantity.P999, Quantity.LONGEST}) {
            figures.put(quantity, with.figure(quantity));
        }
        figures.put(Quantity.P999_TIMES, with.figure(Quantity.P999) / medianWithout(site, Quantity.P999));
        figures.put(Quantity.LONGEST_TIMES, with.figure(Quantity.LONGEST) / medianWithout(site, Quantity.LONGEST));
        return new Outcome(figures, with.errors());
    }

    private double medianWithout(Site site, Quantity quantity) {
        return Objects.requireNonNull(without.get(site), "warm up first").stream()
                .mapToDouble(outcome -> outcome.figure(quantity))
                .sorted()
                .toArray()[ROUNDS / 2];
    }
}
