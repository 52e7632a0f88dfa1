package io.quorate.acceptance.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.acceptance.harness.Archive;
import io.quorate.acceptance.harness.Background;
import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.harness.Testbed;
import io.quorate.harness.Command;
import io.quorate.harness.Eventually;
import io.quorate.harness.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Types "Copy the backup to S3" of `docs/backup.md`, with rclone and the S3 server of SeaweedFS.
@Tag("long")
final class BackupCopyTest extends OnTestbed {
    private static final int MIN_COPIES = 8;

    /// A slow machine needs more copies until the first chapter is full.
    private static final int MAX_COPIES = 40;

    private final int s3Port = Ports.reserve();

    private Command typed(String block) {
        String here = block.replace(" /backups/", " " + testbed.directory().toAbsolutePath() + "/");
        return Flavor.withTestJvmFlags(Command.of("bash", "-e", "-c", here))
                .with("PATH", Archive.unpackedOnce().resolve("bin").toAbsolutePath() + ":" + System.getenv("PATH"))
                .with("TMPDIR", testbed.directory().toAbsolutePath().toString())
                .with(
                        "RCLONE_CONFIG",
                        testbed.directory()
                                .toAbsolutePath()
                                .resolve("rclone.conf")
                                .toString())
                .in(testbed.directory());
    }

    private void startS3() throws IOException {
        Files.writeString(testbed.directory().resolve("rclone.conf"), """
                [s3]
                type = s3
                provider = SeaweedFS
                access_key_id = test
                secret_access_key = test
                endpoint = http://127.0.0.1:%d
                """.formatted(s3Port));
        var words = new ArrayList<>(List.of(
                "weed",
                "server",
                "-dir=.",
                "-ip=127.0.0.1",
                "-ip.bind=127.0.0.1",
                "-s3",
                "-s3.port=" + s3Port,
                "-master.volumeSizeLimitMB=256",
                "-volume.minFreeSpace=0"));
        for (String port : List.of(
                "master.port",
                "master.port.grpc",
                "volume.port",
                "volume.port.grpc",
                "filer.port",
                "filer.port.grpc",
                "s3.port.grpc")) {
            words.add("-" + port + "=" + Ports.reserve());
        }
        Process weed = Command.of(words)
                .with("AWS_ACCESS_KEY_ID", "test")
                .with("AWS_SECRET_ACCESS_KEY", "test")
                .in(Files.createDirectory(testbed.directory().resolve("s3")))
                .startWithLog(testbed.directory().resolve("s3.log"));
        AutoCloseable _ = testbed.closing(() -> weed.destroyForcibly().waitFor());
        Eventually.holds(
                "the bucket exists",
                () -> typed("rclone mkdir s3:backups --retries 1 --low-level-retries 1")
                                .run()
                                .exitCode()
                        == 0);
    }

    @Test
    void eachCopyOfARunningBackupIsRestorable() throws Exception {
        assumeTrue(
                typed("command -v rclone && command -v weed").run().exitCode() == 0, "rclone or SeaweedFS is missing");
        String section = Files.readString(Archive.CHECKOUT.resolve("docs/backup.md"))
                .split("\n## Copy the backup to S3\n", -1)[1]
                .split("\n## ", -1)[0];
        List<String> blocks = Pattern.compile("(?m)(^ {4}.*\n)+")
                .matcher(section)
                .results()
                .map(MatchResult::group)
                .toList();
        assertThat(blocks).hasSize(2);
        startS3();
        Ensemble ensemble = testbed.ensemble(Flavor.QUORATE).start();
        StockClient client = testbed.connect(ensemble.member(1));
        client.create("/app");
        Background backup = testbed.start(testbed.script(
                "quorate",
                "backup",
                "ours",
                "--follow",
                "--chapter-size",
                4,
                "-c",
                ensemble.member(1).config()));
        backup.awaitOutput("In step with the leader");

        var writes = new AtomicBoolean(true);
        var writer = new FutureTask<>(() -> {
            while (writes.get()) {
                Stat _ = client.zk().setData("/app", new byte[2_000], -1);
            }
            return client.zk().setData("/app", new byte[] {1}, -1);
        });
        Thread.ofVirtual().start(writer);
        for (int i = 0; i < MIN_COPIES || (i < MAX_COPIES && !backup.output().contains("is full")); i++) {
            String _ = typed(blocks.getFirst()).run().succeeded();
            Testbed.remove(testbed.directory().resolve("fetched"));
            assertThat(typed(blocks.getLast()).run().succeeded()).contains("Can be restored");
        }
        writes.set(false);
        String last = "0x" + Long.toHexString(writer.get().getMzxid());
        int _ = backup.stop();
        assertThat(backup.output()).contains("is full");

        String _ = typed("quorate backup ours -s " + ensemble.member(1).address() + "\nrm -r fetched\n"
                        + blocks.getFirst() + blocks.getLast())
                .run()
                .succeeded();
        Member restored = testbed.ensemble(1, Flavor.QUORATE, Map.of()).member(1);
        String _ = testbed.quorate("restore", "fetched", "--at", last, "-c", restored.config())
                .succeeded();
        restored.start();
        assertThat(testbed.connect(restored).zk().getData("/app", false, null)).containsExactly(1);
    }
}
