package io.quorate.acceptance.harness;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.ApacheReader.Restored;
import io.quorate.harness.Eventually;
import java.util.List;

/// Asserts that all servers of an ensemble have the same data.
public final class Agreement {
    private Agreement() {}

    /// Compares the trees that the running servers show to a client. There must be no concurrent writes.
    public static TreeImage assertSameTrees(Ensemble ensemble) throws Exception {
        List<Member> members = ensemble.running();
        TreeImage first = TreeImage.through(members.getFirst());
        for (Member member : members.subList(1, members.size())) {
            assertThat(first.differences(TreeImage.through(member)))
                    .as("%s / %s", members.getFirst(), member)
                    .isEmpty();
        }
        return first;
    }

    /// Compares the trees, stops the servers, and compares their files with that tree.
    public static TreeImage stopAndAssertSameData(Ensemble ensemble) throws Exception {
        TreeImage image = assertSameTrees(ensemble);
        ensemble.stop();
        assertFilesMatch(ensemble.members(), image);
        return image;
    }

    /// Blocks until every running server has the znode.
    public static void awaitOnAllServers(Ensemble ensemble, String path) {
        for (Member member : ensemble.running()) {
            Eventually.holds(member + " has " + path, () -> {
                try (StockClient client = StockClient.connect(member)) {
                    return client.zk().exists(path, false) != null;
                }
            });
        }
    }

    /// Writes through each server, and waits for each write on all servers.
    public static void assertWritesReachAll(Ensemble ensemble) throws Exception {
        for (Member writer : ensemble.members()) {
            String path = "/from-" + writer.id();
            StockClient.createThrough(writer, path);
            awaitOnAllServers(ensemble, path);
        }
    }

    /// Loads each server's files with ZooKeeper's classes and compares the result with `image`. The servers must be
    /// stopped.
    public static void assertFilesMatch(List<Member> members, TreeImage image) throws Exception {
        for (Member member : members) {
            assertThat(ApacheReader.zxidsInLogs(member))
                    .as("txns in the logs of %s", member)
                    .isNotEmpty();
            assertThat(ApacheReader.readSnapshots(member))
                    .as("snapshots of %s", member)
                    .isPositive();
            Restored restored = ApacheReader.restore(member);
            assertThat(image.differences(restored.image()))
                    .as("shown / files of %s", member)
                    .isEmpty();
        }
    }
}
