package io.quorate.acceptance.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.StockClient;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.Watcher.Event.KeeperState;

/// Provokes each state that ZooKeeper's client reports to watchers.
final class States {
    private States() {}

    static List<Row> rows(ServerPair pair, EnsembleRows left) throws Exception {
        Map<KeeperState, ServerPair.Trial> trials = trials();
        List<Row> rows = new ArrayList<>();
        for (KeeperState state : KeeperState.values()) {
            ServerPair.Trial trial = trials.get(state);
            String number = String.valueOf(state.getIntValue());
            if (state == KeeperState.ConnectedReadOnly) {
                rows.add(left.survivors().row(state.name(), number, EnsembleRows::reads));
                continue;
            }
            rows.add(
                    trial == null
                            ? new Row(state.name(), number, Row.NOT_TRIED, Row.NOT_TRIED, "")
                            : pair.row(state.name(), number, trial));
        }
        return rows;
    }

    private static Map<KeeperState, ServerPair.Trial> trials() {
        Map<KeeperState, ServerPair.Trial> trials = new EnumMap<>(KeeperState.class);
        trials.put(KeeperState.SyncConnected, server -> {
            try (StockClient client = StockClient.connect(server)) {
                return seen(client, KeeperState.SyncConnected);
            }
        });
        trials.put(KeeperState.AuthFailed, server -> {
            try (StockClient client = StockClient.connect(server)) {
                client.zk().addAuthInfo("nothing", "x".getBytes(UTF_8));
                return seen(client, KeeperState.AuthFailed);
            }
        });
        trials.put(KeeperState.Expired, States::expired);
        trials.put(KeeperState.Disconnected, States::disconnected);
        trials.put(KeeperState.Closed, server -> {
            StockClient client = StockClient.connect(server);
            client.close();
            return seen(client, KeeperState.Closed);
        });
        return trials;
    }

    /// Another client closes the session.
    private static String expired(Member server) {
        try (StockClient client = StockClient.connect(server)) {
            try (StockClient other = client.attachAt(server)) {
                other.awaitConnected();
            }
            return seen(client, KeeperState.Expired);
        }
    }

    /// Another client takes over the session.
    private static String disconnected(Member server) {
        try (StockClient client = StockClient.connect(server);
                StockClient other = client.attachAt(server)) {
            other.awaitConnected();
            return seen(client, KeeperState.Disconnected);
        }
    }

    private static String seen(StockClient client, KeeperState state) {
        client.awaitEvent(state);
        return RawClient.SUCCESS;
    }
}
