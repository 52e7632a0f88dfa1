package io.quorate.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.harness.Eventually;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Servers are killed while clients write. Afterwards all servers have the same data, including every acknowledged
/// write. Without the long profile, `StormTest` checks this.
@Tag("long")
final class CrashTest extends OnTestbed {
    private enum Victim {
        LEADER,
        FOLLOWER,
        ALL
    }

    @Test
    void nothingAcknowledgedIsLostInALongStorm() throws Exception {
        // A small snapCount, so that the crashes also meet snapshots and log rolls.
        Ensemble ensemble = testbed.ensemble(3, Map.of("snapCount", "300", "preAllocSize", "64"))
                .asProcesses()
                .start();
        var workload = testbed.closing(new Workload(ensemble, 3, Workload.UNTHROTTLED));
        workload.awaitProgress();
        for (int round = 0; round < 100; round++) {
            kill(ensemble, Victim.values()[round % Victim.values().length], workload);
            workload.awaitProgress();
        }
        workload.pauseAndVerify(ensemble);
        workload.endSessions();
        Eventually.passes("every server deletes the ephemeral znodes", () -> {
            for (Member member : ensemble.members()) {
                assertThat(Workload.ephemerals(TreeImage.through(member))).isEmpty();
            }
        });
        Agreement.stopAndAssertSameData(ensemble);
    }

    private static void kill(Ensemble ensemble, Victim victim, Workload workload) {
        switch (victim) {
            case LEADER -> killOne(ensemble.leader(), workload);
            case FOLLOWER -> killOne(ensemble.followers().getFirst(), workload);
            case ALL -> {
                ensemble.killAll();
                ensemble.members().forEach(Member::start);
            }
        }
        ensemble.awaitServing();
    }

    private static void killOne(Member member, Workload workload) {
        member.kill();
        workload.awaitProgress();
        member.start();
    }
}
