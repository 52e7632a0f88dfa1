package io.quorate.simulation.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.simulation.NotQuick;
import io.quorate.simulation.report.Counters;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Runs seeds, and asserts that they reach the situations that the checks are made for.
final class SupervisorRunsTest {
    @Test
    @NotQuick
    void stopsKeepTheQuorumAndTemporaryVotersJoinAndLeave() {
        assertPass(8);
    }

    @Test
    @Tag("long")
    void stopsKeepTheQuorumInManyRuns() {
        assertPass(500);
    }

    @Test
    @Tag("long")
    void aSeedDecidesEverything() {
        SupervisorRun first = SupervisorRun.of(1);
        SupervisorRun second = SupervisorRun.of(1);

        assertThat(second.journal()).isEqualTo(first.journal());
        assertThat(second.counters().counts()).isEqualTo(first.counters().counts());
    }

    private static void assertPass(int seeds) {
        Counters all = new Counters();
        for (int seed = 1; seed <= seeds; seed++) {
            SupervisorRun run = SupervisorRun.of(seed);
            if (run.failure() != null) {
                throw new AssertionError("seed " + seed + " fails after\n" + run.journal(), run.failure());
            }
            all.add(run.counters());
        }
        assertThat(List.of(
                        SupervisorRun.JOINED,
                        SupervisorRun.LEFT,
                        SupervisorRun.REMOVED,
                        SupervisorRun.SPARED,
                        SupervisorRun.ALL_STOPPED,
                        SupervisorRun.WAITED))
                .allMatch(situation -> all.get(situation) > 0);
    }
}
