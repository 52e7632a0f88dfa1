package io.quorate.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Stalls;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.harness.Worker;
import io.quorate.acceptance.load.Ledger;
import io.quorate.acceptance.load.Writers;
import java.time.Duration;
import java.util.List;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.data.ACL;

/// A {@link Ledger} whose session and whose witness must keep their connections.
final class WriterLoad implements Load {
    static final List<ACL> OPEN = Ids.OPEN_ACL_UNSAFE;

    /// The long check has more requests in flight at each change, and takes more CPU time for it.
    private static final Duration PAUSE = Boolean.getBoolean("tests.long") ? Worker.PAUSE : Writers.PAUSE;

    private final StockClient client;
    private final StockClient witness;
    private final Runnable witnessCheck;
    private final Worker worker;

    /// @param witness observes the writes with a persistent watch
    WriterLoad(StockClient client, StockClient witness, String name, List<ACL> acl, int valueBytes) throws Exception {
        this.client = client;
        this.witness = witness;
        Ledger ledger = Ledger.undisturbed(name, client, acl, valueBytes);
        witnessCheck = ledger.watchFrom(witness);
        worker = new Worker(name, new Stalls(), PAUSE, ledger::write);
    }

    @Override
    public void awaitProgress() {
        worker.awaitProgress(2);
    }

    @Override
    public void finish() throws Exception {
        worker.pause();
        witnessCheck.run();
        assertUndisturbed(client);
        assertUndisturbed(witness);
    }

    /// Asserts that the session still has its first connection.
    static void assertUndisturbed(StockClient client) throws Exception {
        assertThat(client.zk().exists("/", false)).isNotNull();
        assertThat(client.events().states())
                .containsOnlyOnce(KeeperState.SyncConnected)
                .doesNotContain(KeeperState.Disconnected);
    }

    @Override
    public void close() {
        worker.close();
    }
}
