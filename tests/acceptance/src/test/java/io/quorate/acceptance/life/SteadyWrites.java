package io.quorate.acceptance.life;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.harness.Eventually;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zookeeper.ZooKeeper;

/// Kills servers in the middle of writes.
final class SteadyWrites {
    private static final int IN_FLIGHT = 8;

    private SteadyWrites() {}

    /// Returns the last version of `path` that was acknowledged.
    static int killDuring(Ensemble ensemble, String path) throws Exception {
        AtomicInteger acknowledged = new AtomicInteger();
        try (StockClient client = StockClient.connect(ensemble.running())) {
            client.create(path);
            for (int i = 0; i < IN_FLIGHT; i++) {
                write(client.zk(), path, acknowledged);
            }
            Eventually.holds("writes are acknowledged", () -> acknowledged.get() > 500);
            ensemble.killAll();
        }
        return acknowledged.get();
    }

    private static void write(ZooKeeper client, String path, AtomicInteger acknowledged) {
        client.setData(
                path,
                new byte[100],
                -1,
                (code, _, _, stat) -> {
                    if (code == 0) {
                        acknowledged.set(stat.getVersion());
                        write(client, path, acknowledged);
                    }
                },
                null);
    }
}
