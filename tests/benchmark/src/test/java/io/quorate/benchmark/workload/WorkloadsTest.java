package io.quorate.benchmark.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.benchmark.floor.FloorServer;
import io.quorate.benchmark.floor.FlushedLog;
import io.quorate.benchmark.load.Endpoint;
import io.quorate.benchmark.load.Generator;
import io.quorate.benchmark.load.Load;
import io.quorate.benchmark.load.LoadStats;
import io.quorate.benchmark.load.RequestSource;
import io.quorate.benchmark.load.Script;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Timeout(60)
final class WorkloadsTest {
    @Test
    void noTwoWorkloadsHaveTheSameName() {
        assertThat(Workloads.all().stream().map(Workload::name)).doesNotHaveDuplicates();
    }

    static Stream<Traffic> traffics() {
        return Workloads.all().stream()
                .filter(SteadyLoad.class::isInstance)
                .map(workload -> ((SteadyLoad) workload).traffic())
                .filter(traffic -> !traffic.needsTree())
                .distinct();
    }

    /// The generator verifies each reply, so this tests both the workloads and the floor.
    @ParameterizedTest
    @MethodSource("traffics")
    void theFloorAnswersAsTheGeneratorExpects(Traffic traffic, @TempDir Path directory) throws Exception {
        var anywhere = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        try (var threads = Executors.newSingleThreadExecutor();
                var server = FloorServer.listen(anywhere, "standalone", new FlushedLog(directory.resolve("log")))) {
            Future<?> serving = threads.submit(() -> {
                server.serve();
                return null;
            });
            try (Generator clients = Generator.connect(List.of(Endpoint.plain(server.address())), 3, 2)) {
                List<RequestSource> works = IntStream.range(0, 3)
                        .mapToObj(client -> traffic.work(new Traffic.Place("/a-", client, 3)))
                        .toList();
                LoadStats stats =
                        clients.run(works, Math.min(5, traffic.maxInFlight()), TimeUnit.MILLISECONDS.toNanos(50));
                assertThat(stats.errors()).isEmpty();
                assertThat(stats.operations()).isGreaterThanOrEqualTo(15);
                List<Script> undone = works.stream()
                        .map(work -> new Script(traffic.undo(work).iterator()))
                        .toList();
                assertThat(clients.run(undone, 2, Load.UNTIL_EXHAUSTED).errors())
                        .isEmpty();
            }
            assertThat(serving.isDone()).isFalse();
        }
    }
}
