package io.quorate.acceptance.mixed;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Agreement;
import io.quorate.acceptance.harness.ApacheReader;
import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Fault;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.harness.TreeImage;
import io.quorate.harness.Eventually;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.zookeeper.CreateMode;

/// Failovers and restarts, after which all servers must have the same data.
final class Failovers {
    private static final Feature DIGESTS = new Feature("tree checksums match at every zxid", Failovers::compareDigests);

    private static final Feature SAME_DATA = new Feature("all servers have the same data", Failovers::agree);

    static final List<Feature> FEATURES = List.of(
            new Feature("a failed leader is replaced", Failovers::killLeaders),
            new Feature("each server is restarted", Failovers::restartEach),
            DIGESTS,
            SAME_DATA);

    /// For each check. `RollingMigrationTest` has the sessions that outlive servers of both flavors.
    static final List<Feature> ESSENTIAL = List.of(DIGESTS, SAME_DATA);

    private static final String MISMATCHES = "zk_digest_mismatches_count\t";

    private Failovers() {}

    /// The features that can be checked with these flavors.
    static List<Feature> of(List<Flavor> flavors) {
        return FEATURES.stream()
                .filter(feature -> !feature.equals(DIGESTS) || flavors.stream().allMatch(Flavor::reportsDigests))
                .toList();
    }

    /// Kills two leaders in a row. In a mixed ensemble the second may be of the other flavor.
    static void killLeaders(Ensemble ensemble) throws Exception {
        try (StockClient client = StockClient.connect(ensemble.connectString(), 60_000)) {
            String kept = client.create("/outlives-leaders", CreateMode.EPHEMERAL);
            for (int i = 0; i < 2; i++) {
                Fault.KILL.hit(ensemble.leader(), ensemble, () -> goesOn(client, kept));
                ensemble.awaitServing();
            }
        }
    }

    private static void restartEach(Ensemble ensemble) throws Exception {
        try (StockClient client = StockClient.connect(ensemble.connectString(), 60_000)) {
            String kept = client.create("/outlives-servers", CreateMode.EPHEMERAL);
            for (Member member : ensemble.members()) {
                Fault.STOP.hit(member, ensemble, () -> goesOn(client, kept));
                ensemble.awaitServing();
            }
        }
    }

    /// Leaders are killed and return as followers.
    private static void compareDigests(Ensemble ensemble) throws Exception {
        for (int i = 0; i < 2; i++) {
            AllKindsOfTxns.writeAndCompare(ensemble);
            ensemble.leader().kill();
            ensemble.start();
        }
        AllKindsOfTxns.writeAndCompare(ensemble);
    }

    private static void goesOn(StockClient client, String kept) {
        Eventually.passes("a write goes through", () -> {
            client.awaitConnected();
            client.create("/goes-on-", CreateMode.PERSISTENT_SEQUENTIAL);
            client.assertOwns(kept);
        });
    }

    /// Stops the servers. Leaders send a digest with each txn, and ZooKeeper's followers count the mismatches.
    private static void agree(Ensemble ensemble) throws Exception {
        Eventually.holds(
                "ephemerals are gone",
                () -> TreeImage.through(ensemble.member(1)).znodes().values().stream()
                        .allMatch(znode -> znode.stat().getEphemeralOwner() == 0));
        TreeImage image = Agreement.assertSameTrees(ensemble);
        for (Member member : ensemble.members()) {
            assertThat(member.ask("mntr").lines().filter(line -> line.startsWith(MISMATCHES)))
                    .as("%s has met with digests that do not agree", member)
                    .allMatch(line -> line.equals(MISMATCHES + "0"));
        }
        ensemble.stop();
        Agreement.assertFilesMatch(ensemble.members(), image);
        Set<Long> digests = new HashSet<>();
        for (Member member : ensemble.members()) {
            digests.add(ApacheReader.restore(member).tree().getTreeDigest());
        }
        assertThat(digests).hasSize(1);
    }
}
