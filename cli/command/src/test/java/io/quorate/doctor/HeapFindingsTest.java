package io.quorate.doctor;

import static io.quorate.doctor.ServerFiles.like;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.ServerAddress;
import io.quorate.doctor.checks.HeapSizeCheck;
import io.quorate.doctor.findings.Findings;
import io.quorate.installation.ConfiguredServer;
import io.quorate.probe.RunningServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What a server has, and the heap that it needs for that.
final class HeapFindingsTest {
    private static final String TEN_MILLION =
            "zk_znode_count\t10000000\nzk_approximate_data_size\t1230000000\nzk_global_sessions\t100\nzk_watch_count\t0\n";

    private static List<String> found(String version, String heap) {
        return found(version, heap, TEN_MILLION);
    }

    private static List<String> found(String version, String heap, String metrics) {
        var server = new RunningServer(
                new ServerAddress("zk1", 2181),
                Map.of(
                        "srvr",
                        "Zookeeper version: " + version + ", built on 2026-01-01\nMode: leader\n",
                        "mntr",
                        metrics,
                        "envi",
                        "jvm.memory.max=" + heap + "MB\n"),
                "");
        Findings findings = new Findings();
        var _ = HeapSizeCheck.check(server, findings);
        return ServerFiles.sentences(findings);
    }

    @Test
    void aRunningServerWithTooSmallAHeapHearsWhatItNeeds() {
        assertThat(found("3.9.6-quorate-0.1.0", "3000"))
                .containsExactly(
                        "WARNING zk1:2181: Its heap is 3000 MB, and with 10000000 znodes and 1173 MB of paths and"
                                + " data a server of Quorate needs a heap of 4020 MB, with room for growth.");
        assertThat(found("3.9.6-quorate-0.1.0", "4020")).isEmpty();
    }

    @Test
    void theSizeThatTheMemoryLimitCountsDecides() {
        String metrics =
                TEN_MILLION + "zk_memory_used_bytes\t" + (70 << 20) + "\nzk_client_memory_bytes\t" + (10 << 20) + "\n";

        assertThat(found("3.9.6-quorate-0.3.0", "181", metrics)).satisfiesExactly(like("*heap of 182 MB*"));
        assertThat(found("3.9.6-quorate-0.3.0", "182", metrics)).isEmpty();
    }

    @Test
    void zooKeepersServersAreMeasuredToo() {
        assertThat(found("3.9.6-0123456789012345678901234567890123456789", "3000"))
                .satisfiesExactly(like("*a server of Quorate needs a heap of 4020 MB*"));
    }

    @Test
    void theDataOfAServerThatDoesNotRunAreComparedWithItsFlags(@TempDir Path directory) throws Exception {
        var server = new ServerFiles(directory.resolve("data")).txns(1, 1, 20);
        Path config = Files.writeString(
                directory.resolve("zoo.cfg"), "dataDir=" + server.data + "\nclientPort=0\ntickTime=2000\n");
        Path flags = Files.writeString(directory.resolve("zookeeper-env.sh"), "ZK_SERVER_HEAP=30\n");
        assertThat(ServerFiles.sentences(ServerFiles.run(ConfiguredServer.read(config, null, null))))
                .anySatisfy(like("WARNING zookeeper-env.sh: Its heap is 30 MB, and with 25 znodes and *"
                        + " a server of Quorate needs a heap of 33 MB*"));
        Files.writeString(flags, "ZK_SERVER_HEAP=33\n");
        assertThat(ServerFiles.sentences(ServerFiles.run(ConfiguredServer.read(config, null, null))))
                .noneMatch(line -> line.contains("needs a heap"));
    }

    @Test
    void largeValuesThatFitAreNoFinding(@TempDir Path directory) throws Exception {
        var server = new ServerFiles(directory.resolve("data"))
                .txns(1, 1, 600, 50_000)
                .snapshot();
        Path config = Files.writeString(
                directory.resolve("zoo.cfg"), "dataDir=" + server.data + "\nclientPort=0\ntickTime=2000\n");
        Files.writeString(directory.resolve("zookeeper-env.sh"), "ZK_SERVER_HEAP=100\n");

        assertThat(ServerFiles.sentences(ServerFiles.run(ConfiguredServer.read(config, null, null))))
                .noneMatch(line -> line.startsWith("WARNING") && line.contains("heap"));
    }
}
