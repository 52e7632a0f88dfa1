package io.quorate.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.harness.Eventually;
import io.quorate.harness.TcpProxy;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Elections behind TCP proxies that accept a connection before they connect to the server, as in a service mesh. Two
/// of three servers run, so the leader needs its only follower. `initLimit` is far longer than a test waits.
final class ProxiedElectionTest extends OnTestbed {
    private Ensemble ensemble;
    private Member follower;
    private Member leader;

    @BeforeEach
    void createEnsemble() {
        ensemble = testbed.proxiedEnsemble(3, Map.of("initLimit", "1800"));
        ensemble.proxies().disableRetries();
        follower = ensemble.member(1);
        leader = ensemble.member(2);
    }

    @Test
    void twoOfThreeServersStartInEitherOrder() throws Exception {
        for (List<Member> order : List.of(List.of(follower, leader), List.of(leader, follower))) {
            order.forEach(Member::start);
            ensemble.awaitServing();
            StockClient.createThrough(
                    follower, "/started-by-" + order.getFirst().id());
            ensemble.stop();
        }
    }

    /// A follower whose dial is refused would wait in vain.
    @Test
    void theWinnerListensBeforeItsFollowerDials() throws Exception {
        ensemble.proxies().hideRefusals();
        follower.start();
        leader.start();
        ensemble.awaitServing();
        for (int i = 0; i < 3; i++) {
            leader.kill();
            leader.start();
            ensemble.awaitServing();
            StockClient.createThrough(follower, "/after-crash-" + i);
        }

        assertThat(ensemble.proxies().toQuorumPort(follower, leader).hiddenRefusals())
                .isZero();
        assertThat(ensemble.proxies().toQuorumPort(leader, follower).hiddenRefusals())
                .isZero();
    }

    /// The proxy behaves as if the leader were slow to open its quorum port.
    @Test
    void aFollowerRetriesAndTheLeaderStepsDownWhenItsFollowerGivesUp() throws Exception {
        TcpProxy quorumPort = ensemble.proxies().toQuorumPort(follower, leader);
        quorumPort.disconnect();
        follower.start();
        leader.start();

        Eventually.holds("the follower gives up", () -> count(follower, "no longer follows") > 0);
        int connections = quorumPort.acceptedCount();
        assertThat(count(follower, "following - discovery"))
                .as("elections, for %d connections", connections)
                .isLessThan(connections);

        quorumPort.heal();
        ensemble.awaitServing();
        StockClient.createThrough(follower, "/started");
    }

    private static long count(Member member, String text) throws IOException {
        return member.logLines().stream().filter(line -> line.contains(text)).count();
    }
}
