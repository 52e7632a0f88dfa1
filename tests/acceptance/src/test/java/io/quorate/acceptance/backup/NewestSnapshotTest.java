package io.quorate.acceptance.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.harness.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Guides for backups and migrations restart a server, and then copy only its newest snapshot.
final class NewestSnapshotTest extends OnTestbed {
    private static final int ZNODES = 20;

    /// The snapshot of the large tree is written while the server serves, and a stop waits for it.
    @ParameterizedTest
    @CsvSource({"APACHE, 10, false", "QUORATE, 10, false", "QUORATE, 1000000, true"})
    void aStandaloneServerWritesOneWhenItStarts(Flavor flavor, int valueBytes, boolean stops) throws Exception {
        Member server = testbed.ensemble(1, flavor, Map.of()).member(1);
        server.setDirectories(server.dataDirectory(), server.directory().resolve("logs"));
        server.start();
        var _ = server.awaitServing();
        fill(server, valueBytes);
        server.stop();

        server.start();
        var _ = server.awaitServing();
        if (stops) {
            server.stop();
        }

        assertHasAllZnodes(newestSnapshot(server));
    }

    @Test
    void aRestartedMemberAndANewLeaderWriteOne() throws Exception {
        Ensemble ensemble = testbed.ensemble(3, Map.of()).start();
        Member restarted = ensemble.leader();
        long last = fill(restarted, 10);

        restarted.stop();
        Member leader = ensemble.leader();
        restarted.start();

        for (Member member : new Member[] {leader, restarted}) {
            Eventually.holds(member + " has a new snapshot", () -> zxidOf(newestSnapshot(member)) >= last);
        }
        assertHasAllZnodes(newestSnapshot(leader));
    }

    /// @return the zxid of the last znode
    private static long fill(Member server, int valueBytes) throws Exception {
        try (StockClient client = StockClient.connect(server)) {
            String path = "";
            for (int i = 0; i < ZNODES; i++) {
                path = client.zk().create("/n" + i, new byte[valueBytes], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            }
            return client.zk().exists(path, false).getCzxid();
        }
    }

    private static Path newestSnapshot(Member member) throws IOException {
        try (Stream<Path> files = Files.list(member.versionTwo())) {
            return files.filter(file -> file.getFileName().toString().startsWith("snapshot."))
                    .max(Comparator.comparingLong(NewestSnapshotTest::zxidOf))
                    .orElseThrow();
        }
    }

    private static long zxidOf(Path snapshot) {
        return Long.parseLong(snapshot.getFileName().toString().substring("snapshot.".length()), 16);
    }

    private void assertHasAllZnodes(Path snapshot) throws Exception {
        Member copy = testbed.ensemble(1, Flavor.QUORATE, Map.of()).member(1);
        Files.copy(snapshot, Files.createDirectories(copy.versionTwo()).resolve(snapshot.getFileName()));
        copy.start();
        var _ = copy.awaitServing();
        try (StockClient client = StockClient.connect(copy)) {
            assertThat(client.zk().getChildren("/", false)).hasSize(ZNODES + 1);
        }
    }
}
