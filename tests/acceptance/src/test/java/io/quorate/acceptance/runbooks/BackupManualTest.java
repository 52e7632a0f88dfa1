package io.quorate.acceptance.runbooks;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Archive;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Flood;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.harness.TreeImage;
import io.quorate.harness.Command;
import io.quorate.harness.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Runs the commands of `docs/backup.md` on three servers. Only directories, ports and the example zxid are replaced.
final class BackupManualTest extends OnTestbed {
    private static final List<Integer> IDS = List.of(1, 2, 3);
    private static final String EXAMPLE_ZXID = "0x10000002a";

    private final List<Integer> clientPorts =
            Stream.generate(Ports::reserve).limit(IDS.size()).toList();

    private String zxid = EXAMPLE_ZXID;

    private Path home(int id) {
        return testbed.directory().resolve("server-" + id);
    }

    /// The test expects certain epochs, so a stall of the machine must not change the leader.
    private void install() throws IOException {
        String members = IDS.stream()
                .map(id -> "server.%d=127.0.0.1:%d:%d\n".formatted(id, Ports.reserve(), Ports.reserve()))
                .collect(Collectors.joining());
        for (int id : IDS) {
            Files.move(Archive.unpackInto(testbed.directory().resolve("unpacked")), home(id));
            Archive.shareClassCaches(home(id));
            Path data = Files.createDirectory(home(id).resolve("data"));
            Files.writeString(data.resolve("myid"), id + "\n");
            Files.writeString(
                    home(id).resolve("conf/zookeeper-env.sh"),
                    "export ZOOPIDFILE='%s/server.pid' ZK_SERVER_HEAP=256\n".formatted(home(id)));
            Files.writeString(
                    home(id).resolve("conf/zoo.cfg"), """
                    tickTime=2000
                    initLimit=10
                    syncLimit=5
                    leaderTimeoutMillis=0
                    admin.enableServer=false
                    clientPortAddress=127.0.0.1
                    clientPort=%d
                    dataDir=%s
                    dataLogDir=%s-log
                    %s""".formatted(clientPorts.get(id - 1), data, data, members));
        }
    }

    @AfterEach
    void stopServers() {
        IDS.forEach(id -> command(id, "bin/zkServer.sh stop").run());
    }

    private Command command(int id, String line) {
        String here =
                line.replace("/backups/ours", testbed.directory() + "/backup").replace(EXAMPLE_ZXID, zxid);
        return Flavor.withTestJvmFlags(Command.of("bash", "-o", "pipefail", "-c", here))
                .with("PATH", home(id).resolve("bin") + ":" + System.getenv("PATH"))
                .withInput("y")
                .in(home(id));
    }

    /// Runs the commands of one section, on all servers if the text says so.
    ///
    /// @return their output
    private String type(String text) {
        var printed = new StringBuilder();
        for (int id : text.contains("On each server") ? IDS : List.of(1)) {
            text.lines()
                    .filter(line -> line.startsWith("    "))
                    .forEach(line ->
                            printed.append(printedBy(command(id, line.strip()).run())));
        }
        return printed.toString();
    }

    private static String printedBy(Command.Outcome outcome) {
        return outcome.succeeded() + outcome.err();
    }

    private void findFirstDeletion(String step) {
        zxid = Pattern.compile("zxid (0x\\w+)")
                .matcher(type(step))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    private StockClient connect(int id) {
        return StockClient.connect("127.0.0.1:" + clientPorts.get(id - 1), StockClient.SESSION_TIMEOUT_MILLIS);
    }

    @Test
    @Tag("long")
    void aDeleteallIsUndone() throws Exception {
        install();
        String[] sections = Files.readString(home(1).resolve("docs/backup.md")).split("\n## ", -1);
        List<String> steps = new ArrayList<>(List.of(sections[1].split("\n\\d\\. ", -1)));
        assertThat(steps).hasSize(7);
        String _ = type(steps.get(5));
        TreeImage wanted;
        long deletedAt;
        try (StockClient client = connect(1)) {
            Flood.create(client.zk(), "/app", 50);
            assertThat(type(sections[0])).contains("Complete up to", "Can be restored from");
            for (int i = 0; i < 12; i++) {
                Stat _ = client.zk().setData("/app", new byte[1_000_000], -1);
            }
            client.create("/app/important", new byte[1]);
            wanted = TreeImage.of(client.zk());
            ZKUtil.deleteRecursive(client.zk(), "/app", 10);
            deletedAt = client.zk().exists("/", false).getPzxid();
        }

        findFirstDeletion(steps.get(2));
        String _ = type(steps.get(3));
        assertThat(type(steps.get(4)).lines().filter(line -> line.startsWith("Restored the state of ")))
                .hasSize(3)
                .allMatch(line -> line.endsWith("begins at epoch 1000."));
        String _ = type(steps.get(5));
        for (int id : IDS) {
            try (StockClient client = connect(id)) {
                assertThat(TreeImage.of(client.zk()).differences(wanted)).isEmpty();
            }
        }
        try (StockClient client = connect(1)) {
            assertThat(client.zk().setData("/app/important", null, -1).getMzxid())
                    .isGreaterThan(deletedAt);
        }
        assertThat(type(steps.get(6)))
                .contains("chapter-2 begins", "Complete up to 0x3e9")
                .containsPattern("Can be restored from .* to .*\\(0x1.*\nCan be restored from .*\\(0x3e9");
    }

    @Test
    @Tag("long")
    void oneSubtreeComesBackAndLaterWritesStay() throws Exception {
        install();
        String[] sections = Files.readString(home(1).resolve("docs/backup.md")).split("\n## ", -1);
        String[] steps = sections[1].split("\n\\d\\. ", -1);
        String _ = type(steps[5]);
        try (StockClient client = connect(1)) {
            client.create("/app");
            String _ = type(sections[0]);
            client.create("/app/important", new byte[] {-1});
            client.create("/app/alive", CreateMode.EPHEMERAL);
            ZKUtil.deleteRecursive(client.zk(), "/app", 10);
            client.create("/later");

            assertThat(type(sections[3])).contains("/app is back.");

            assertThat(client.zk().getChildren("/", false)).contains("later");
            assertThat(client.zk().getChildren("/app", false)).containsExactly("important");
            assertThat(client.zk().getData("/app/important", false, null)).containsExactly(-1);
        }
    }
}
