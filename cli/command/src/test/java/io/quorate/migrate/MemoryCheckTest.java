package io.quorate.migrate;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.doctor.findings.Findings;
import io.quorate.doctor.findings.FindingsReport;
import io.quorate.probe.RunningServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A server of ZooKeeper 3.9 with 114 MB of data.
final class MemoryCheckTest {
    private static final String SMALL_HEAP = "os.memory.max=128MB\n";

    @TempDir
    Path directory;

    private String found(String environment, String configuration, OptionalLong heapBytes) throws Exception {
        Files.writeString(directory.resolve("zoo.cfg"), configuration);
        MigrationPlan plan = MigrationPlan.read(
                Files.writeString(directory.resolve("plan"), "server.1=127.0.0.1:21811\nserver.1.config=zoo.cfg\n"));
        var running = new RunningServer(
                plan.servers().getFirst().address(),
                Map.of(
                        "srvr",
                        "Zookeeper version: 3.9.7-0123456789, built on 2026-01-01\nMode: leader\n",
                        "mntr",
                        "zk_znode_count\t12000\nzk_approximate_data_size\t120000000\n",
                        "envi",
                        environment),
                "");
        Findings findings = new Findings();
        MemoryCheck.examine(plan, new EnsembleStatus(plan.servers(), List.of(running)), heapBytes, findings);
        return String.join(" ", FindingsReport.lines(findings)).replaceAll("\\s+", " ");
    }

    @Test
    void tooSmallAHeapIsAnErrorUntilTheNewServerHasTheNamedOne() throws Exception {
        assertThat(found(SMALL_HEAP, "", OptionalLong.empty()))
                .startsWith("ERROR server 1 (127.0.0.1:21811) Its heap would be 128 MB")
                .contains("Set ZK_SERVER_HEAP=249 ");
        assertThat(found(SMALL_HEAP, "", OptionalLong.of(249L << 20))).isEqualTo("Nothing is wrong.");
        Files.writeString(directory.resolve("zookeeper-env.sh"), "ZK_SERVER_HEAP=249\n");
        assertThat(found(SMALL_HEAP, "", OptionalLong.empty())).isEqualTo("Nothing is wrong.");
    }

    @Test
    void aConfiguredLimitMustLeaveRoomAndMakesTheHeapAWarning() throws Exception {
        assertThat(found(SMALL_HEAP, "memoryLimitBytes=0\n", OptionalLong.empty()))
                .endsWith("1 warning.")
                .doesNotContain("ERROR");
        assertThat(found("os.memory.max=1000MB\n", "memoryLimitBytes=100000000\n", OptionalLong.empty()))
                .startsWith("ERROR")
                .contains("set it to 151500000 or more");
    }

    @Test
    void theHeapIsNamedIfTheServerDoesNotReportItsOwn() throws Exception {
        assertThat(found("", "", OptionalLong.empty())).contains("Its heap is unknown", "needs a heap of 249 MB");
    }
}
