package io.quorate.benchmark.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.benchmark.ensemble.ServerUnderTest;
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
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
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

    @Test
    void etcdRunsPlainReadsAndWritesOnly() {
        assertThat(Workloads.all().stream().filter(Workload::supportsEtcd).map(Workload::name))
                .contains("get-30x10", "set-1", "set-10k-10x10", "ensemble-create-30x10-spread")
                .noneMatch(name -> name.matches("(exists|children|multi|ephemeral|lock|far)-.*|.*-of-.*"));
    }

    @Test
    void theFloorRunsWithClientsAtAllServers() {
        assertThat(new SteadyLoad(CyclicTraffic.SET, ClientLayout.spread(30, 10), Map.of())
                        .supports(new ServerUnderTest.Floor("")))
                .isTrue();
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
                var server = FloorServer.standalone(anywhere, new FlushedLog(directory.resolve("log")))) {
            Future<?> serving = threads.submit(() -> {
                server.serve();
                return null;
            });
            try (Generator clients = Generator.connect(List.of(Endpoint.plain(server.address())), 3, 2)) {
                List<RequestSource> works = IntStream.range(0, 3)
                        .mapToObj(client -> traffic.work(new Traffic.Place("/a-", client, 3)))
                        .toList();
                List<AtLeast> counted = works.stream().map(AtLeast::new).toList();
                LoadStats stats = clients.run(counted, Math.min(5, traffic.maxInFlight()), 1);
                assertThat(stats.errors()).isEmpty();
                assertThat(stats.operations()).isGreaterThanOrEqualTo(3L * AtLeast.REQUESTS);
                List<Script> undone = works.stream()
                        .map(work -> new Script(traffic.undo(work).iterator()))
                        .toList();
                assertThat(clients.run(undone, 2, Load.UNTIL_EXHAUSTED).errors())
                        .isEmpty();
            }
            assertThat(serving.isDone()).isFalse();
        }
    }

    /// Continues a work for a number of requests after the time is up, so that the count does not depend on the
    /// machine.
    private static final class AtLeast implements RequestSource {
        static final int REQUESTS = 20;

        private final RequestSource work;
        private int sent;

        AtLeast(RequestSource work) {
            this.work = work;
        }

        @Override
        public boolean next(int xid, ByteBuffer out) {
            boolean hasNext = work.next(xid, out);
            sent += hasNext ? 1 : 0;
            return hasNext;
        }

        @Override
        public boolean accepts(int number, ByteBuffer in, int at, int bytes) {
            return work.accepts(number, in, at, bytes);
        }

        @Override
        public boolean acceptsError(int number, int errorCode) {
            return work.acceptsError(number, errorCode);
        }

        @Override
        public void onWatchEvent() {
            work.onWatchEvent();
        }

        @Override
        public boolean unfinished() {
            return sent < REQUESTS || work.unfinished();
        }
    }
}
