package io.quorate.acceptance.migration;

import static io.quorate.acceptance.harness.Flavor.APACHE;
import static io.quorate.acceptance.harness.Flavor.QUORATE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Agreement;
import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.harness.Worker;
import io.quorate.acceptance.load.Load;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import org.apache.zookeeper.CreateMode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Three ZooKeeper servers are replaced by Quorate and back, one by one on the same files, under the load of
/// several client libraries.
final class RollingMigrationTest extends OnTestbed {
    /// A typical session timeout.
    private static final int SESSION_MILLIS = 18_000;

    /// Snapshots are taken during the migration, and no container is deleted while the trees are compared.
    private static final Map<String, String> SETTINGS =
            Map.of("snapCount", "300", "znode.container.checkIntervalMs", "86400000");

    private Ensemble ensemble;
    private ProgressDisplay display;
    private Load load;
    private Kazoo kazoo;

    @BeforeEach
    void start() throws Exception {
        ensemble = testbed.ensemble(3, APACHE, SETTINGS).start();
        display = new ProgressDisplay(ensemble);
        kazoo = testbed.closing(Kazoo.start(ensemble, SESSION_MILLIS, testbed.directory()));
        load = testbed.closing(Load.withLongSessions(ensemble));
        load.resume();
        kazoo.ask("progress");
    }

    /// The leader comes last, as operators do it.
    @Test
    void clientsLoseNothingInARollingMigration() throws Exception {
        migrate(1, members -> Collections.swap(members, members.indexOf(ensemble.leader()), 2));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    @Tag("long")
    void clientsLoseNothingInRepeatedMigrationsInAnyOrder(long seed) throws Exception {
        var random = new Random(seed);
        migrate(3, members -> Collections.shuffle(members, random));
    }

    private void migrate(int times, Consumer<List<Member>> reorder) throws Exception {
        List<Long> sessions = load.sessionIds();
        StockClient idle = testbed.closing(StockClient.connect(ensemble.connectString(), SESSION_MILLIS));
        idle.create("/idle", CreateMode.EPHEMERAL);
        if (ProgressDisplay.IS_SHOWN) {
            // A plain rolling restart, to compare the waits with.
            replaceAll("Apache restarted", APACHE, reorder);
        }
        for (int i = 0; i < times; i++) {
            replaceAll("to Quorate", QUORATE, reorder);
            replaceAll("back to Apache", APACHE, reorder);
        }

        kazoo.ask("pause");
        load.pause();
        load.awaitSettled();
        load.verify(Agreement.assertSameTrees(ensemble));
        assertThat(load.sessionIds()).isEqualTo(sessions);
        Worker.retry(idle, () -> idle.assertOwns("/idle"));
        display.show("No write, session, lock or watch event is lost");
        // Otherwise the sessions could expire while the servers are compared.
        kazoo.ask("end");
        load.close();
        idle.close();
        Agreement.stopAndAssertSameData(ensemble);
    }

    private void replaceAll(String phase, Flavor flavor, Consumer<List<Member>> reorder) {
        var order = new ArrayList<>(ensemble.members());
        reorder.accept(order);
        for (Member member : order) {
            String step = phase + ": server " + member.id();
            display.show(step + " stops");
            member.stop();
            display.replaced(member, flavor);
            display.show(step + " starts");
            member.start(flavor);
            member.awaitServing();
            ensemble.awaitServing();
            display.show(step + " is back");
            load.awaitProgress();
            kazoo.ask("progress");
        }
        Map<String, Duration> stalls = load.takeLongestStalls();
        stalls.put("kazoo", kazoo.takeLongestStall());
        display.ended(phase, stalls);
    }
}
