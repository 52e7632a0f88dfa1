package io.quorate.acceptance.mixed;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Agreement;
import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flood;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.harness.Testbed;
import io.quorate.acceptance.harness.TreeImage;
import io.quorate.acceptance.harness.UncommittedTxn;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// How a leader synchronizes a learner that is ahead or behind. Servers 1 and 2 have the leader's flavor, and
/// server 3 the learner's. Server 3 leads at first, so that it can log an uncommitted txn.
final class Synchronization {
    static final String AHEAD = "a follower returns with a txn that was never committed";
    static final String A_LITTLE = "a follower returns after it has missed 10 txns";
    static final String MUCH = "a follower returns after it has missed 700 txns (more than ZooKeeper caches)";
    static final String ALL = "a follower returns with an empty disk, and the leader has no old logs";

    static final List<String> SITUATIONS = List.of(AHEAD, A_LITTLE, MUCH, ALL);

    /// A log rolls after 1000 to 2000 txns: never before the last situation, and always within it. For the
    /// last key, see {@link UncommittedTxn#leaveAtLeader}.
    static final Map<String, String> SETTINGS =
            Map.of("commitLogCount", "500", "snapCount", "2000", "leaderTimeoutMillis", "0");

    /// Both flavors log this when a synchronization begins, followed by its kind.
    private static final String BEGIN = "Peer state changed: following - synchronization - ";

    private static final int MORE_THAN_IN_MEMORY = 700;
    private static final int UNTIL_LOGS_HAVE_ROLLED = 1_500;

    private final Ensemble ensemble;
    private final Member learner;

    private Synchronization(Ensemble ensemble) {
        this.ensemble = ensemble;
        learner = ensemble.member(3);
    }

    /// Returns the kind of synchronization in each situation: `diff`, `trunc` or `snap`. Fails if the learner ends
    /// up with different data.
    ///
    /// @param ensemble processes, led by server 3
    static Map<String, String> kinds(Ensemble ensemble) throws Exception {
        return new Synchronization(ensemble).all();
    }

    private Map<String, String> all() throws Exception {
        Map<String, String> kinds = new LinkedHashMap<>();
        kinds.put(AHEAD, ahead());
        try (StockClient client = StockClient.connect(ensemble.leader())) {
            learner.stop();
            Flood.create(client.zk(), "/a-little", 10);
            kinds.put(A_LITTLE, comeBack());
            learner.kill();
            Flood.create(client.zk(), "/much", MORE_THAN_IN_MEMORY);
            kinds.put(MUCH, comeBack());
            learner.stop();
            Testbed.remove(learner.versionTwo());
            Flood.create(client.zk(), "/until-logs-have-rolled", UNTIL_LOGS_HAVE_ROLLED);
            kinds.put(ALL, comeBack());
        }
        TreeImage image = Agreement.stopAndAssertSameData(ensemble);
        assertThat(image.znodes()).containsKey("/committed").doesNotContainKey(UncommittedTxn.PATH);
        return kinds;
    }

    private String ahead() throws Exception {
        StockClient.createThrough(learner, "/committed");
        TreeImage _ = Agreement.assertSameTrees(ensemble);
        UncommittedTxn.leaveAtLeader(ensemble);
        // No client connects yet: once the new epoch has txns, a leader would not choose TRUNC.
        return comeBack();
    }

    /// Starts the learner, checks its data and returns the kind of synchronization.
    private String comeBack() throws Exception {
        int linesRead = learner.logLines().size();
        learner.start();
        ensemble.awaitServing();
        TreeImage _ = Agreement.assertSameTrees(ensemble);
        List<String> kinds = learner.logLines().stream()
                .skip(linesRead)
                .filter(line -> line.contains(BEGIN))
                .map(line -> line.substring(line.indexOf(BEGIN) + BEGIN.length()))
                .toList();
        // The first attempt must succeed.
        assertThat(kinds).as("kinds of synchronization that %s logs", learner).hasSize(1);
        return kinds.getFirst();
    }
}
