package io.quorate.acceptance.diagnoses;

import static io.quorate.acceptance.diagnoses.Reported.advice;
import static io.quorate.acceptance.diagnoses.Reported.awaitEnd;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.DataFiles;
import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Flood;
import io.quorate.acceptance.harness.HangingDisk;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.harness.Volume;
import io.quorate.admin.conditions.ConditionKind;
import io.quorate.harness.Eventually;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32;
import org.apache.zookeeper.CreateMode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/// Like {@link AdviceTest}, for the conditions of disks and files.
@Tag("long")
@EnabledOnOs(OS.LINUX)
final class DiskAdviceTest extends OnTestbed {
    @Test
    void aHangingDiskIsRepaired() throws Exception {
        Ensemble ensemble = testbed.ensemble(Flavor.QUORATE);
        var disk = testbed.closing(new HangingDisk(ensemble.member(1)));
        Member leader = ensemble.startLedBy(3).leader();
        disk.hang();
        StockClient.createThrough(leader, "/waiting");

        assertThat(advice(ensemble.member(1), ConditionKind.DISK_STALLED)).contains("continues when the disk does");
        assertThat(advice(leader, ConditionKind.SERVER_LAGGING)).startsWith("Check the disk");
        disk.resume();
        awaitEnd(ensemble.member(1), ConditionKind.DISK_STALLED, ConditionKind.NOT_SERVING);
        awaitEnd(leader, ConditionKind.SERVER_LAGGING, ConditionKind.NO_SPARE_VOTER);
    }

    @Test
    void spaceIsFreed() throws Exception {
        Member server =
                testbed.ensemble(1, Flavor.QUORATE, Map.of("snapCount", "20")).member(1);
        Volume volume = testbed.volume(server, 64 * 1024);
        server.setDirectories(server.dataDirectory(), server.directory().resolve("log"));
        server.start();
        server.awaitServing();
        StockClient client = testbed.connect(server);
        // The first write of a standalone server needs space in dataDir.
        client.create("/first");
        volume.fill();
        Flood.create(client.zk(), "/before", 100);

        assertThat(advice(server, ConditionKind.DISK_LOW)).startsWith("Free space");
        assertThat(advice(server, ConditionKind.SNAPSHOT_FAILED)).contains("free space", "the next snapshot");
        volume.makeRoom();
        Flood.create(client.zk(), "/after", 100);
        awaitEnd(server, ConditionKind.DISK_LOW, ConditionKind.SNAPSHOT_FAILED);
    }

    @Test
    void aSlowDiskIsRelieved() throws Exception {
        Member server = testbed.ensemble(1, Flavor.QUORATE, Map.of()).member(1);
        var disk = testbed.closing(new HangingDisk(server));
        server.start();
        StockClient client = testbed.connect(server);
        disk.slowDown(200);
        for (int i = 0; i < 20; i++) {
            client.create("/slow-" + i);
        }
        assertThat(advice(server, ConditionKind.SLOW_FLUSHES)).startsWith("Find what else uses the disk");

        disk.resume();
        for (int i = 0; i < 100; i++) {
            client.create("/fast-" + i);
        }
        awaitEnd(server, ConditionKind.SLOW_FLUSHES);
    }

    @Test
    void permissionsAreCorrected() throws Exception {
        Member server = testbed.ensemble(
                        1,
                        Flavor.QUORATE,
                        Map.of("snapCount", "10", "fileCheckBytesPerSecond", "100000000", "preAllocSize", "64"))
                .member(1);
        server.setDirectories(server.dataDirectory(), server.directory().resolve("log"));
        // With its capabilities, root ignores permissions.
        List<String> launcher = System.getProperty("user.name").equals("root")
                ? List.of("setpriv", "--inh-caps=-all", "--bounding-set=-all")
                : List.of();
        var _ = testbed.start(
                testbed.script("quorate", "server", server.config()).through(launcher));
        StockClient client = testbed.connect(server);
        Eventually.holds("there are old snapshots", () -> {
            client.create("/item-", CreateMode.PERSISTENT_SEQUENTIAL);
            return server.data().snapshots().size() > 5;
        });
        Files.setPosixFilePermissions(server.versionTwo(), PosixFilePermissions.fromString("r-x------"));
        DataFiles.append(server.config(), "\nautopurge.purgeInterval=1s\n");
        assertThat(advice(server, ConditionKind.PURGE_FAILED)).startsWith("Check the permissions of dataDir");
        DataFiles.flip(server.data().snapshots().getLast(), 100);
        assertThat(advice(server, ConditionKind.DAMAGED_FILE)).contains("check the disk");

        Files.setPosixFilePermissions(server.versionTwo(), PosixFilePermissions.fromString("rwx------"));
        awaitEnd(server, ConditionKind.PURGE_FAILED, ConditionKind.DAMAGED_FILE);
        assertThat(advice(server, ConditionKind.DAMAGE_HEALED)).startsWith("Check the disk");
    }

    @Test
    void aBackupIsTakenOrExpectedLessOften() throws Exception {
        Member server = testbed.ensemble(Flavor.QUORATE).startLedBy(3).member(1);
        StockClient.createThrough(server, "/a");
        server.stop();
        recordBackup(server, Instant.now().minus(Duration.ofDays(3)));
        server.start();
        assertThat(advice(server, ConditionKind.BACKUP_OLD)).contains("raise backupWarningHours");
        server.configure("backupWarningHours=100");
        awaitEnd(server, ConditionKind.BACKUP_OLD);

        server.configure("backupWarningHours=48");
        assertThat(advice(server, ConditionKind.BACKUP_OLD)).startsWith("Check the job that takes the backups");
        String _ = testbed.quorate("backup", "backups", "--config", server.config())
                .succeeded();
        awaitEnd(server, ConditionKind.BACKUP_OLD);
    }

    private static void recordBackup(Member server, Instant taken) throws IOException {
        String lines = "lastBackup " + taken.toEpochMilli() + "\n";
        var checksum = new CRC32();
        checksum.update(lines.getBytes(StandardCharsets.UTF_8));
        Files.writeString(
                server.versionTwo().resolve("roster"),
                lines + HexFormat.of().toHexDigits((int) checksum.getValue()) + "\n");
    }
}
