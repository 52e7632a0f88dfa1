package io.quorate.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.harness.Testbed;
import io.quorate.harness.Eventually;
import io.quorate.harness.Mode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// A server that was down, behind or ahead ends up with the same data as its peers.
final class CatchUpTest {
    @RegisterExtension
    final Testbed testbed = new Testbed();

    private Ensemble ensemble(Map<String, String> settings) {
        return testbed.ensemble(Collections.nCopies(3, Flavor.underTest()), settings)
                .start();
    }

    private static void create(ZooKeeper zk, String path) throws Exception {
        String _ = zk.create(path, new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }

    @Test
    void aFollowerCatchesUpAfterTenTxnsAndAfterAThousandAndWithAnEmptyDisk() throws Exception {
        // Smaller than the usual 500, so that a thousand txns are more than the leader keeps in memory.
        Ensemble ensemble = ensemble(Map.of("commitLogCount", "200"));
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
        TreeImage image = Agreement.assertSameTrees(ensemble);
        assertThat(image.znodes()).hasSize(1 + 100 + 10 + 1_000);
        ensemble.stop();
        Agreement.assertFilesMatch(ensemble, image);
    }

    /// After their restart, the peers no longer have the missed txns in memory. A few large znodes make a snapshot
    /// expensive.
    @ParameterizedTest
    @EnumSource(names = {"QUORATE", "APACHE"})
    void txnsNoLongerInMemoryComeFromTheLogAndNotAsASnapshot(Flavor learner) throws Exception {
        List<Flavor> flavors = List.of(Flavor.QUORATE, Flavor.QUORATE, learner);
        Ensemble ensemble = testbed.ensemble(flavors, Map.of("snapCount", "200", "commitLogCount", "500"))
                .startLedBy(2);
        Member away = ensemble.member(3);
        List<Member> others = List.of(ensemble.member(1), ensemble.member(2));
        try (StockClient client = StockClient.connect(ensemble.leader())) {
            for (String path : List.of("/a", "/b", "/c")) {
                String _ = client.zk().create(path, new byte[800_000], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            }
            // Enough txns to roll the first log file.
            Flood.create(client.zk(), "/before", 500);
            away.stop();
            Flood.create(client.zk(), "/missed", 1_000);
        }
        others.forEach(Member::stop);
        others.forEach(Member::start);
        ensemble.awaitServing();
        away.start();
        ensemble.awaitServing();
        TreeImage image = Agreement.assertSameTrees(ensemble);
        assertThat(image.znodes()).containsKeys("/missed/999-");
        List<String> ways = ensemble.leader().logLines().stream()
                .filter(line -> line.contains("Server 3 is synchronized"))
                .toList();
        assertThat(ways).noneMatch(line -> line.contains("(snap"));
        assertThat(ways.getLast()).contains("diff of the txns after", "in the log files");
        ensemble.stop();
        Agreement.assertFilesMatch(ensemble, image);
    }

    @Test
    @Tag("long")
    void aFollowerCatchesUpAfterAHundredThousandTxns() throws Exception {
        Ensemble ensemble = ensemble(Map.of("snapCount", "30000"));
        Member away = ensemble.followers().getFirst();
        try (StockClient client = StockClient.connect(ensemble.leader())) {
            Flood.create(client.zk(), "/before", 1_000);
            away.kill();
            Flood.create(client.zk(), "/away", 100_000);
            away.start();
            ensemble.awaitServing();
        }
        TreeImage image = Agreement.assertSameTrees(ensemble);
        assertThat(image.znodes()).hasSize(1 + 1_000 + 100_000);
        ensemble.stop();
        Agreement.assertFilesMatch(ensemble, image);
    }

    @Test
    void anUncommittedTxnIsTruncated() throws Exception {
        Ensemble ensemble = testbed.ensemble(Flavor.underTest()).asProcesses().start();
        Member old = ensemble.leader();
        List<Member> others = ensemble.followers();
        try (StockClient client = StockClient.connect(old)) {
            create(client.zk(), "/committed");
            // The leader logs the next proposal, but gets no ACK.
            others.forEach(Member::freeze);
            client.zk()
                    .create(
                            "/ghost",
                            new byte[0],
                            Ids.OPEN_ACL_UNSAFE,
                            CreateMode.PERSISTENT,
                            (_, _, _, _) -> {},
                            null);
            Eventually.holds("the leader has logged it", () -> logContains(old, "/ghost"));
            old.kill();
            // The proposal is still in the followers' socket buffers, and is lost with them.
            others.forEach(Member::kill);
        }
        ensemble.members().forEach(Member::embed);
        others.forEach(Member::start);
        ensemble.awaitServing();
        try (StockClient client = StockClient.connect(ensemble)) {
            create(client.zk(), "/instead");
        }
        old.start();
        ensemble.awaitServing();
        TreeImage image = Agreement.assertSameTrees(ensemble);
        assertThat(image.znodes()).containsKeys("/committed", "/instead").doesNotContainKey("/ghost");
        ensemble.stop();
        Agreement.assertFilesMatch(ensemble, image);
    }

    private static boolean logContains(Member member, String text) throws Exception {
        try (Stream<Path> files = Files.list(member.versionTwo())) {
            for (Path file : files.filter(path -> path.getFileName().toString().startsWith("log."))
                    .toList()) {
                if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(text)) {
                    return true;
                }
            }
        }
        return false;
    }

    @Test
    void aFrozenLeaderIsReplacedAndComesBackAsAFollower() throws Exception {
        Ensemble ensemble = testbed.ensemble(Collections.nCopies(3, Flavor.underTest()), Map.of("syncLimit", "6"));
        Member old = ensemble.member(3).asProcess();
        ensemble.startLedBy(3);
        List<Member> others = ensemble.followers();
        try (StockClient client = StockClient.connect(Ensemble.connectString(others), 20_000)) {
            create(client.zk(), "/before");
            old.freeze();
            Member next = Eventually.yields(
                    "another leads",
                    () -> others.stream()
                            .filter(member -> member.mode().equals(java.util.Optional.of(Mode.LEADER)))
                            .findFirst());
            client.awaitConnected();
            // setData can be retried after a lost reply; a create would fail the second time.
            Eventually.passes(
                    "the session goes on",
                    () -> client.zk().setData("/before", "after".getBytes(StandardCharsets.US_ASCII), -1));
            old.thaw();
            Eventually.holds("the old leader follows", () -> old.mode().equals(java.util.Optional.of(Mode.FOLLOWER)));
            assertThat(next.mode()).contains(Mode.LEADER);
        }
        assertThat(Agreement.assertSameTrees(ensemble).znodes())
                .hasEntrySatisfying("/before", znode -> assertThat(znode.data()).isEqualTo("after"));
    }
}
