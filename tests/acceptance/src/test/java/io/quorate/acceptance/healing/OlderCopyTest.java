package io.quorate.acceptance.healing;

import static io.quorate.acceptance.harness.Flavor.QUORATE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Agreement;
import io.quorate.acceptance.harness.DataFiles;
import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flood;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.harness.TreeImage;
import io.quorate.harness.Eventually;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Servers are started on older copies of their data directories. For a loss that no server can notice in time, see
/// the test of its runbook.
final class OlderCopyTest extends OnTestbed {
    /// Several rounds of an election.
    private static final Duration A_WHILE = Duration.ofSeconds(1);

    @Test
    void aFollowerWithAnOlderCopyDoesNotElectAServerThatHasLagged() throws Exception {
        Ensemble ensemble = testbed.ensemble(3, QUORATE, Map.of()).startLedBy(3);
        Member lagging = ensemble.member(1);
        Member restored = ensemble.member(2);
        Member leader = ensemble.member(3);
        Path copy = copyWhileStopped(restored);
        Flood.createThrough(List.of(leader), "/seen", 1);
        awaitMarks(ensemble);
        lagging.stop();
        Flood.createThrough(List.of(leader), "/acknowledged", 30);
        TreeImage acknowledged = Agreement.assertSameTrees(ensemble);
        ensemble.stop();
        new DataFiles(copy).copyTo(restored.dataDirectory());

        lagging.start();
        restored.start();

        Eventually.passes("it says so", () -> assertThat(restored.ask("cond")).contains("older copy"));
        Eventually.stays(
                "no server serves",
                A_WHILE,
                () -> lagging.mode().isEmpty() && restored.mode().isEmpty());
        leader.start();
        ensemble.awaitServing();
        assertThat(Agreement.assertSameTrees(ensemble).differences(acknowledged))
                .isEmpty();
    }

    @Test
    @Tag("long")
    void anEnsembleGoesOnFromCopiesOfDifferentMoments() throws Exception {
        Ensemble ensemble = testbed.ensemble(3, QUORATE, Map.of()).start();
        for (Member member : ensemble.members()) {
            Flood.createThrough(List.of(member), "/before" + member.id(), 1);
            awaitMarks(ensemble);
            Path _ = copyWhileStopped(member);
            ensemble.awaitServing();
        }
        Flood.createThrough(List.of(ensemble.member(1)), "/undone", 1);
        ensemble.stop();
        for (Member member : ensemble.members()) {
            new DataFiles(copyOf(member)).copyTo(member.dataDirectory());
        }

        ensemble.start();

        try (StockClient client = StockClient.connect(ensemble)) {
            assertThat(client.zk().getChildren("/", false))
                    .containsExactlyInAnyOrder("zookeeper", "before1", "before2", "before3");
        }
        for (Member member : ensemble.members()) {
            assertThat(member.ask("cond")).doesNotContain("writes_lost");
        }
    }

    private Path copyOf(Member member) {
        return testbed.directory().resolve("copy-" + member.id());
    }

    private Path copyWhileStopped(Member member) {
        member.stop();
        member.data().copyTo(copyOf(member));
        member.start();
        var _ = member.awaitServing();
        return copyOf(member);
    }

    /// When the writes have ended, all servers come to know the same marks.
    private static void awaitMarks(Ensemble ensemble) throws Exception {
        TreeImage _ = Agreement.assertSameTrees(ensemble);
        Eventually.passes("the servers have the same progress", () -> {
            List<byte[]> files = ensemble.members().stream()
                    .map(member -> DataFiles.content(member.versionTwo().resolve("progress")))
                    .toList();
            assertThat(files).allSatisfy(file -> assertThat(file).isEqualTo(files.getFirst()));
        });
    }
}
