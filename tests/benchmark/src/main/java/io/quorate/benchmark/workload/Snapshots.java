package io.quorate.benchmark.workload;

import io.quorate.benchmark.ensemble.EnsembleSpec;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// Writes at a fixed rate to a standalone server with a million znodes, long enough for it to take snapshots.
final class Snapshots implements Workload {
    private static final int MANY = 1_000_000;
    private static final EnsembleSpec WITH = EnsembleSpec.STANDALONE.sizedFor(MANY);
    private static final int ROUNDS = 3;

    /// By default a server takes a snapshot after 50,000 to 100,000 txns.
    private static final int PER_SECOND = 20_000;

    private static final Duration LONG_ENOUGH = Duration.ofSeconds(10);

    private final Map<Deployment, List<Outcome>> without = new HashMap<>();
    private final boolean compared;

    /// @param compared whether the latency is compared with that of a server that takes no snapshots, which takes
    ///     three times as long
    Snapshots(boolean compared) {
        this.compared = compared;
    }

    @Override
    public String name() {
        return compared ? "snapshots" : "snapshots-latency";
    }

    @Override
    public String description() {
        return String.format("%,d sets/s during snapshots of %,d znodes", PER_SECOND, MANY)
                + (compared ? "; without: the same with none" : "");
    }

    @Override
    public Map<Quantity, Goal> goals() {
        return Map.of(Quantity.P999_RATIO, Goal.absolute(1.5), Quantity.MAX_RATIO, Goal.absolute(1.5));
    }

    @Override
    public int maxRounds() {
        return ROUNDS;
    }

    private static SteadyLoad sets(EnsembleSpec spec) {
        return new SteadyLoad(
                new RandomAccess(true, MANY, MANY),
                ClientLayout.standalone(50, 200).on(spec, ClientLayout.Placement.LEADER),
                Map.of());
    }

    @Override
    public void warmUp(Deployment deployment, Duration duration) throws IOException {
        if (compared) {
            measureWithout(deployment, duration.dividedBy(2));
        }
        sets(WITH).warmUp(deployment, duration.dividedBy(2));
    }

    private void measureWithout(Deployment deployment, Duration warmUp) throws IOException {
        SteadyLoad undisturbed = sets(WITH.withoutSnapshots());
        undisturbed.warmUp(deployment, warmUp);
        var outcomes = new ArrayList<Outcome>();
        for (int round = 0; round < ROUNDS; round++) {
            deployment.awaitIdle();
            outcomes.add(undisturbed.measure(deployment, LONG_ENOUGH, PER_SECOND));
        }
        without.put(deployment, outcomes);
    }

    @Override
    public Outcome measure(Deployment deployment, Duration duration) throws IOException {
        Outcome with = sets(WITH).measure(deployment, LONG_ENOUGH, PER_SECOND);
        var figures = new EnumMap<Quantity, Double>(Quantity.class);
        for (Quantity quantity : new Quantity[] {Quantity.P50, Quantity.P999, Quantity.MAX}) {
            figures.put(quantity, with.figure(quantity));
        }
        if (compared) {
            figures.put(Quantity.P999_RATIO, with.figure(Quantity.P999) / medianWithout(deployment, Quantity.P999));
            figures.put(Quantity.MAX_RATIO, with.figure(Quantity.MAX) / medianWithout(deployment, Quantity.MAX));
        }
        return new Outcome(figures, with.errors());
    }

    private double medianWithout(Deployment deployment, Quantity quantity) {
        return Objects.requireNonNull(without.get(deployment), "warm up first").stream()
                .mapToDouble(outcome -> outcome.figure(quantity))
                .sorted()
                .toArray()[ROUNDS / 2];
    }
}
