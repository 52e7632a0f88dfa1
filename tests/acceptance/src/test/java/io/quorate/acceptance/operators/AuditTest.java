package io.quorate.acceptance.operators;

import static io.quorate.acceptance.harness.Flavor.APACHE;
import static io.quorate.acceptance.harness.Flavor.QUORATE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.StockClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;

/// The same requests give the same audit log in ZooKeeper and in Quorate.
final class AuditTest extends OnTestbed {
    private static final byte[] DATA = {1};

    /// A request that may fail.
    private interface Attempt {
        void make() throws KeeperException, InterruptedException;
    }

    private static void tryTo(Attempt attempt) throws InterruptedException {
        try {
            attempt.make();
        } catch (KeeperException _) {
            // The audit log records the failure.
        }
    }

    /// A process: the audit file and the entry for the shutdown belong to the whole JVM.
    private Member audited(Flavor flavor, Map<String, String> settings) {
        return testbed.ensemble(List.of(flavor), settings).asProcesses().start().member(1);
    }

    private static void work(ZooKeeper client) throws Exception {
        String _ = client.create("/a", DATA, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        String _ = client.create("/a/e", DATA, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        String _ = client.create("/a/s-", DATA, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
        String _ = client.create("/c", DATA, Ids.OPEN_ACL_UNSAFE, CreateMode.CONTAINER);
        tryTo(() -> client.create("/a", DATA, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT));
        tryTo(() -> client.setData("/a", DATA, -1));
        tryTo(() -> client.setData("/a", DATA, 77));
        tryTo(() -> client.delete("/nothing", -1));
        client.addAuthInfo("digest", "ada:secret".getBytes(StandardCharsets.UTF_8));
        tryTo(() -> client.setACL("/c", Ids.CREATOR_ALL_ACL, -1));
        tryTo(() -> client.multi(List.of(Op.check("/a", -1), Op.setData("/a", DATA, -1), Op.delete("/c", -1))));
        tryTo(() -> client.multi(List.of(Op.setData("/a", DATA, -1), Op.delete("/nothing", -1))));
        byte[] _ = client.getData("/a", false, null);
    }

    /// The audit entries, without timestamps and session ids, and with identities in a fixed order.
    private static List<String> entries(Path log) throws IOException {
        return Files.readString(log)
                .lines()
                .filter(line -> line.contains("operation="))
                .map(line ->
                        line.substring(line.contains("session=") ? line.indexOf("session=") : line.indexOf("user=")))
                .map(line -> line.replaceAll("session=0x\\p{XDigit}+", "session=ID")
                        .replace("user=127.0.0.1,ada", "user=ada,127.0.0.1"))
                .toList();
    }

    private static Path auditFile(Member member) {
        return member.directory().resolve("logs/zookeeper_audit.log");
    }

    @Test
    void entriesMatchZooKeepers() throws Exception {
        Member apache = audited(APACHE, Map.of("audit.enable", "true"));
        Member ours = audited(QUORATE, Map.of("audit.enable", "true"));
        for (Member member : List.of(apache, ours)) {
            try (StockClient client = StockClient.connect(member)) {
                work(client.zk());
            }
            member.stop();
        }
        assertThat(entries(auditFile(ours))).isEqualTo(entries(apache.log()));
    }

    @Test
    void readsAreLoggedIfConfigured() throws Exception {
        Member ours = audited(QUORATE, Map.of("audit.enable", "true", "audit.reads", "true"));
        try (StockClient client = StockClient.connect(ours)) {
            work(client.zk());
        }
        ours.stop();
        assertThat(Files.readString(auditFile(ours))).contains("operation=getData\tznode=/a\tresult=success");
    }
}
