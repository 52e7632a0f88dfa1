package io.quorate.benchmark.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.benchmark.ensemble.EnsembleSpec;
import io.quorate.benchmark.floor.FloorServer;
import io.quorate.benchmark.load.Endpoint;
import io.quorate.benchmark.load.Generator;
import io.quorate.benchmark.load.Load;
import io.quorate.benchmark.load.LoadStats;
import io.quorate.benchmark.load.RequestSource;
import io.quorate.benchmark.load.Script;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Timeout(60)
final class TrafficTest {

    /// The generator verifies each reply, so this tests both the workloads and the floor.
    @ParameterizedTest
    @EnumSource
    void theFloorAnswersAsTheGeneratorExpects(Traffic traffic) throws Exception {
        var anywhere = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        try (var threads = Executors.newSingleThreadExecutor();
                var server = FloorServer.standalone(anywhere, _ -> {})) {
            Future<?> serving = threads.submit(() -> {
                server.serve();
                return null;
            });
            try (Generator clients = Generator.connect(List.of(Endpoint.plain(server.address())), 3, 2)) {
                var layout = new ClientLayout(EnsembleSpec.STANDALONE, 3, 40, ClientLayout.Placement.LEADER);
                List<RequestSource> works = IntStream.range(0, 3)
                        .mapToObj(client -> traffic.work(layout, client, "/a"))
                        .toList();
                // The first requests in flight are a whole cycle, however slow the machine is.
                LoadStats stats = clients.run(works, layout.inFlight(), 0, 1);
                assertThat(stats.errors()).isEmpty();
                assertThat(stats.operations()).isGreaterThanOrEqualTo(3L * layout.inFlight());
                List<Script> undone = works.stream()
                        .map(work -> new Script(traffic.cleanUp("/a", work).iterator()))
                        .toList();
                assertThat(clients.run(undone, 2, 0, Load.UNTIL_EXHAUSTED).errors())
                        .isEmpty();
            }
            assertThat(serving.isDone()).isFalse();
        }
    }
}
