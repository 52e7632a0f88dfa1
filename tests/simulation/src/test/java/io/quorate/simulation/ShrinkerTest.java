package io.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.quorate.simulation.plan.Action;
import io.quorate.simulation.plan.ActionType;
import io.quorate.simulation.plan.Plan;
import io.quorate.simulation.plan.StormGenerator;
import io.quorate.simulation.report.Counters;
import io.quorate.simulation.report.Guarantee;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/// Uses a fake simulation that fails if the plan contains certain actions.
class ShrinkerTest {
    private static final Plan PLAN = StormGenerator.of(1, 3)
            .withActions(LongStream.rangeClosed(1, 100)
                    .mapToObj(millis -> Action.at(millis, ActionType.KILL, millis % 3 + 1))
                    .toList());

    @Test
    void unneededActionsAreRemoved() {
        RunResult shortest = Shrinker.shrink(plan -> outcome(plan, 17, 60), outcome(PLAN, 17, 60), 1000);
        assertThat(times(shortest.plan())).containsExactly(17L, 60L);
        assertThat(shortest.failureKind()).isEqualTo("I-DURABLE");
    }

    @Test
    void itStopsAfterSoManyRuns() {
        int[] runs = {0};
        RunResult shorter = Shrinker.shrink(
                plan -> {
                    runs[0]++;
                    return outcome(plan, 17, 60);
                },
                outcome(PLAN, 17, 60),
                5);
        assertThat(runs[0]).isLessThanOrEqualTo(5);
        assertThat(times(shorter.plan())).contains(17L, 60L);
    }

    @Test
    void aDifferentFailureIsNotAccepted() {
        RunResult shortest = Shrinker.shrink(
                plan -> times(plan).contains(50L) ? outcome(plan, 17, 60) : failed(plan, Guarantee.I_FIFO),
                outcome(PLAN, 17, 60),
                1000);
        assertThat(times(shortest.plan())).containsExactly(17L, 50L, 60L);
    }

    @Test
    void aPassingRunCannotBeShrunk() {
        assertThatIllegalArgumentException().isThrownBy(() -> Shrinker.shrink(outcome(PLAN, 17, 101), 10));
    }

    private static List<Long> times(Plan plan) {
        return plan.actions().stream().map(Action::atMillis).toList();
    }

    /// Fails if there are actions at both times.
    private static RunResult outcome(Plan plan, long one, long other) {
        boolean fails = times(plan).containsAll(List.of(one, other));
        return fails
                ? failed(plan, Guarantee.I_DURABLE)
                : new RunResult(plan, null, "", 0, Long.MAX_VALUE, 0, new Counters());
    }

    private static RunResult failed(Plan plan, Guarantee invariant) {
        return new RunResult(plan, invariant.violation("does not hold"), "", 0, Long.MAX_VALUE, 0, new Counters());
    }
}
