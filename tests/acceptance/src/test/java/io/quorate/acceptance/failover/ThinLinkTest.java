package io.quorate.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.secure.QuorumSasl;
import io.quorate.acceptance.secure.QuorumTls;
import io.quorate.harness.Eventually;
import io.quorate.harness.TcpProxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.LinkedBlockingQueue;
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

    @Test
    void aBacklogOfRepliesDoesNotHideThatTheServerIsCutOff() throws Exception {
        Ensemble ensemble = testbed.proxiedEnsemble(3, Map.of()).startLedBy(3);
        Member server = ensemble.member(1);
        StockClient other = testbed.connect(ensemble.member(3));
        other.create("/large", new byte[300_000]);
        TcpProxy link = testbed.closing(TcpProxy.to(server.clientPort()));
        link.useSmallBuffers();
        StockClient holder = testbed.closing(StockClient.connect(link.address(), 12_000));
        holder.create("/lock", CreateMode.EPHEMERAL);
        link.throttle(300_000);
        // Only requests that are read before the cut get replies, so they must be many.
        for (int i = 0; i < 2000; i++) {
            holder.zk().getData("/large", false, (_, _, _, _, _) -> {}, null);
        }

        ensemble.proxies().partition(List.of(server), ensemble.allExcept(server));

        Eventually.holds("the lock is free", () -> other.zk().exists("/lock", false) == null);
        assertThat(holder.events().states()).contains(KeeperState.Disconnected);
    }

    @Test
    void aHolderKeepsItsSessionWhileItDownloads() throws Exception {
        Ensemble ensemble =
                testbed.ensemble(3, Map.of("minSessionTimeout", "4000")).start();
        Member server = ensemble.followers().getFirst();
        StockClient near = testbed.connect(server);
        near.create("/large", new byte[300_000]);
        TcpProxy link = testbed.closing(TcpProxy.to(server.clientPort()));
        link.useSmallBuffers();
        StockClient holder = testbed.closing(StockClient.connect(link.address(), 4000));
        holder.create("/lock", CreateMode.EPHEMERAL);
        link.throttle(1_000_000);
        var results = new LinkedBlockingQueue<Integer>();

        for (int i = 0; i < 50; i++) {
            holder.zk().getData("/large", false, (code, _, _, _, _) -> results.add(code), null);
        }

        for (int i = 0; i < 50; i++) {
            assertThat(results.take()).isZero();
        }
        holder.assertOwns("/lock");
        assertThat(holder.events().states()).containsExactly(KeeperState.SyncConnected);
    }
}
