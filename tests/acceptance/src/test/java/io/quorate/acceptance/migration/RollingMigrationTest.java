package io.quorate.acceptance.migration;

import static io.quorate.acceptance.harness.Flavor.APACHE;
import static io.quorate.acceptance.harness.Flavor.QUORATE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.Agreement;
import io.quorate.acceptance.TreeImage;
import io.quorate.acceptance.harness.Archive;
import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.Testbed;
import io.quorate.harness.Mode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Three ZooKeeper servers are replaced by Quorate and back, one by one on the same files, under the load of
/// several client libraries. A plain rolling restart comes first, for comparison. `target/rolling-migration.txt`
/// lists the clients' longest waits; for realistic figures, run with `-Dacceptance.processes=true`.
final class RollingMigrationTest {
    private static final Path REPORT = Archive.TARGET.resolve("rolling-migration.txt");

    @RegisterExtension
    final Testbed testbed = new Testbed();

    /// In which order servers are replaced.
    private interface Order {
        List<Member> of(Ensemble ensemble);
    }

    @Test
    void clientsLoseNothingInARollingMigration() throws Exception {
        // The leader comes last, as operators do it.
        migrate(
                ensemble -> {
                    var order = new ArrayList<>(ensemble.followers());
                    order.add(ensemble.leader());
                    return order;
                },
                1);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    @Tag("long")
    void clientsLoseNothingInRepeatedMigrationsInAnyOrder(long seed) throws Exception {
        var random = new Random(seed);
        migrate(
                ensemble -> {
                    var order = new ArrayList<>(ensemble.members());
                    Collections.shuffle(order, random);
                    return order;
                },
                3);
    }

    private void migrate(Order order, int times) throws Exception {
        // A small snapCount, so that snapshots are taken during the migration.
        Ensemble ensemble = testbed.ensemble(List.of(APACHE, APACHE, APACHE), Map.of("snapCount", "700"))
                .start();
        var board = new ProgressDisplay(ensemble);
        var traffic = testbed.closing(new Traffic(ensemble, testbed.directory()));
        traffic.awaitProgress();
        var _ = traffic.takeLongestStalls();
        for (int i = 0; i < times; i++) {
            replaceAll(order.of(ensemble), APACHE, new Phase(ensemble, traffic, board, "Apache restarted"));
            replaceAll(order.of(ensemble), QUORATE, new Phase(ensemble, traffic, board, "to Quorate"));
            replaceAll(order.of(ensemble), APACHE, new Phase(ensemble, traffic, board, "back to Apache"));
        }
        traffic.pause();
        TreeImage image = Agreement.assertSameTrees(ensemble);
        traffic.verify(image);
        board.show(traffic.done() + " times a client succeeded: nothing is lost, no session, no lock, no news");
        Files.write(REPORT, board.table());
        traffic.close();
        Agreement.stopAndAssertSameData(ensemble);
    }

    /// One pass over all servers.
    private record Phase(Ensemble ensemble, Traffic traffic, ProgressDisplay board, String phase) {
        void show(String now) {
            board.show(phase + ": " + now);
        }
    }

    private static void replaceAll(List<Member> order, Flavor flavor, Phase going) {
        for (Member member : order) {
            replace(member, flavor, going);
        }
        going.board.ended(going.phase, going.traffic.takeLongestStalls());
        assertThat(going.ensemble.members())
                .allSatisfy(member -> assertThat(member.mode())
                        .hasValueSatisfying(mode -> assertThat(mode).isIn(Mode.LEADER, Mode.FOLLOWER)));
    }

    private static void replace(Member member, Flavor flavor, Phase going) {
        going.show("server " + member.id() + " stops");
        member.stop();
        going.board.replaced(member, flavor);
        going.show("server " + member.id() + " starts");
        member.start(flavor);
        going.ensemble.awaitServing();
        going.show("server " + member.id() + " is back");
        going.traffic.awaitProgress();
    }
}
