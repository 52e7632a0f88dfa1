package io.quorate.acceptance.disks;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.harness.Eventually;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// A server starts while the disk of its `dataLogDir` is not mounted.
final class UnmountedLogTest extends OnTestbed {
    @Test
    void standaloneServerStartsOnlyWhenTheDiskIsBack() throws Exception {
        Member server = withUnmountedLog(1);
        assertRefused(server);
        // A supervisor tries again.
        assertRefused(server);

        Files.move(server.directory().resolve("unmounted"), logsOf(server));
        assertServesTheWrite(server);
    }

    @Test
    void standaloneServerStartsWithoutItsLogAfterTheOneStepThatItNames() throws Exception {
        Member server = withUnmountedLog(1);
        assertRefused(server);

        Path confirmation = server.dataDirectory().resolve("initialize");
        assertThat(server.log()).content().contains("`touch " + confirmation + "`");
        Files.createFile(confirmation);
        server.start();
        server.awaitServing();
        assertThat(testbed.connect(server).zk().exists("/written", false)).isNull();
    }

    @Test
    void memberHealsOnceTheLossIsConfirmed() throws Exception {
        Member member = withUnmountedLog(3);
        assertRefused(member);

        Path marker = member.versionTwo().resolve("logLocation");
        assertThat(member.log()).content().contains("`rm " + marker + "`");
        Files.delete(marker);
        assertServesTheWrite(member);
    }

    private Member withUnmountedLog(int servers) throws Exception {
        Ensemble ensemble = testbed.ensemble(servers, Map.of());
        Member server = ensemble.member(1);
        server.setDirectories(server.dataDirectory(), server.directory().resolve("log"));
        ensemble.start();
        StockClient.createThrough(server, "/written");
        server.kill();
        Files.move(logsOf(server), server.directory().resolve("unmounted"));
        return server;
    }

    private static Path logsOf(Member server) {
        return server.directory().resolve("log/version-2");
    }

    private static void assertRefused(Member server) {
        server.start();
        Eventually.holds(server + " has ended", () -> !server.alive());
        assertThat(server.exitCode()).isEqualTo(3);
        assertThat(server.log()).content().contains(logsOf(server) + " does not exist; mount its disk");
    }

    private void assertServesTheWrite(Member server) throws Exception {
        server.start();
        server.awaitServing();
        assertThat(testbed.connect(server).zk().exists("/written", false)).isNotNull();
    }
}
