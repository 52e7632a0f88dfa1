package io.quorate.acceptance.failover;

import static io.quorate.acceptance.harness.Flavor.APACHE;
import static io.quorate.acceptance.harness.Flavor.QUORATE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.quorate.acceptance.harness.Agreement;
import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Fault;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.RawSession;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.harness.TreeImage;
import io.quorate.acceptance.load.Writers;
import io.quorate.harness.Eventually;
import io.quorate.harness.Mode;
import io.quorate.harness.TcpProxy;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.proto.SetDataRequest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Quorate keeps its clients in an ensemble with ZooKeeper's servers. Under a ZooKeeper leader, a client with an
/// unanswered write reconnects.
final class MixedFailoverTest extends OnTestbed {
    private final Loads loads = new Loads(testbed);

    private void finish(Ensemble ensemble) throws Exception {
        loads.finish();
        ensemble.awaitServing();
        TreeImage _ = Agreement.assertSameTrees(ensemble);
    }

    /// Writers may lose their connection, but neither their session nor a write. An idle client stays connected.
    private void assertSurvive(Ensemble ensemble, Member server, Consumer<Writers> fault) throws Exception {
        StockClient idle = loads.connect(server);
        Writers writers = testbed.closing(new Writers(server.address(), 2, Writers.PAUSE, Load.SESSION_MILLIS));
        writers.awaitProgress();
        fault.accept(writers);
        writers.awaitProgress();
        ensemble.awaitServing();
        TreeImage _ = writers.pauseAndVerify(ensemble);
        WriterLoad.assertUndisturbed(idle);
    }

    /// ZooKeeper's servers keep the usual limits. They need no HTTP server, and the jars of older releases lack it.
    /// A stall of the machine must not cause an election, because a ZooKeeper that wins it never hands over.
    private Ensemble ensemble(List<Flavor> flavors, Map<String, String> more) throws Exception {
        Ensemble ensemble = testbed.proxiedEnsemble(new Ensemble.Plan(flavors), Load.settings(more));
        for (Member member : ensemble.members()) {
            if (member.flavor() != QUORATE) {
                member.configure("admin.enableServer=false\ninitLimit=10\nsyncLimit=5");
            }
        }
        return ensemble;
    }

    @Test
    @Tag("long")
    void clientsSurviveWhenQuorateSucceedsAZooKeeperLeader() throws Exception {
        Ensemble ensemble =
                ensemble(List.of(QUORATE, QUORATE, APACHE), Map.of()).startLedBy(3);
        assertSurvive(ensemble, ensemble.member(1), _ -> ensemble.member(3).stop());
    }

    /// Server 1 has no weight, so it cannot win the election.
    @Test
    void clientsSurviveTheElectionOfAZooKeeperLeader() throws Exception {
        Ensemble ensemble = ensemble(
                        List.of(QUORATE, APACHE, APACHE, APACHE), Map.of("group.1", "1:2:3:4", "weight.1", "0"))
                .start();
        assertSurvive(ensemble, ensemble.member(1), _ -> ensemble.leader().stop());
        assertThat(ensemble.leader().flavor()).isEqualTo(APACHE);
    }

    /// ZooKeeper 3.4 lacks the load's `create2`.
    static Stream<Flavor> leaders() {
        return SessionMovesTest.zooKeepers().stream().filter(flavor -> flavor != Flavor.APACHE_3_4);
    }

    @ParameterizedTest
    @MethodSource("leaders")
    void clientsSurviveBrokenLinksToAZooKeeperLeaderThatStays(Flavor zooKeeper) throws Exception {
        Ensemble ensemble =
                ensemble(List.of(zooKeeper, zooKeeper, QUORATE), Map.of()).startLedBy(2);
        Member leader = ensemble.member(2);
        Member follower = ensemble.member(3);
        TcpProxy link = ensemble.proxies().toQuorumPort(follower, leader);

        assertSurvive(ensemble, follower, writers -> {
            for (int i = 0; i < 3; i++) {
                int before = link.acceptedCount();
                link.resetMidMessage();
                Eventually.holds("the follower reconnects", () -> link.acceptedCount() > before);
                writers.awaitProgress();
            }
        });

        assertThat(leader.mode()).contains(Mode.LEADER);
    }

    /// The leader closes the link whenever it gets this write.
    @Test
    @Tag("long")
    void aWriteThatIsTooLargeForAZooKeeperLeaderEndsOnlyItsOwnConnection() throws Exception {
        Ensemble ensemble = ensemble(List.of(APACHE, APACHE, QUORATE), Map.of());
        ensemble.member(2).asProcess().setProperty("jute.maxbuffer", "100000");
        Member follower = ensemble.startLedBy(2).member(3);
        StockClient writer = loads.connect(follower);
        StockClient bystander = loads.connect(follower);

        var result = new CompletableFuture<Code>();
        writer.zk().setData("/", new byte[500_000], -1, (code, _, _, _) -> result.complete(Code.get(code)), null);

        Eventually.holds("the write has ended", result::isDone);
        assertThat(result).isCompletedWithValue(Code.CONNECTIONLOSS);
        bystander.create("/after");
        WriterLoad.assertUndisturbed(bystander);
    }

    @Test
    void aZooKeeperFollowerFindsTheSuccessorAfterAHandover() throws Exception {
        Ensemble ensemble =
                ensemble(List.of(QUORATE, APACHE, QUORATE), Map.of()).startLedBy(3);
        loads.addWriters(ensemble.member(1));
        loads.survive(List.of(Fault.HANDOVER, Fault.STOP), ensemble, ensemble.member(3));
        finish(ensemble);
    }

    /// The leader drops the writes that arrive after its handover, so it must not answer the syncs behind them.
    @Test
    @Tag("long")
    void aZooKeeperFollowerRepliesInOrderDuringAHandover() throws Exception {
        Ensemble ensemble =
                ensemble(List.of(QUORATE, APACHE, QUORATE), Map.of()).startLedBy(3);
        try (var threads = Executors.newSingleThreadExecutor()) {
            for (int round = 0; round < 20; round++) {
                ensemble.awaitServing();
                try (var session = new RawSession(ensemble.member(2), Load.SESSION_MILLIS)) {
                    Future<?> client = threads.submit(() -> writeAndSyncUntilClosed(session));
                    Ensemble.handOverTo(ensemble.member(round % 2 == 0 ? 1 : 3));
                    client.get();
                }
            }
        }
    }

    private static void writeAndSyncUntilClosed(RawSession session) {
        var write = new SetDataRequest("/", new byte[0], -1);
        assertThatIOException().isThrownBy(() -> {
            while (true) {
                int first = session.send(OpCode.setData, out -> write.serialize(out, ""));
                int second = session.send(OpCode.sync, out -> out.writeString("/", ""));
                session.replyTo(first);
                session.replyTo(second);
            }
        });
    }
}
