package io.quorate.acceptance.failover;

import static io.quorate.acceptance.failover.Patience.assertAPauseCausesNoElection;
import static io.quorate.acceptance.failover.Patience.awaitWarning;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.HangingDisk;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.harness.Volume;
import io.quorate.harness.Eventually;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Faults that the running ensemble does not notice, and that an election would.
@Tag("long")
final class ElectionHazardsTest extends OnTestbed {
    @Test
    void withABrokenLinkBetweenTheFollowersAShortPauseCausesNoElection() {
        Ensemble ensemble = testbed.proxiedEnsemble(3, Map.of()).asProcesses().start();
        List<Member> followers = ensemble.followers();

        ensemble.proxies().partition(followers.subList(0, 1), followers.subList(1, 2));
        awaitWarning(followers.getFirst(), "which could be elected");

        assertAPauseCausesNoElection(ensemble);
    }

    @Test
    void withAFullDataDirAShortPauseCausesNoElection() throws Exception {
        Ensemble ensemble = testbed.ensemble(3, Map.of()).asProcesses();
        Member full = ensemble.member(1);
        Volume volume = testbed.volume(full, 16 * 1024);
        full.configure("dataLogDir=" + full.directory().resolve("log"));
        ensemble.startLedBy(3);

        volume.fill();
        awaitWarning(full, "dataDir has no room");
        Eventually.passes(
                "the doctor names it",
                () -> assertThat(testbed.quorate("doctor", "-s", full.address()).out())
                        .containsIgnoringWhitespaces("might not get through an election"));

        assertAPauseCausesNoElection(ensemble);
    }

    /// Without writes, the log does not show the speed of any disk.
    @Test
    void withASlowDataDirAShortPauseCausesNoElection() throws Exception {
        Ensemble ensemble = testbed.ensemble(3, Map.of()).asProcesses();
        Member slow = ensemble.member(1);
        var disk = new HangingDisk(slow);
        slow.configure("dataLogDir=" + slow.directory().resolve("log"));
        ensemble.startLedBy(3);
        StockClient.createThrough(slow, "/app");

        disk.slowDown(1_000);
        awaitWarning(slow, "a flush in dataDir");

        assertAPauseCausesNoElection(ensemble);
    }
}
