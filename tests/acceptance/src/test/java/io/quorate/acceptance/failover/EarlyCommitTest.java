package io.quorate.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.EnsembleProxies;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.RawSession;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.secure.QuorumTls;
import io.quorate.harness.Eventually;
import io.quorate.harness.TcpProxy;
import io.quorate.harness.TcpProxy.Direction;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.SyncRequest;
import org.junit.jupiter.api.Test;

/// A distant follower answers a write whose acknowledgement never reaches the leader, and the write survives.
///
/// The leader receives no acknowledgement from either follower. So without an early commit there is no reply, and the
/// connection closes when the leader steps down.
final class EarlyCommitTest extends OnTestbed {
    /// The leader has no quorum while the write is in flight, and must outlast a stall of the machine.
    private static final Map<String, String> SETTINGS =
            Map.of("sslQuorum", "true", "leaderTimeoutMillis", "15000", "syncLimit", "10");

    /// The leader trusts its measurement of a round trip after ten pings.
    private static final int PINGS = 10;

    @Test
    void withADataLogDirTlsAndALargeValue() throws Exception {
        Ensemble ensemble = QuorumTls.configure(testbed.proxiedEnsemble(3, SETTINGS));
        EnsembleProxies proxies = ensemble.proxies();
        Member follower = ensemble.member(1);
        Member other = ensemble.member(2);
        Member leader = ensemble.member(3);
        for (Member member : ensemble.members()) {
            member.setDirectories(member.dataDirectory(), member.directory().resolve("txns"));
        }
        TcpProxy toLeader = proxies.toQuorumPort(follower, leader);
        TcpProxy fromLeader = insertProxy(follower, toLeader);
        List<TcpProxy> links = List.of(toLeader, proxies.toQuorumPort(other, leader));
        links.forEach(link -> link.delay(Duration.ofMillis(5)));
        ensemble.startLedBy(3);
        RawSession writer = connect(follower);
        measureRoundTrips(connect(leader), List.of(writer, connect(other)));
        long proposals = leader.metric("zk_proposal_count");
        long commits = leader.metric("zk_commit_count");
        byte[] value = new byte[900_000];
        new Random(1).nextBytes(value);
        var create = new CreateRequest("/early", value, Ids.OPEN_ACL_UNSAFE, 0);

        proxies.stall(leader, other);
        // The proposal is held back until the way to the leader is closed, so the acknowledgement cannot slip through.
        fromLeader.stall(Direction.TO_CLIENT);
        int xid = writer.send(OpCode.create, out -> create.serialize(out, ""));
        Eventually.holds("the leader proposes", () -> leader.metric("zk_proposal_count") > proposals);
        toLeader.stall(Direction.TO_TARGET);
        fromLeader.heal();

        assertThat(writer.replyTo(xid).error()).isZero();
        assertThat(leader.metric("zk_commit_count")).isEqualTo(commits);

        links.forEach(TcpProxy::disconnect);
        ensemble.killAll();
        proxies.heal();
        leader.start();
        other.start();
        ensemble.awaitServing();
        try (StockClient client = StockClient.connect(other)) {
            assertThat(client.zk().getData("/early", false, null)).isEqualTo(value);
        }
    }

    /// Puts a second proxy between a server that has not started and `link`. A proxy heals both directions at once, so
    /// each direction needs its own.
    private TcpProxy insertProxy(Member server, TcpProxy link) throws IOException {
        TcpProxy inserted = testbed.closing(TcpProxy.to(link.port()));
        String config = Files.readString(server.config());
        assertThat(config).containsOnlyOnce(link.address());
        Files.writeString(server.config(), config.replace(link.address(), inserted.address()));
        return inserted;
    }

    private RawSession connect(Member member) throws IOException {
        return testbed.closing(new RawSession(member, 60_000));
    }

    /// Returns when the leader has received enough ping replies from each follower, and has committed all txns.
    private static void measureRoundTrips(RawSession atLeader, List<RawSession> atFollowers) throws IOException {
        // Each sync at the leader pings both followers, but waits for only one of them.
        for (int i = 0; i < PINGS; i++) {
            sync(atLeader);
        }
        // The first reply follows the pings, so the second request follows their replies.
        for (RawSession session : atFollowers) {
            sync(session);
            sync(session);
        }
    }

    private static void sync(RawSession session) throws IOException {
        RawSession.Reply reply = session.ask(OpCode.sync, out -> new SyncRequest("/").serialize(out, ""));
        assertThat(reply.error()).isZero();
    }
}
