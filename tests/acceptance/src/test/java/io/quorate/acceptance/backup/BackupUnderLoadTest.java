package io.quorate.acceptance.backup;

import static io.quorate.acceptance.harness.Flavor.QUORATE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flood;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.Stalls;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.harness.Worker;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.CreateMode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// `quorate backup` while clients write, then `quorate restore`: the restored tree has the same digest.
final class BackupUnderLoadTest extends OnTestbed {
    private static final Map<String, String> SETTINGS = Map.of("admin.enableServer", "true");
    private static final String HEAP_MIB = "1200";
    private static final int FITS_DEFAULT_HEAP = 100_000;

    @Test
    @Tag("long")
    void twoThousandZnodes() throws Exception {
        backUpAndRestore(2_000);
    }

    @Test
    @Tag("long")
    void aMillionZnodes() throws Exception {
        backUpAndRestore(1_000_000);
    }

    private Ensemble ensemble(int znodes) {
        Ensemble ensemble = testbed.ensemble(3, QUORATE, SETTINGS);
        if (znodes > FITS_DEFAULT_HEAP) {
            ensemble.members().forEach(member -> member.setEnvironment("ZK_SERVER_HEAP", HEAP_MIB));
        }
        return ensemble;
    }

    private String quorate(List<Object> arguments) {
        return testbed.script("quorate", arguments)
                .with("ZK_SERVER_HEAP", HEAP_MIB)
                .run()
                .succeeded();
    }

    private void backUpAndRestore(int znodes) throws Exception {
        Path archive = testbed.directory().resolve("backup");
        Ensemble ensemble = ensemble(znodes).start();
        List<Object> backup =
                List.of("backup", archive, "--config", ensemble.member(1).config());
        int written;
        try (StockClient client = StockClient.connect(ensemble)) {
            Flood.create(client.zk(), "/flood", znodes);
            Worker writer = testbed.closing(new Worker(
                    "writer",
                    new Stalls(),
                    Duration.ofMillis(1),
                    () -> client.create("/meanwhile-", CreateMode.PERSISTENT_SEQUENTIAL)));
            assertThat(quorate(backup)).contains("Received", "Complete up to 0x");
            writer.pause();
            written = writer.done();
        }
        assertThat(written).as("znodes that were created meanwhile").isPositive();
        assertThat(quorate(backup)).doesNotContain("Received");
        long digest = digest(ensemble.member(1));
        ensemble.stop();

        Ensemble restored = ensemble(znodes);
        var arguments = new ArrayList<Object>(List.of("restore", archive));
        restored.members().forEach(member -> arguments.addAll(List.of("--to", member.dataDirectory())));
        assertThat(quorate(arguments)).contains("znodes as of");
        restored.start();
        for (Member member : restored.members()) {
            assertThat(digest(member)).as(member.toString()).isEqualTo(digest);
        }
    }

    /// The tree digest, read from the end of a snapshot:
    ///
    /// ```
    /// ... zxid (8), version (4), digest (8), seal (13), last zxid (8), seal (13)
    /// ```
    private long digest(Member member) throws IOException {
        member.awaitAdminServer();
        URLConnection snapshot = URI.create("http://127.0.0.1:" + member.adminPort() + "/commands/snapshot")
                .toURL()
                .openConnection();
        member.asOperator("/")
                .build()
                .headers()
                .map()
                .forEach((name, values) -> snapshot.setRequestProperty(name, values.getFirst()));
        Path file = testbed.directory().resolve("snapshot");
        try (InputStream in = snapshot.getInputStream()) {
            long _ = Files.copy(in, file, StandardCopyOption.REPLACE_EXISTING);
        }
        try (InputStream in = Files.newInputStream(file)) {
            in.skipNBytes(Files.size(file) - 42);
            return ByteBuffer.wrap(in.readNBytes(Long.BYTES)).getLong();
        }
    }
}
