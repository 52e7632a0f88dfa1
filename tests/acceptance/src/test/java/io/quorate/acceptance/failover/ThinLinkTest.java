package io.quorate.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.secure.QuorumSasl;
import io.quorate.acceptance.secure.QuorumTls;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Each value takes a link longer than the holders' sessions last.
@Tag("long")
final class ThinLinkTest extends OnTestbed {

    @Test
    void holdersStayConnectedWithADataLogDirTlsSaslAndLargeValues() throws Exception {
        var settings = new HashMap<>(QuorumSasl.REQUIRED);
        settings.putAll(Map.of("sslQuorum", "true", "minSessionTimeout", "4000"));
        Ensemble ensemble = QuorumTls.configure(QuorumSasl.configure(testbed.proxiedEnsemble(3, settings)));
        Member leader = ensemble.member(3);
        for (Member member : ensemble.members()) {
            member.setDirectories(member.dataDirectory(), member.directory().resolve("txns"));
        }
        ensemble.allExcept(leader).forEach(follower -> ensemble.proxies().throttle(leader, follower, 120_000));
        ensemble.startLedBy(3);
        List<StockClient> holders = new ArrayList<>();
        for (Member member : ensemble.members()) {
            holders.add(testbed.closing(StockClient.connect(member.address(), 4000)));
            holders.getLast().create("/lock-" + member.id(), CreateMode.EPHEMERAL);
        }

        // No status shows the control connections, which begin after a second.
        Thread.sleep(Duration.ofSeconds(4));

        for (Member server : List.of(leader, ensemble.member(1))) {
            testbed.connect(server).create("/large-" + server.id(), new byte[900_000]);
        }

        assertThat(holders)
                .allSatisfy(holder -> assertThat(holder.events().states()).containsExactly(KeeperState.SyncConnected));
        assertThat(leader.metric("zk_learners")).isEqualTo(2);
    }
}
