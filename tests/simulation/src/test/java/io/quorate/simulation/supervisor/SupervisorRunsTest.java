package io.quorate.simulation.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.simulation.NotQuick;
import io.quorate.simulation.report.Runs;
import io.quorate.simulation.report.Violations;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Runs seeds, and asserts that they reach the situations that the checks are made for.
final class SupervisorRunsTest {
    @Test
    @NotQuick
    void stopsKeepTheQuorumAndTemporaryVotersJoinAndLeave() throws InterruptedException {
        assertPass(8);
    }

    @Test
    @Tag("long")
    void stopsKeepTheQuorumInManyRuns() throws InterruptedException {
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

    private static void assertPass(int seeds) throws InterruptedException {
        Runs<SupervisorRun> all = Violations.assertPass(SupervisorRun::of, 1, seeds, SupervisorRun::journal);
        assertThat(List.of(
                        SupervisorRun.JOINED,
                        SupervisorRun.LEFT,
                        SupervisorRun.REMOVED,
                        SupervisorRun.SPARED,
                        SupervisorRun.ALL_STOPPED,
                        SupervisorRun.WAITED))
                .allMatch(situation -> all.count(situation) > 0);
    }
}
