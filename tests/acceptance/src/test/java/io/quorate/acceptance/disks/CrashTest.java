package io.quorate.acceptance.disks;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Agreement;
import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Fault;
import io.quorate.acceptance.harness.Flood;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.TreeImage;
import io.quorate.acceptance.load.Writers;
import io.quorate.harness.Eventually;
import io.quorate.harness.Mode;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Servers are killed while clients write. Afterwards all servers have the same data, including every acknowledged
/// write. Without the long profile, `StormTest` checks this.
@Tag("long")
final class CrashTest extends OnTestbed {
    @Test
    void nothingAcknowledgedIsLostInALongStorm() throws Exception {
        // A small snapCount, so that the crashes also meet snapshots and log rolls.
        Ensemble ensemble = testbed.ensemble(3, Map.of("snapCount", "300", "preAllocSize", "64"))
                .asProcesses()
                .start();
        // The writers keep few znodes, and a snapshot of those would be over before a kill can interrupt it.
        Flood.createThrough(ensemble.members(), "/ballast", 1_000);
        // Without a pause, a write is always in flight.
        var writers = testbed.closing(new Writers(ensemble, 3, Duration.ZERO));
        writers.awaitProgress();
        for (int round = 0; round < 100; round++) {
            Member target = ensemble.inRole(round % 3 == 1 ? Mode.FOLLOWER : Mode.LEADER);
            if (round % 3 == 2) {
                Fault.POWER_FAILURE.hit(target, ensemble, () -> {});
            } else {
                Fault.KILL.hit(target, ensemble, writers::awaitProgress);
            }
            ensemble.awaitServing();
            writers.awaitProgress();
        }
        writers.pauseAndVerify(ensemble);
        writers.close();
        Eventually.passes("every server deletes the ephemeral znodes", () -> {
            for (Member member : ensemble.members()) {
                assertThat(TreeImage.through(member).znodes().values())
                        .allMatch(znode -> znode.stat().getEphemeralOwner() == 0);
            }
        });
        Agreement.stopAndAssertSameData(ensemble);
    }
}
