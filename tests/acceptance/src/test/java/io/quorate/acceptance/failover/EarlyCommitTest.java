package io.quorate.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.EnsembleProxies;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.secure.QuorumTls;
import io.quorate.harness.Eventually;
import io.quorate.harness.TcpProxy;
import io.quorate.harness.TcpProxy.Direction;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A distant follower answers a write whose acknowledgement never reaches the leader, and the write survives.
@Tag("long")
final class EarlyCommitTest extends OnTestbed {

    @Test
    void withADataLogDirTlsAndALargeValue() throws Exception {
        Ensemble ensemble = QuorumTls.configure(testbed.proxiedEnsemble(
                3, Map.of("sslQuorum", "true", "leaderTimeoutMillis", "8000", "syncLimit", "30")));
        EnsembleProxies proxies = ensemble.proxies();
        for (Member member : ensemble.members()) {
            member.configure("dataLogDir=" + member.directory().resolve("txns"));
            ensemble.allExcept(member).forEach(other -> proxies.delay(member, other, Duration.ofMillis(5)));
        }
        Member leader = ensemble.asProcesses().start().leader();
        Member follower = ensemble.followers().getFirst();
        Member other = ensemble.followers().getLast();
        byte[] value = new byte[900_000];

        try (StockClient client = StockClient.connect(follower);
                StockClient atLeader = StockClient.connect(leader)) {
            // Each sync at the leader sends pings, from which it learns the distance.
            for (int i = 0; i < 20; i++) {
                atLeader.zk().sync("/");
            }
            proxies.stall(leader, other);
            TcpProxy link = proxies.toQuorumPort(follower, leader);
            link.delay(Duration.ofSeconds(1));
            long proposed = link.bytes(Direction.TO_CLIENT) + value.length / 100;
            long commits = leader.metric("zk_commit_count");
            var write = new FutureTask<>(() -> client.create("/early", value));
            Thread.startVirtualThread(write);
            Eventually.holds("the leader proposes", () -> link.bytes(Direction.TO_CLIENT) > proposed);
            proxies.stall(follower, leader);

            assertThat(write.get()).isEqualTo("/early");
            assertThat(leader.metric("zk_commit_count")).isEqualTo(commits);
            ensemble.killAll();
        }

        proxies.heal();
        leader.start();
        other.start();
        ensemble.awaitServing();
        try (StockClient client = StockClient.connect(other)) {
            assertThat(client.zk().getData("/early", false, null)).isEqualTo(value);
        }
    }
}
