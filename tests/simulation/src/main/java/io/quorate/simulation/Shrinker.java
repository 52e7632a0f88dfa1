package io.quorate.simulation;

import io.quorate.simulation.plan.Action;
import io.quorate.simulation.plan.Plan;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/// Shortens a failing plan by removing actions that are not needed for the same failure. Removes halves first,
/// then smaller pieces (delta debugging, Zeller and Hildebrandt 2002).
public final class Shrinker {
    private final Function<Plan, RunResult> run;
    private final String failureKind;
    private int runsLeft;
    private RunResult shortest;

    private Shrinker(Function<Plan, RunResult> run, RunResult failed, int runs) {
        this.run = run;
        this.failureKind = failed.failureKind();
        this.runsLeft = runs;
        this.shortest = failed;
    }

    /// @param failed the outcome of a failed run
    /// @param runs the maximum number of attempts
    /// @return an outcome with the same kind of failure, whose plan is at most as long
    public static RunResult shrink(RunResult failed, int runs) {
        return shrink(Simulation::run, failed, runs);
    }

    static RunResult shrink(Function<Plan, RunResult> run, RunResult failed, int runs) {
        if (failed.passed()) {
            throw new IllegalArgumentException(
                    "the run of seed " + failed.plan().seed() + " has not failed");
        }
        Shrinker shrinker = new Shrinker(run, failed, runs);
        shrinker.dropActionsAfterFailure();
        shrinker.removeActions();
        return shrinker.shortest;
    }

    /// Drops the actions that were scheduled after the failure.
    private void dropActionsAfterFailure() {
        long endedMillis = TimeUnit.NANOSECONDS.toMillis(shortest.simulatedNanos()) + 1;
        Plan plan = shortest.plan();
        if (endedMillis < plan.calmAtMillis()) {
            List<Action> before = plan.actions().stream()
                    .filter(action -> action.atMillis() <= endedMillis)
                    .toList();
            accept(plan.withActions(before));
        }
    }

    private void removeActions() {
        int pieces = 2;
        while (runsLeft > 0) {
            int before = shortest.plan().actions().size();
            int size = Math.max(1, (before + pieces - 1) / pieces);
            for (int from = 0; from < shortest.plan().actions().size() && runsLeft > 0; ) {
                if (!accept(shortest.plan().withActions(without(shortest.plan().actions(), from, size)))) {
                    from += size;
                }
            }
            if (size == 1 && shortest.plan().actions().size() == before) {
                return;
            }
            pieces = size == 1 ? Math.max(2, shortest.plan().actions().size()) : 2 * pieces;
        }
    }

    private static List<Action> without(List<Action> actions, int from, int count) {
        List<Action> left = new ArrayList<>(actions.subList(0, from));
        left.addAll(actions.subList(Math.min(actions.size(), from + count), actions.size()));
        return left;
    }

    private boolean accept(Plan candidate) {
        if (runsLeft-- <= 0 || candidate.equals(shortest.plan())) {
            return false;
        }
        RunResult outcome = run.apply(candidate);
        if (outcome.failureKind().equals(failureKind)) {
            shortest = outcome;
            return true;
        }
        return false;
    }
}
