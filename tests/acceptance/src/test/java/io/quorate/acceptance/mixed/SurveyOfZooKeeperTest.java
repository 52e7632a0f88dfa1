package io.quorate.acceptance.mixed;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Archive;
import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.OnTestbed;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// `quorate recover` and `quorate restore` ask the other members on their election ports.
@Tag("long")
final class SurveyOfZooKeeperTest extends OnTestbed {
    @Test
    void zooKeeperStillElectsAfterItWasAsked() throws Exception {
        Ensemble ensemble = testbed.ensemble(3, Flavor.APACHE, Map.of("standaloneEnabled", "false"))
                .startLedBy(3);
        ensemble.member(1).kill();

        var outcome = Archive.script("quorate", "recover", ensemble.member(1).config(), "--yes", "--allow-empty")
                .run();

        assertThat(outcome.err()).contains("The ensemble has a leader");
        ensemble.member(3).kill();
        ensemble.member(1).start();
        ensemble.awaitServing();
    }
}
