package io.quorate.acceptance.runbooks;

import static org.apache.zookeeper.CreateMode.PERSISTENT_SEQUENTIAL;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.harness.Eventually;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.zookeeper.KeeperException.NodeExistsException;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The servers start with a snapshot of ZooKeeper in which a parent is at its last sequence number.
@Tag("long")
final class CounterRunbookTest extends OnTestbed {
    @Test
    void aCounterIsRunningOut() throws Exception {
        Ensemble ensemble = testbed.ensemble(3, Flavor.QUORATE, Map.of("admin.enableServer", "true"));
        var runbook = new Runbook("A counter is running out", testbed.closing(new Machines(ensemble)));
        var tree = new DataTree();
        tree.createNode("/app", new byte[0], OPEN_ACL_UNSAFE, 0, -1, 1, 0);
        tree.createNode("/app/queue", new byte[] {7}, OPEN_ACL_UNSAFE, 0, -1, 2, 0);
        tree.createNode("/app/queue/settings", new byte[0], OPEN_ACL_UNSAFE, 0, Integer.MAX_VALUE, 3, 0);
        tree.lastProcessedZxid = 3;
        for (Member member : ensemble.members()) {
            var files = new FileTxnSnapLog(
                    member.dataDirectory().toFile(), member.dataDirectory().toFile());
            var _ = files.save(tree, new ConcurrentHashMap<>(), false);
            files.close();
        }
        ensemble.start();
        Member third = ensemble.member(3);
        Eventually.passes("it begins", () -> assertThat(third.ask("cond")).contains("counter_high"));

        try (StockClient client = StockClient.connect(ensemble)) {
            String last = enqueue(client);
            assertThat(last).endsWith("2147483647");
            assertThatThrownBy(() -> enqueue(client)).isInstanceOf(NodeExistsException.class);
            client.zk().delete(last, -1);

            assertThat(runbook.typeOn(third)).contains("The sequence counter of /app/queue is 2,147,483,647.");
            assertThat(runbook.typeOn(third)).contains("settings");
            String _ = runbook.typeOn(third);
            Eventually.passes("it ends", () -> assertThat(third.ask("cond")).doesNotContain("counter_high"));
            assertThat(runbook.confirmOn(third)).contains("conditions").doesNotContain("counter_high");
            assertThat(enqueue(client)).endsWith("0000000001");
            assertThat(client.zk().getData("/app/queue", false, null)).containsExactly(7);
        }
    }

    private static String enqueue(StockClient client) throws Exception {
        return client.zk().create("/app/queue/job-", new byte[0], OPEN_ACL_UNSAFE, PERSISTENT_SEQUENTIAL);
    }
}
