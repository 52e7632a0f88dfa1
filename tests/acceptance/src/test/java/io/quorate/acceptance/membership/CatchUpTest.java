package io.quorate.acceptance.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Agreement;
import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Flood;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.harness.Testbed;
import io.quorate.acceptance.harness.TreeImage;
import io.quorate.acceptance.harness.Variants;
import io.quorate.harness.Eventually;
import io.quorate.harness.Mode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A server that was down, behind or ahead ends up with the same data as its peers.
final class CatchUpTest extends OnTestbed {
    @Test
    void aFollowerCatchesUpAfterTenTxnsAndAfterAThousandAndWithAnEmptyDisk() throws Exception {
        // Smaller than the usual 500, so that a thousand txns are more than the leader keeps in memory.
        Ensemble ensemble = testbed.ensemble(3, Map.of("commitLogCount", "200")).start();
        Member away = ensemble.followers().getFirst();
        try (StockClient client = StockClient.connect(ensemble.leader())) {
            Flood.create(client.zk(), "/before", 100);
            away.stop();
            Flood.create(client.zk(), "/ten", 10);
            away.start();
            ensemble.awaitServing();
            TreeImage _ = Agreement.assertSameTrees(ensemble);

            away.kill();
            Flood.create(client.zk(), "/thousand", 1_000);
            away.start();
            ensemble.awaitServing();
            TreeImage _ = Agreement.assertSameTrees(ensemble);

            away.stop();
            Testbed.remove(away.versionTwo());
            away.start();
            ensemble.awaitServing();
        }
        TreeImage image = Agreement.stopAndAssertSameData(ensemble);
        assertThat(image.znodes()).hasSize(1 + 100 + 10 + 1_000);
    }

    static List<Flavor> learners() {
        return Variants.of(List.of(Flavor.APACHE), List.of(Flavor.QUORATE));
    }

    /// After their restart, the peers no longer have the missed txns in memory. A few large znodes make a snapshot
    /// expensive.
    @ParameterizedTest
    @MethodSource("learners")
    void txnsNoLongerInMemoryComeFromTheLogAndNotAsASnapshot(Flavor learner) throws Exception {
        List<Flavor> flavors = List.of(Flavor.QUORATE, Flavor.QUORATE, learner);
        Ensemble ensemble = testbed.ensemble(flavors, Map.of("snapCount", "200", "commitLogCount", "500"))
                .startLedBy(2);
        Member away = ensemble.member(3);
        List<Member> others = List.of(ensemble.member(1), ensemble.member(2));
        try (StockClient client = StockClient.connect(ensemble.leader())) {
            for (String path : List.of("/a", "/b", "/c")) {
                client.create(path, new byte[800_000]);
            }
            Flood.create(client.zk(), "/before", 500);
            // The first log file records no previous zxid, so the learner must get beyond it before it stops.
            Eventually.holds("the peers have begun a second log file", () -> {
                client.zk().setData("/before", new byte[0], -1);
                return others.stream().allMatch(member -> member.data().logs().size() > 1);
            });
            client.zk().setData("/before", new byte[0], -1);
            TreeImage _ = Agreement.assertSameTrees(ensemble);
            away.stop();
            Flood.create(client.zk(), "/missed", 1_000);
        }
        others.forEach(Member::stop);
        others.forEach(Member::start);
        ensemble.awaitServing();
        away.start();
        ensemble.awaitServing();
        List<String> ways = ensemble.leader().logLines().stream()
                .filter(line -> line.contains("Server 3 is synchronized"))
                .toList();
        assertThat(ways).noneMatch(line -> line.contains("(snap"));
        assertThat(ways.getLast()).contains("diff of the txns after", "in the log files");
        assertThat(Agreement.stopAndAssertSameData(ensemble).znodes()).containsKeys("/missed/999-");
    }

    @Test
    @Tag("long")
    void aFollowerCatchesUpAfterAHundredThousandTxns() throws Exception {
        Ensemble ensemble = testbed.ensemble(3, Map.of("snapCount", "30000")).start();
        Member away = ensemble.followers().getFirst();
        try (StockClient client = StockClient.connect(ensemble.leader())) {
            Flood.create(client.zk(), "/before", 1_000);
            away.kill();
            Flood.create(client.zk(), "/away", 100_000);
            away.start();
            ensemble.awaitServing();
        }
        TreeImage image = Agreement.stopAndAssertSameData(ensemble);
        assertThat(image.znodes()).hasSize(1 + 1_000 + 100_000);
    }

    @Test
    void aFrozenLeaderIsReplacedAfterSyncLimitAndComesBackAsAFollower() throws Exception {
        Ensemble ensemble = testbed.ensemble(3, Map.of("syncLimit", "2", "leaderTimeoutMillis", "0"));
        Member old = ensemble.member(3).asProcess();
        ensemble.startLedBy(3);
        List<Member> others = ensemble.followers();
        try (StockClient client = StockClient.connect(Ensemble.connectString(others), 20_000)) {
            client.create("/before");
            old.freeze();
            Member next = Ensemble.leaderAmong(others);
            client.awaitConnected();
            // setData can be retried after a lost reply; a create would fail the second time.
            Eventually.passes(
                    "the session goes on",
                    () -> client.zk().setData("/before", "after".getBytes(StandardCharsets.US_ASCII), -1));
            old.thaw();
            old.awaitMode(Mode.FOLLOWER);
            assertThat(next.mode()).contains(Mode.LEADER);
        }
        assertThat(Agreement.assertSameTrees(ensemble).znodes())
                .hasEntrySatisfying("/before", znode -> assertThat(znode.data()).isEqualTo("after"));
    }
}
