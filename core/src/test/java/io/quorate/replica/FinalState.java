package io.quorate.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.tree.Tree;
import java.util.Collection;
import java.util.List;

/// The checks at the end of a random schedule.
final class FinalState {
    private FinalState() {}

    /// Whether the servers have logged and applied the same txns.
    static boolean hasConverged(Collection<TestEnsemble.Server> servers) {
        return TestEnsemble.agree(
                servers,
                server -> List.of(server.disk.last(), server.running().status().zxid()));
    }

    /// Asserts that the servers have the same tree on disk, with all acknowledged writes.
    static void check(TestEnsemble ensemble, Collection<TestEnsemble.Server> servers, int seed) {
        Tree tree = servers.iterator().next().disk.recover().tree();
        for (TestClient client : ensemble.clients) {
            assertThat(client.acknowledged)
                    .as("seed %d:\n%s", seed, ensemble.traceTail())
                    .allMatch(path -> tree.find(path) != null);
        }
        for (TestEnsemble.Server server : servers) {
            assertThat(server.disk.recover().tree().digest())
                    .as("seed %d: digest of %s", seed, server.id)
                    .isEqualTo(tree.digest());
        }
    }
}
