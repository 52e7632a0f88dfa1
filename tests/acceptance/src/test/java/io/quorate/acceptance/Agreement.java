package io.quorate.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.ApacheReader.Restored;
import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Member;
import java.util.List;

/// Asserts that all servers of an ensemble have the same data.
public final class Agreement {
    private Agreement() {}

    /// Compares the trees that the running servers show to a client. There must be no concurrent writes.
    public static TreeImage assertSameTrees(Ensemble ensemble) throws Exception {
        List<Member> members = ensemble.running();
        TreeImage first = TreeImage.through(members.getFirst());
        for (Member member : members) {
            assertThat(first.differences(TreeImage.through(member)))
                    .as("%s / %s", members.getFirst(), member)
                    .isEmpty();
        }
        return first;
    }

    /// Loads each server's files with ZooKeeper's classes and compares the result with `image`. The servers must be
    /// stopped.
    public static void assertFilesMatch(Ensemble ensemble, TreeImage image) throws Exception {
        assertFilesMatch(ensemble.members(), image);
    }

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
