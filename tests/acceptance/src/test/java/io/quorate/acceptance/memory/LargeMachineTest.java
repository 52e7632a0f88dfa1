package io.quorate.acceptance.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.harness.Worker;
import io.quorate.acceptance.load.Writers;
import io.quorate.harness.Eventually;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/// With 16 processors the replica has a thread of its own, and eight others serve the clients. With two, one thread
/// does all of that, so the servers of the other tests never hand a request or a reply to another loop.
@Tag("long")
@EnabledOnOs(OS.LINUX)
final class LargeMachineTest extends OnTestbed {
    private static final int CLIENT_LOOPS = 8;
    private static final int PIPELINED = 200;

    @Test
    void clientsOfAllLoopsAreServedInOrderAndLoseNothingWithTheLeader() throws Exception {
        // Few requests in flight, so that the loops also wait for each other's capacity.
        Ensemble ensemble = testbed.ensemble(3, Map.of("snapCount", "1000", "globalOutstandingLimit", "100"));
        for (Member member : ensemble.members()) {
            member.setEnvironment("JAVA_TOOL_OPTIONS", "-XX:ActiveProcessorCount=" + 2 * CLIENT_LOOPS);
        }
        ensemble.start();
        Writers writers = testbed.closing(new Writers(ensemble, 3, Worker.PAUSE));

        Member leader = ensemble.leader();
        for (Member member : List.of(leader, ensemble.followers().getFirst())) {
            assertPipelinesStayInOrder(member);
            assertThat(member.readForEachThread("comm"))
                    .filteredOn(name -> name.startsWith("replica-"))
                    .hasSize(1);
            assertThat(member.readForEachThread("comm"))
                    .filteredOn(name -> name.startsWith("sockets-"))
                    .hasSize(CLIENT_LOOPS);
        }
        leader.kill();
        writers.awaitProgress();
        leader.start();
        ensemble.awaitServing();

        writers.pauseAndVerify(ensemble);
    }

    /// Each client alternates writes and reads without waiting, and each read must show the write before it.
    private void assertPipelinesStayInOrder(Member member) throws Exception {
        List<List<Integer>> versions = new ArrayList<>();
        for (int i = 0; i < 2 * CLIENT_LOOPS; i++) {
            StockClient client = testbed.closing(StockClient.connect(member));
            String path = client.create("/pipeline-" + member.id() + "-" + i);
            List<Integer> seen = new CopyOnWriteArrayList<>();
            versions.add(seen);
            ZooKeeper zk = client.zk();
            for (int version = 0; version < PIPELINED; version++) {
                zk.setData(path, new byte[version % 50 == 0 ? 100_000 : 10], version, (_, _, _, _) -> {}, null);
                zk.exists(path, false, (code, _, _, stat) -> seen.add(code == 0 ? stat.getVersion() : code), null);
            }
        }
        List<Integer> expected = IntStream.rangeClosed(1, PIPELINED).boxed().toList();
        for (List<Integer> seen : versions) {
            Eventually.holds("all reads are answered", () -> seen.size() == PIPELINED);
            assertThat(seen).isEqualTo(expected);
        }
    }
}
