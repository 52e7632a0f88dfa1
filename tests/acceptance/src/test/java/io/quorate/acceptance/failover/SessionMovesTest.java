package io.quorate.acceptance.failover;

import static io.quorate.acceptance.harness.Flavor.APACHE;
import static io.quorate.acceptance.harness.Flavor.QUORATE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Agreement;
import io.quorate.acceptance.harness.DataFiles;
import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.RawSession;
import io.quorate.acceptance.harness.Stalls;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.harness.Variants;
import io.quorate.acceptance.harness.Worker;
import io.quorate.harness.Eventually;
import io.quorate.harness.TcpProxy;
import java.nio.ByteBuffer;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.CreateMode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A Quorate leader commits a txn when a session moves. ZooKeeper's followers log, apply and reload it.
final class SessionMovesTest extends OnTestbed {
    private static final int MOVE_CXID = Integer.MIN_VALUE;

    /// The number of such txns in a server's log files.
    static long loggedMoves(Member member) {
        return member.data().logs().stream()
                .flatMap(log -> DataFiles.entries(log).stream())
                .filter(entry -> ByteBuffer.wrap(entry).getInt(Long.BYTES) == MOVE_CXID)
                .count();
    }

    static List<Flavor> zooKeepers() {
        return Variants.of(List.of(APACHE), List.copyOf(EnumSet.complementOf(EnumSet.of(QUORATE, APACHE))));
    }

    @ParameterizedTest
    @MethodSource("zooKeepers")
    void aClientMovesToZooKeeperAndBack(Flavor flavor) throws Exception {
        // An election on a busy machine could make ZooKeeper the leader.
        Ensemble ensemble = testbed.ensemble(List.of(QUORATE, QUORATE, flavor), Map.of("leaderTimeoutMillis", "0"))
                .startLedBy(2);
        Member zooKeeper = ensemble.member(3);
        TcpProxy toQuorate = testbed.closing(TcpProxy.to(ensemble.member(1).clientPort()));
        TcpProxy toZooKeeper = testbed.closing(TcpProxy.to(zooKeeper.clientPort()));
        toZooKeeper.disconnect();
        StockClient client =
                testbed.closing(StockClient.connect(toQuorate.address() + "," + toZooKeeper.address(), 60_000));
        String path = client.create("/mine", CreateMode.EPHEMERAL);
        // Only operations that ZooKeeper 3.4 knows.
        Worker writer = testbed.closing(new Worker(
                "writer",
                new Stalls(),
                () -> Worker.retry(client, () -> client.zk().setData(path, new byte[1], -1))));

        move(writer, toQuorate, toZooKeeper);
        move(writer, toZooKeeper, toQuorate);

        // The others are a quorum, so ZooKeeper may lag behind the writer.
        Eventually.holds("ZooKeeper logs both moves", () -> loggedMoves(zooKeeper) >= 2);
        zooKeeper.stop();
        assertThat(loggedMoves(zooKeeper)).isEqualTo(2);
        zooKeeper.start();
        ensemble.awaitServing();
        writer.pause();
        client.assertOwns(path);
        assertThat(Agreement.assertSameTrees(ensemble).znodes()).containsKey(path);
    }

    /// A firewall has forgotten the old connection, so the server gets no reset.
    @Test
    @Tag("long")
    void theOldConnectionOfAMovedSessionIsClosed() throws Exception {
        Ensemble ensemble = testbed.ensemble(3, Map.of()).start();
        RawSession old = testbed.closing(new RawSession(ensemble.member(1), 6000));
        RawSession moved = testbed.closing(old.resumeAt(ensemble.member(2)));

        Eventually.holds("the old connection is closed", () -> {
            moved.ping();
            return ensemble.member(1).metric("zk_connections_closed_abandoned") == 1;
        });

        assertThat(old.isClosed()).isTrue();
        moved.createEphemeral("/mine");
    }

    private static void move(Worker writer, TcpProxy from, TcpProxy to) {
        to.heal();
        from.disconnect();
        writer.awaitProgress(10);
    }
}
