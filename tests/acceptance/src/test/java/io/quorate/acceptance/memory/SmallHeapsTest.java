package io.quorate.acceptance.memory;

import static io.quorate.acceptance.harness.Flavor.APACHE;
import static io.quorate.acceptance.harness.Flavor.QUORATE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.harness.Command;
import io.quorate.harness.Eventually;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.zookeeper.ZKUtil;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Processes whose heaps are small for their tree.
@Tag("long")
final class SmallHeapsTest extends OnTestbed {
    private static final byte[] VALUE = new byte[60_000];

    /// On a busy machine, collecting such a heap can take longer than the default. The leader would be replaced, and
    /// would disconnect the writer while it loads its tree again.
    private static final Map<String, String> SETTINGS = Map.of("leaderTimeoutMillis", "8000");

    private static void write(Member member, String parent, int megabytes) throws Exception {
        try (StockClient client = StockClient.connect(member)) {
            client.create(parent);
            for (int i = 0; i < (megabytes << 20) / VALUE.length; i++) {
                client.create(parent + "/" + i, VALUE);
            }
        }
    }

    @Test
    void migrateRefusesAndServersThatAreReplacedByHandStillGrow() throws Exception {
        Ensemble ensemble = testbed.ensemble(List.of(APACHE, APACHE, APACHE), SETTINGS);
        ensemble.members().forEach(member -> member.setEnvironment("_JAVA_OPTIONS", "-Xmx256m"));
        ensemble.start();
        write(ensemble.leader(), "/old", 140);

        String servers = ensemble.connectString();
        assertThat(testbed.quorate("doctor", "--server", servers).out()).containsPattern("ZK_SERVER_HEAP=29\\d");
        Command.Outcome check =
                testbed.quorate("migrate", "--check", "--server", servers, "--stop", "false", "--start", "false");
        assertThat(check.out()).containsPattern("ZK_SERVER_HEAP=29\\d").contains("Not ready");

        for (Member member : ensemble.members()) {
            member.stop();
            member.configure("forceSnapshotSync=true");
            member.start(QUORATE);
            ensemble.awaitServing();
        }
        write(ensemble.leader(), "/new", 15);
        Member follower = ensemble.followers().getFirst();
        assertThat(follower.ask("cond")).contains("heap_low", "ZK_SERVER_HEAP=");

        // Two trees of this size do not fit into the heap.
        int lines = follower.logLines().size();
        follower.kill();
        write(ensemble.leader(), "/missed", 1);
        follower.start(QUORATE);
        follower.awaitServing();
        assertThat(follower.logAfter(lines)).contains("Installed the snapshot");
        FloodedServersTest.assertAlive(ensemble);
    }

    @Test
    void aSmallObserverStopsServingWhileTheEnsembleGrows() throws Exception {
        Ensemble ensemble =
                testbed.ensemble(new Ensemble.Plan(Collections.nCopies(4, QUORATE), 4, Set.of(4)), SETTINGS);
        ensemble.members().forEach(member -> member.setEnvironment("ZK_SERVER_HEAP", member.id() == 4 ? "64" : "512"));
        ensemble.start();
        Member observer = ensemble.member(4);

        write(ensemble.leader(), "/kept", 15);
        observer.awaitServing();
        write(ensemble.leader(), "/large", 60);
        Eventually.holds(
                "the observer has measured a snapshot, and names the heap for it",
                Duration.ofMinutes(3),
                () -> observer.ask("cond").matches("(?s).*heap_full.*ZK_SERVER_HEAP=17\\d.*"));
        assertThat(observer.mode()).isEmpty();

        try (StockClient client = StockClient.connect(ensemble.leader())) {
            assertThat(ZKUtil.deleteRecursive(client.zk(), "/large", 1000)).isTrue();
        }
        Eventually.holds(
                "the observer serves",
                Duration.ofMinutes(3),
                () -> observer.mode().isPresent());
        FloodedServersTest.assertAlive(ensemble);
    }
}
