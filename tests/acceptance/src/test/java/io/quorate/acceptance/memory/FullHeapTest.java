package io.quorate.acceptance.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Http;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.StockClient;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A tree that takes most of the heap, so that no second one fits.
@Tag("long")
final class FullHeapTest extends OnTestbed {
    private static final int VALUE_BYTES = 50_000;
    private static final int IN_FLIGHT = 100;

    @ParameterizedTest
    @CsvSource({"256, 3000", "1000, 13000"})
    void serversWriteSendAndReceiveSnapshotsWhileAllValuesChange(String heapMib, int znodes) throws Exception {
        Ensemble ensemble = testbed.ensemble(3, Map.of("forceSnapshotSync", "true", "admin.enableServer", "true"));
        ensemble.members().forEach(member -> member.setEnvironment("ZK_SERVER_HEAP", heapMib));
        ensemble.start();
        Member leader = ensemble.leader();
        Member follower = ensemble.followers().getFirst();
        try (StockClient client = StockClient.connect(leader)) {
            write(client, znodes, (byte) 0);
            follower.kill();
            FutureTask<Integer> backup =
                    new FutureTask<>(() -> Http.send(leader.asOperator("/commands/snapshot?streaming=false"))
                            .statusCode());
            Thread.ofVirtual().start(backup);
            write(client, znodes, (byte) 1);
            assertThat(backup.get()).isEqualTo(200);
            follower.start();
            write(client, znodes, (byte) 2);
        }
        follower.awaitServing();

        assertThat(follower.logAfter(0)).contains("Installed the snapshot");
        try (StockClient client = StockClient.connect(follower)) {
            client.zk().sync("/");
            assertThat(client.zk().getData("/" + (znodes - 1), false, null)).containsOnly(2);
        }
        assertThat(Http.send(leader.asOperator("/commands/restore?force=true")
                                .POST(BodyPublishers.ofFile(newestSnapshot(follower))))
                        .body())
                .contains("nothing was changed", "ZK_SERVER_HEAP=");
        FloodedServersTest.assertAlive(ensemble);
    }

    /// Creates the znodes if `content` is 0.
    private static void write(StockClient client, int znodes, byte content) throws InterruptedException {
        byte[] value = new byte[VALUE_BYTES];
        Arrays.fill(value, content);
        Semaphore slots = new Semaphore(IN_FLIGHT);
        AtomicInteger failures = new AtomicInteger();
        for (int i = 0; i < znodes; i++) {
            slots.acquire();
            String path = "/" + i;
            Op write = content == 0
                    ? Op.create(path, value, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT)
                    : Op.setData(path, value, -1);
            client.zk()
                    .multi(
                            List.of(write),
                            (code, _, _, _) -> {
                                failures.addAndGet(code == 0 ? 0 : 1);
                                slots.release();
                            },
                            null);
        }
        slots.acquire(IN_FLIGHT);
        assertThat(failures).hasValue(0);
    }

    private static Path newestSnapshot(Member member) throws Exception {
        try (Stream<Path> files = Files.list(member.versionTwo())) {
            return files.filter(file -> file.getFileName().toString().matches("snapshot\\.\\p{XDigit}+"))
                    .max(Comparator.comparingLong(file -> file.toFile().lastModified()))
                    .orElseThrow();
        }
    }
}
