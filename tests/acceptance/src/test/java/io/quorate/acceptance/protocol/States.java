package io.quorate.acceptance.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.load.Parallel;
import io.quorate.harness.Eventually;
import java.util.List;
import org.apache.zookeeper.Watcher.Event.KeeperState;

/// Provokes each state that ZooKeeper's client reports to watchers.
final class States {
    private States() {}

    static List<Row> rows(ServerPair pair, EnsembleRows left) throws Exception {
        return Parallel.map(List.of(KeeperState.values()), state -> switch (state) {
            case ConnectedReadOnly -> left.survivors().row(state.name(), state.getIntValue(), EnsembleRows::reads);
            case SyncConnected, AuthFailed, Expired, Disconnected, Closed ->
                pair.row(state.name(), state.getIntValue(), server -> provoke(state, server));
            default -> Row.untried(state.name(), state.getIntValue());
        });
    }

    private static String provoke(KeeperState state, Member server) throws InterruptedException {
        try (StockClient client = StockClient.connect(server)) {
            switch (state) {
                case AuthFailed -> client.zk().addAuthInfo("nothing", "x".getBytes(UTF_8));
                case Closed -> client.zk().close();
                // Another client takes over the session and closes it, unless the first one has taken it back.
                case Disconnected, Expired ->
                    Eventually.holds("the session is lost", () -> {
                        try (StockClient other = client.attachAt(server)) {
                            Eventually.holds(
                                    "a reply", () -> !other.events().states().isEmpty());
                        }
                        return client.events().states().contains(state);
                    });
                default -> {}
            }
            client.awaitEvent(state);
            return RawClient.SUCCESS;
        }
    }
}
