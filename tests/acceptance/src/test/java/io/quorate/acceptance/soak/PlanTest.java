package io.quorate.acceptance.soak;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Fault.Stops;
import io.quorate.acceptance.soak.Plan.Step;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class PlanTest {
    @Test
    void theSeedChoosesTheSteps() {
        assertThat(new Plan(1).nextRound()).isEqualTo(new Plan(1).nextRound()).isNotEqualTo(new Plan(2).nextRound());
    }

    @Test
    void theOpeningAndOneRoundHaveEachActionOnce() {
        var plan = new Plan(1);
        List<Step> steps = Stream.concat(plan.opening().stream(), plan.nextRound().stream())
                .toList();

        assertThat(steps)
                .extracting(Step::action)
                .startsWith(Action.Operation.UPGRADE)
                .containsExactlyInAnyOrderElementsOf(Action.all());
    }

    @Test
    void noRoundStopsTheLongLivedServer() {
        for (int seed = 0; seed < 20; seed++) {
            var plan = new Plan(seed);
            for (Step step : plan.nextRound()) {
                assertThat(step.target()).isBetween(1, Plan.FOUNDERS);
                assertThat(step.action().stops())
                        .isIn(Stops.NONE, step.target() == plan.longLived() ? Stops.OTHERS : Stops.TARGET);
            }
        }
    }
}
