package io.quorate.simulation.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.simulation.report.SeedSearch;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Runs seeds, and asserts that they reach the situations that the checks are made for.
final class SupervisorRunsTest {
    @Test
    @Tag("long")
    void stopsKeepTheQuorumAndTemporaryVotersJoinAndLeave() throws InterruptedException {
        List<String> situations = List.of(
                SupervisorRun.JOINED,
                SupervisorRun.LEFT,
                SupervisorRun.REMOVED,
                SupervisorRun.SPARED,
                SupervisorRun.ALL_STOPPED,
                SupervisorRun.WAITED);
        new SeedSearch<>(SupervisorRun::of, SupervisorRun::journal).cover(500, 8, situations);
    }

    /// Its request is committed after the TERM. The others would count on a voter that has stopped.
    @Test
    void aServerThatGetsTermWhileItJoinsLeavesBeforeItStops() throws InterruptedException {
        new SeedSearch<>(SupervisorRun::withStopDuringJoin, SupervisorRun::journal)
                .cover(1, 1, List.of(SupervisorRun.JOINED, SupervisorRun.LEFT));
    }

    @Test
    @Tag("long")
    void aSeedDecidesEverything() {
        SupervisorRun first = SupervisorRun.of(1);
        SupervisorRun second = SupervisorRun.of(1);

        assertThat(second.journal()).isEqualTo(first.journal());
        assertThat(second.counters().counts()).isEqualTo(first.counters().counts());
    }
}
