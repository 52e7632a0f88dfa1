package io.quorate.acceptance.backup;

import static io.quorate.acceptance.harness.Flavor.QUORATE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Archive;
import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Flood;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.harness.TreeImage;
import io.quorate.acceptance.harness.Variants;
import io.quorate.harness.Command;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// `quorate backup` of running ensembles, and servers restored from the backup.
final class BackupTest extends OnTestbed {
    private static final Map<String, String> SETTINGS = Map.of("snapCount", "500");

    private Path archive() {
        return testbed.directory().resolve("backup");
    }

    /// Starts new servers on the output of `quorate restore`.
    private Ensemble restored(int servers, Flavor flavor, String moment) throws Exception {
        Ensemble ensemble = testbed.ensemble(servers, flavor, SETTINGS);
        var arguments = new ArrayList<Object>(List.of("restore", archive(), "--at", moment));
        for (Member member : ensemble.members()) {
            arguments.addAll(List.of("--to", member.dataDirectory()));
        }
        assertThat(testbed.quorate(arguments).succeeded()).contains("znodes as of");
        return ensemble.start();
    }

    /// Other tests back up a Quorate leader, too.
    static List<Flavor> leaders() {
        return Variants.of(List.of(Flavor.APACHE), List.of(QUORATE));
    }

    @ParameterizedTest
    @MethodSource("leaders")
    void anEnsembleComesBackAsItWasAtAnyMoment(Flavor leader) throws Exception {
        Flavor other = leader.other();
        Ensemble ensemble =
                testbed.ensemble(List.of(other, other, leader), SETTINGS).startLedBy(3);
        Object[] backup = {"backup", archive(), "--config", ensemble.member(1).config()};
        TreeImage early;
        String moment;
        try (StockClient client = StockClient.connect(ensemble)) {
            Flood.create(client.zk(), "/before", 1200);
            assertThat(testbed.quorate(backup).succeeded()).contains("In step with the leader", "Complete up to 0x");
            client.create("/mark");
            early = TreeImage.of(client.zk());
            moment = "0x" + Long.toHexString(early.at("/mark").stat().getCzxid());
            // More than a ZooKeeper leader keeps in memory or sends from its log.
            Flood.create(client.zk(), "/after", 1200);
        }
        // The second backup fetches only the new txns.
        assertThat(testbed.quorate(backup).succeeded()).doesNotContain("Received");
        TreeImage late = TreeImage.through(ensemble.member(1));
        ensemble.stop();

        assertThat(testbed.quorate("backup", "verify", archive()).succeeded()).contains("chapter-1: ");
        Ensemble asItWas = restored(3, leader, "end");
        assertThat(TreeImage.through(asItWas.member(2)).differences(late)).isEmpty();
        asItWas.stop();
        Ensemble asItHadBeen = restored(1, other, moment);
        assertThat(TreeImage.through(asItHadBeen.member(1)).differences(early)).isEmpty();
    }

    @Test
    @Tag("long")
    void theCommandGetsTheHeapOfTheServerAndNamesALackOfMemory() throws Exception {
        Ensemble ensemble = testbed.ensemble(3, QUORATE, SETTINGS).start();
        Member first = ensemble.member(1);
        try (StockClient client = StockClient.connect(ensemble)) {
            for (int i = 0; i < 40; i++) {
                client.create("/large" + i, new byte[1_000_000]);
            }
        }
        Files.writeString(first.directory().resolve("java.env"), "SERVER_JVMFLAGS=-Xmx2g\n");
        Command backup = testbed.script("quorate", "backup", archive(), "--config", first.config());

        assertThat(backup.with("ZK_SERVER_HEAP", "32").run().err())
                .contains("out of memory", "ZK_SERVER_HEAP=")
                .doesNotContain("quorum port");
        assertThat(testbed.script("quorate", "backup", archive(), "--config", first.config())
                        .with("CLIENT_JVMFLAGS", "-XX:+PrintCommandLineFlags")
                        .run()
                        .succeeded())
                .contains("MaxHeapSize=" + (2L << 30), "Complete up to");
    }

    /// For pipes: `quorate backup - --config zoo.cfg | gzip > today.gz`.
    @Test
    void aSnapshotOfAnEnsembleGoesToStandardOutput() throws Exception {
        Ensemble ensemble = testbed.ensemble(3, QUORATE, SETTINGS).start();
        Flood.createThrough(ensemble.members(), "/flood", 100);
        Path snapshot = testbed.directory().resolve("snapshot.1");
        String command = Archive.unpackedOnce().resolve("bin/quorate").toString();
        String backup = "'%s' backup - --config '%s' > '%s'"
                .formatted(command, ensemble.member(1).config(), snapshot);
        String _ = Flavor.withTestJvmFlags(Command.of(List.of("bash", "-c", backup)))
                .in(testbed.directory())
                .run()
                .succeeded();
        assertThat(testbed.quorate("snapshot", snapshot, "--below", "/flood").succeeded())
                .contains("children: 99");
    }
}
