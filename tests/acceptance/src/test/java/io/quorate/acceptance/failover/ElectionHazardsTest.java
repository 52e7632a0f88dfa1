package io.quorate.acceptance.failover;

import static io.quorate.acceptance.failover.Patience.assertAPauseCausesNoElection;
import static io.quorate.acceptance.failover.Patience.awaitFailedTrial;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.harness.Eventually;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Faults that the running ensemble does not notice, and that an election would.
final class ElectionHazardsTest extends OnTestbed {
    /// No follower can know of this fault. After an election, the former leader would lose its clients.
    @Test
    void aLeaderWithoutNewConnectionsKeepsItsClientsThroughAPause() throws Exception {
        Ensemble ensemble = testbed.proxiedEnsemble(3, Map.of());
        ensemble.member(3).asProcess();
        ensemble.startLedBy(3);
        Member leader = ensemble.leader();
        try (var client = StockClient.connect(leader)) {
            ensemble.followers().forEach(follower -> ensemble.proxies().dropNewConnections(leader, follower));

            assertAPauseCausesNoElection(ensemble);

            String _ = client.create("/after");
            assertThat(client.events().states()).containsExactly(KeeperState.SyncConnected);
        }
    }

    @Test
    @Tag("long")
    void aFailedTrialIsReportedAndKeepsTheLeader() {
        Ensemble ensemble = testbed.proxiedEnsemble(3, Map.of("leaderTimeoutMillis", "800"))
                .asProcesses()
                .start();
        List<Member> followers = ensemble.followers();
        Member first = followers.getFirst();

        ensemble.proxies().dropNewConnections(first, followers.getLast());

        awaitFailedTrial(first);
        Eventually.passes(
                "the doctor names it",
                () -> assertThat(
                                testbed.quorate("doctor", "-s", first.address()).out())
                        .containsIgnoringWhitespaces("might not get through an election"));
        assertAPauseCausesNoElection(ensemble);

        ensemble.proxies().heal();
        Eventually.passes(
                "the condition ends", () -> assertThat(first.ask("cond")).doesNotContain("election_at_risk"));
    }
}
