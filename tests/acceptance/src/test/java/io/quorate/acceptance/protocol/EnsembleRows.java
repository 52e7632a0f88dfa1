package io.quorate.acceptance.protocol;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.harness.Testbed;
import io.quorate.acceptance.load.Parallel;
import io.quorate.harness.Eventually;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Watcher.Event.KeeperState;

/// The rows that need an ensemble of two: local sessions, and read-only mode after one server is killed.
///
/// @param onLocalSession observed while both servers ran
/// @param survivors the remaining server of each ensemble
record EnsembleRows(Row onLocalSession, ServerPair survivors) {
    private static final int TIMEOUT_MILLIS = 20_000;

    static EnsembleRows of(Testbed testbed) throws Exception {
        Ensemble apaches = two(testbed, Flavor.APACHE);
        Ensemble ours = two(testbed, Flavor.QUORATE);
        ServerPair first = new ServerPair(apaches.member(1), ours.member(1));
        Code code = Code.EPHEMERALONLOCALSESSION;
        Row onLocalSession = first.row(code.name(), code.intValue(), EnsembleRows::asksForAnEphemeral);
        apaches.member(2).kill();
        ours.member(2).kill();
        Parallel.forEach(
                List.of(first.apache(), first.quorate()),
                survivor -> Eventually.holds(
                        survivor + " is read-only", () -> survivor.ask("isro").equals("ro")));
        return new EnsembleRows(onLocalSession, first);
    }

    private static Ensemble two(Testbed testbed, Flavor flavor) {
        Ensemble ensemble = testbed.ensemble(2, flavor, Map.of("localSessionsEnabled", "true"));
        // Apache's server takes this as a system property only.
        ensemble.members().forEach(member -> member.setProperty("readonlymode.enabled", "true"));
        return ensemble.start();
    }

    private static String asksForAnEphemeral(Member server) throws Exception {
        try (StockClient client = StockClient.connect(server)) {
            return created(client, CreateMode.EPHEMERAL);
        }
    }

    static String reads(Member server) {
        reader(server).close();
        return RawClient.SUCCESS;
    }

    static String writes(Member server) throws Exception {
        try (StockClient client = reader(server)) {
            return created(client, CreateMode.PERSISTENT);
        }
    }

    private static StockClient reader(Member server) {
        StockClient client = StockClient.readOnlyAllowed(server.address(), TIMEOUT_MILLIS);
        client.awaitEvent(KeeperState.ConnectedReadOnly);
        return client;
    }

    private static String created(StockClient client, CreateMode mode) throws InterruptedException {
        try {
            return "done: " + client.create("/left", mode);
        } catch (KeeperException e) {
            return RawClient.error(e.code().intValue());
        }
    }
}
