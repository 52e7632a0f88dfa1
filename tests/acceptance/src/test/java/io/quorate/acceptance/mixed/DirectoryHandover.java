package io.quorate.acceptance.mixed;

import static io.quorate.acceptance.harness.Flavor.APACHE;
import static io.quorate.acceptance.harness.Flavor.QUORATE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Agreement;
import io.quorate.acceptance.harness.ApacheReader;
import io.quorate.acceptance.harness.DataFiles;
import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.RawSession;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.harness.TreeImage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.data.Stat;

/// A data directory passes from ZooKeeper to Quorate and back. Each server is killed with open sessions, and the
/// files may be damaged before the next one starts.
///
/// @param other the ZooKeeper release that writes first and reads last
/// @param damage applied before each handover
record DirectoryHandover(String name, Flavor other, Map<String, String> settings, Damage damage) {
    /// Causes frequent log rolls and snapshots.
    private static final Map<String, String> MANY_FILES = Map.of("snapCount", "50", "preAllocSize", "64");

    private static final Map<String, String> ONE_LOG = Map.of("preAllocSize", "64");

    static final DirectoryHandover AFTER_CRASH =
            new DirectoryHandover("logs and snapshots after `kill -9`", APACHE, MANY_FILES, Damage.NONE);
    static final DirectoryHandover TORN_LOG =
            new DirectoryHandover("a log with an incomplete last record", APACHE, ONE_LOG, Damage.TORN_TAIL);

    static final List<DirectoryHandover> ALL = List.of(
            AFTER_CRASH,
            TORN_LOG,
            new DirectoryHandover(
                    "a log without a snapshot (with `snapshot.trust.empty`)", APACHE, trusting(), Damage.NO_SNAPSHOT),
            new DirectoryHandover("snapshots compressed by gzip", APACHE, compressed("gz"), Damage.NONE),
            new DirectoryHandover("snapshots compressed by snappy", APACHE, compressed("snappy"), Damage.NONE),
            new DirectoryHandover("files of ZooKeeper 3.9", Flavor.APACHE_3_9, MANY_FILES, Damage.NONE),
            new DirectoryHandover("files of ZooKeeper 3.8", Flavor.APACHE_3_8, MANY_FILES, Damage.NONE),
            new DirectoryHandover("files of ZooKeeper 3.7", Flavor.APACHE_3_7, MANY_FILES, Damage.NONE),
            new DirectoryHandover("files of ZooKeeper 3.6", Flavor.APACHE_3_6, MANY_FILES, Damage.NONE),
            new DirectoryHandover("files of ZooKeeper 3.5", Flavor.APACHE_3_5, MANY_FILES, Damage.NONE),
            new DirectoryHandover("files of ZooKeeper 3.4", Flavor.APACHE_3_4, MANY_FILES, Damage.NONE));

    private static final int SESSION_MILLIS = 60_000;
    private static final String LASTING = "/of-a-session-that-goes-on";
    private static final String TORN = "/torn";

    /// ZooKeeper logs this if its tree digest differs from the one in a txn.
    private static final String MISMATCH = "Digests are not matching";

    enum Damage {
        NONE,
        /// Only a part of the last record has reached the disk.
        TORN_TAIL,
        NO_SNAPSHOT
    }

    private static Map<String, String> trusting() {
        return Map.of("preAllocSize", "64", "snapshot.trust.empty", "true");
    }

    private static Map<String, String> compressed(String method) {
        return Map.of("snapCount", "50", "preAllocSize", "64", "snapshot.compression.method", method);
    }

    /// @param alone one ZooKeeper server that has not been started
    void from(Ensemble alone) throws Exception {
        Member server = alone.start().member(1);
        try (var session = new RawSession(server, SESSION_MILLIS)) {
            session.createEphemeral(LASTING);
            fill(server);
            if (other == Flavor.APACHE_3_4 || other == Flavor.APACHE_3_5) {
                // These releases log a session's close without its ephemerals. If the close overlaps a snapshot,
                // ZooKeeper itself restores an older pzxid for their parent. A later create sets the pzxid again.
                session.createEphemeral("/after-the-close");
            }
            handOver(alone, QUORATE);
            assertThat(ApacheReader.restore(server).sessions()).containsEntry(session.id(), SESSION_MILLIS);
        }
    }

    /// To be called after {@link #from}.
    void back(Ensemble alone) throws Exception {
        alone.member(1).start(QUORATE);
        alone.awaitServing();
        try (StockClient client = StockClient.connect(alone)) {
            multis(client.zk(), "/more-");
        }
        handOver(alone, other);
    }

    private void handOver(Ensemble alone, Flavor next) throws Exception {
        Member server = alone.member(1);
        TreeImage written = TreeImage.through(server);
        assertThat(written.znodes()).containsKey(LASTING);
        try (StockClient client = StockClient.connect(server)) {
            if (damage == Damage.TORN_TAIL) {
                client.create(TORN);
            }
            server.kill();
        }
        damage(server.data());
        server.start(next);
        alone.awaitServing();
        assertThat(written.differences(TreeImage.through(server))).isEmpty();
        assertThat(server.logLines()).as("digests agree").noneMatch(line -> line.contains(MISMATCH));
        goOn(server);
        TreeImage more = TreeImage.through(server);
        server.kill();
        Agreement.assertFilesMatch(alone.members(), more);
    }

    private void damage(DataFiles files) throws IOException {
        switch (damage) {
            case NONE -> {
                String method = settings.getOrDefault("snapshot.compression.method", "");
                assertThat(method.isEmpty()
                                || files.snapshots().stream()
                                        .anyMatch(file -> file.toString().endsWith(method)))
                        .as("there are snapshots that are compressed")
                        .isTrue();
            }
            case TORN_TAIL -> {
                Path log = files.logs().getLast();
                DataFiles.LogRecord last = DataFiles.records(log).getLast();
                assertThat(new String(DataFiles.entries(log).getLast(), UTF_8)).contains(TORN);
                Path _ = DataFiles.zero(log, last.body() + 4);
            }
            case NO_SNAPSHOT -> files.snapshots().forEach(DataFiles::remove);
        }
    }

    private static void goOn(Member server) throws Exception {
        try (StockClient client = StockClient.connect(server)) {
            ZooKeeper zk = client.zk();
            zk.addAuthInfo("digest", "lena:secret".getBytes(UTF_8));
            assertThat(zk.getACL("/guarded", null)).hasSize(2);
            Stat _ = zk.setData("/guarded", "h".getBytes(UTF_8), -1);
            int next = zk.exists("/sequence", false).getCversion();
            assertThat(client.create("/sequence/s-", CreateMode.PERSISTENT_SEQUENTIAL))
                    .matches("/sequence/s-\\d{10}");
            assertThat(zk.exists("/sequence", false).getCversion()).isEqualTo(next + 1);
        }
    }

    private void fill(Member server) throws Exception {
        try (StockClient client = StockClient.connect(server)) {
            ZooKeeper zk = client.zk();
            zk.addAuthInfo("digest", "lena:secret".getBytes(UTF_8));
            client.create("/sequence");
            for (int i = 0; i < 5; i++) {
                client.create("/sequence/s-", CreateMode.PERSISTENT_SEQUENTIAL);
            }
            zk.delete("/sequence/s-0000000003", -1);
            CreateMode kind = other == Flavor.APACHE_3_4 ? CreateMode.PERSISTENT : CreateMode.CONTAINER;
            client.create("/container", kind);
            client.create("/container/child");
            client.create("/gone-with-its-session", CreateMode.EPHEMERAL);
            String _ = zk.create(
                    "/guarded",
                    "g".getBytes(UTF_8),
                    Arrays.asList(
                            new ACL(Perms.READ, new Id("ip", "127.0.0.1")), new ACL(Perms.ALL, new Id("auth", ""))),
                    CreateMode.PERSISTENT);
            client.create("/\u00e4\u4e2d");
            String _ = zk.create("/null", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            multis(zk, "/multi-");
        }
    }

    private static void multis(ZooKeeper zk, String prefix) throws Exception {
        for (int i = 0; i < 120; i++) {
            var _ = zk.multi(List.of(
                    Op.create(prefix + i, new byte[] {(byte) i}, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT),
                    Op.setData("/sequence", Integer.toString(i).getBytes(UTF_8), -1),
                    Op.check("/container", 0)));
        }
        for (int i = 0; i < 120; i += 2) {
            zk.delete(prefix + i, 0);
        }
    }
}
