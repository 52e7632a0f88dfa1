package io.quorate.storage.directory;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Variants;
import io.quorate.model.Zxid;
import io.quorate.protocol.snapshot.SnapshotEncoder.Sections;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.storage.RealDisk;
import io.quorate.storage.snapshot.SnappyStream;
import io.quorate.storage.snapshot.SnapshotForm;
import io.quorate.storage.snapshot.SnapshotForm.Compression;
import io.quorate.tree.Tree;
import io.quorate.tree.Znode;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.zookeeper.server.DataNode;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.TxnLogEntry;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.apache.zookeeper.server.persistence.FileTxnLog;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.apache.zookeeper.server.persistence.SnapStream;
import org.apache.zookeeper.server.persistence.TxnLog.TxnIterator;
import org.apache.zookeeper.server.util.SerializeUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.xerial.snappy.SnappyOutputStream;

/// Apache ZooKeeper's classes and Quorate's read each other's data directories.
class ApacheFilesTest {

    @TempDir
    Path directory;

    private final List<LoggedTxn> history = Txns.everyKind(1);
    private final Tree expected = TestTrees.after(history);

    @Test
    void apacheReadsEveryTxnWeLog() throws Exception {
        writeOurs(history);

        List<Long> zxids = new ArrayList<>();
        try (TxnIterator apache = new FileTxnLog(logDirectory()).read(1)) {
            int i = 0;
            do {
                LoggedTxn ours = history.get(i++);
                zxids.add(apache.getHeader().getZxid());
                assertThat(apache.getHeader().getType())
                        .isEqualTo(ours.txn().type().code());
                Request request = new Request(apache.getHeader(), apache.getTxn(), apache.getDigest());
                byte[] again = request.getSerializeData();
                assertThat(again).as("txn %s", ours).isEqualTo(ours.encoded());
            } while (apache.next());
        }
        assertThat(zxids)
                .isEqualTo(history.stream().map(txn -> txn.zxid().value()).toList());
    }

    @Test
    void apacheRestoresTheSameStateFromOurLogAlone() throws Exception {
        writeOurs(history);
        assertApacheRestores();
    }

    @ParameterizedTest
    @EnumSource(Compression.class)
    void apacheRestoresTheSameStateFromOurSnapshotAndLog(Compression compression) throws Exception {
        try (DataDirectory data = TestTrees.recovered(open(new SnapshotForm(compression, Sections.ALL)))) {
            append(data, history.subList(0, 8));
            data.log().roll();
            assertThat(data.writeSnapshot(TestTrees.after(history.subList(0, 8))))
                    .isTrue();
            append(data, history.subList(8, history.size()));
        }
        assertApacheRestores();
    }

    @ParameterizedTest
    @EnumSource(Compression.class)
    void apacheRestoresTheSameStateFromOurSnapshotAlone(Compression compression) throws Exception {
        try (DataDirectory data = TestTrees.recovered(open(new SnapshotForm(compression, Sections.ALL)))) {
            data.installSnapshot(expected);
        }
        assertApacheRestores();
        assertThat(expected.zxid()).isEqualTo(Zxid.of(1, 16));
        assertThat(directory.resolve("version-2/snapshot.100000010" + compression.suffix()))
                .exists();
    }

    /// ZooKeeper expects the sections that its own settings enable, and treats any other section as damage.
    @Test
    void apacheWithoutDigestsReadsOurSnapshotsWithoutDigests() throws Exception {
        ZooKeeperServer.setDigestEnabled(false);
        try (DataDirectory data =
                TestTrees.recovered(open(new SnapshotForm(Compression.NONE, new Sections(false, true))))) {
            data.installSnapshot(expected);
            DataTree apacheTree = new DataTree();
            long last = restoreWithApache(apacheTree, new ConcurrentHashMap<>());
            assertThat(last).isEqualTo(history.getLast().zxid().value());
            assertThat(apacheTree.getNodeCount()).isEqualTo(expected.znodeCount());
        } finally {
            ZooKeeperServer.setDigestEnabled(true);
        }
    }

    @Test
    void apacheContinuesAfterOurTruncation() throws Exception {
        try (DataDirectory data = TestTrees.recovered(open())) {
            data.epochs().save(1, 1);
            append(data, history.subList(0, 10));
            data.log().roll();
            append(data, history.subList(10, 14));
            data.truncate(Zxid.of(1, 7));
            TestTrees.recover(data);
            append(data, history.subList(7, history.size()));
        }
        assertApacheRestores();
    }

    @Test
    void weRestoreTheSameStateFromApachesPaddedLog() throws Exception {
        // The size is static, and other tests run ZooKeeper in this JVM.
        FileTxnLog.setPreallocSize(64 << 20);
        writeWithApache(history);
        assertThat(Files.size(logDirectory().toPath().resolve("log.100000001"))).isGreaterThan(1 << 20);
        assertWeRestore(history);
    }

    @Test
    void weRestoreTheSameStateFromApachesSnapshotAndLog() throws Exception {
        writeWithApache(history.subList(0, 8));
        saveWithApache("");
        writeWithApache(history.subList(8, history.size()));
        assertWeRestore(history.subList(8, history.size()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"gz", "snappy"})
    void weReadApachesCompressedSnapshots(String method) throws Exception {
        writeWithApache(history);
        Path log = directory.resolve("version-2/log.100000001");
        Path fresh = directory.resolve("version-2/snapshot.0");
        saveWithApache(method);
        assertThat(directory.resolve("version-2/snapshot.100000010." + method)).exists();
        Files.delete(log);
        Files.delete(fresh);
        try (DataDirectory data = open()) {
            RecoveredState<Tree> loaded = TestTrees.recover(data);
            assertThat(loaded.state().digest()).isEqualTo(expected.digest());
        }
    }

    @Test
    void aLongSnapshotCompressedWithSnappyIsReadByteForByte() throws Exception {
        Random random = new Random(5);
        byte[] content = new byte[300_000];
        for (int i = 0; i < content.length; i++) {
            // A mix of near repeats, far repeats and random bytes.
            content[i] = (byte) (i % 5000 < 900 ? random.nextInt() : i < 40_000 ? i / 7 : content[i - 30_011]);
        }
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (OutputStream out = new SnappyOutputStream(compressed, 1 << 17)) {
            out.write(content);
        }
        byte[] bytes = compressed.toByteArray();
        assertThat(new SnappyStream(new ByteArrayInputStream(bytes)).readAllBytes())
                .isEqualTo(content);
        for (int i = 0; i < (Variants.ALL ? 2000 : 200); i++) {
            byte[] damaged = Arrays.copyOf(bytes, i % 3 == 0 ? random.nextInt(bytes.length) : bytes.length);
            if (damaged.length > 0) {
                damaged[random.nextInt(damaged.length)] ^= (byte) (1 << random.nextInt(8));
            }
            try {
                new SnappyStream(new ByteArrayInputStream(damaged)).readAllBytes();
            } catch (IOException expected) {
                assertThat(expected).hasMessageContaining("snappy");
            }
        }
    }

    @Test
    void aFirstLogFileHasExactlyApachesSize() throws Exception {
        Path ours = directory.resolve("ours");
        try (DataDirectory data =
                TestTrees.recovered(DataDirectory.open(new RealDisk(), ours, ours, StorageSettings.defaults()))) {
            append(data, history.subList(0, 1));
            assertThat(Files.size(ours.resolve("version-2/log.100000001"))).isEqualTo(67_108_880);
        }
        assertThat(Files.size(ours.resolve("version-2/log.100000001"))).isLessThan(200);
    }

    private DataDirectory open() {
        return open(SnapshotForm.PLAIN);
    }

    private DataDirectory open(SnapshotForm form) {
        StorageSettings settings = new StorageSettings(64 << 20, 0, true, 500, 1 << 20, true, true, false, form);
        return DataDirectory.open(new RealDisk(), directory, directory, settings);
    }

    private java.io.File logDirectory() {
        return directory.resolve("version-2").toFile();
    }

    private static void append(DataDirectory data, List<LoggedTxn> txns) {
        txns.forEach(data.log()::append);
        assertThat(data.log().flush()).isEqualTo(txns.getLast().zxid());
    }

    private void writeOurs(List<LoggedTxn> txns) {
        try (DataDirectory data = TestTrees.recovered(open())) {
            append(data, txns);
        }
    }

    private void writeWithApache(List<LoggedTxn> txns) throws IOException {
        if (Files.notExists(directory.resolve("version-2"))) {
            restoreWithApache(new DataTree(), new ConcurrentHashMap<>());
        }
        try (FileTxnLog log = new FileTxnLog(logDirectory())) {
            for (LoggedTxn txn : txns) {
                TxnLogEntry entry = SerializeUtils.deserializeTxn(txn.encoded());
                log.append(new Request(entry.getHeader(), entry.getTxn(), entry.getDigest()));
            }
            log.commit();
        }
    }

    private void saveWithApache(String compression) throws IOException {
        System.setProperty(SnapStream.ZOOKEEPER_SHAPSHOT_STREAM_MODE, compression);
        SnapStream.setStreamMode(SnapStream.StreamMode.fromString(compression));
        try {
            DataTree tree = new DataTree();
            ConcurrentHashMap<Long, Integer> sessions = new ConcurrentHashMap<>();
            FileTxnSnapLog apache = new FileTxnSnapLog(directory.toFile(), directory.toFile());
            apache.restore(tree, sessions, (header, txn, digest) -> {});
            apache.save(tree, sessions, true);
            apache.close();
        } finally {
            System.clearProperty(SnapStream.ZOOKEEPER_SHAPSHOT_STREAM_MODE);
            SnapStream.setStreamMode(SnapStream.StreamMode.fromString(""));
        }
    }

    /// @return the last zxid
    private long restoreWithApache(DataTree tree, Map<Long, Integer> sessions) throws IOException {
        FileTxnSnapLog apache = new FileTxnSnapLog(directory.toFile(), directory.toFile());
        long last = apache.restore(tree, sessions, (header, txn, digest) -> {});
        apache.close();
        return last;
    }

    private void assertApacheRestores() throws IOException {
        DataTree apacheTree = new DataTree();
        ConcurrentHashMap<Long, Integer> sessions = new ConcurrentHashMap<>();
        long last = restoreWithApache(apacheTree, sessions);
        assertThat(last).isEqualTo(expected.zxid().value());
        assertThat(apacheTree.getTreeDigest()).isEqualTo(expected.digest().treeDigest());
        assertThat(apacheTree.getNodeCount()).isEqualTo(expected.znodeCount());
        assertThat(sessions).hasSize(expected.sessionCount());
        expected.sessions()
                .forEach(session ->
                        assertThat(sessions).containsEntry(session.getKey().value(), session.getValue()));
        for (String path : List.of("/a", "/a/c", "/e2", "/soon", "/ü")) {
            DataNode node = apacheTree.getNode(path);
            Znode ours = Objects.requireNonNull(expected.find(path), path);
            assertThat(node).as(path).isNotNull();
            assertThat(node.getData()).isEqualTo(ours.data());
            assertThat(apacheTree.getACL(node)).hasSameSizeAs(ours.acl());
        }
    }

    private void assertWeRestore(List<LoggedTxn> recent) {
        try (DataDirectory data = open()) {
            RecoveredState<Tree> loaded = TestTrees.recover(data);
            assertThat(loaded.lastLogged()).isEqualTo(expected.zxid());
            assertThat(loaded.mayVote()).isTrue();
            assertThat(loaded.state().zxid()).isEqualTo(expected.zxid());
            assertThat(loaded.state().digest()).isEqualTo(expected.digest());
            assertThat(loaded.state().sessionCount()).isEqualTo(1);
            assertThat(loaded.state().sessions().get(Txns.SESSION)).isEqualTo(12_000);
            assertThat(loaded.state().ephemeralsOf(Txns.SESSION).size()).isEqualTo(1);
            assertThat(loaded.recent().stream().map(LoggedTxn::zxid).toList())
                    .containsSubsequence(recent.stream().map(LoggedTxn::zxid).toList());
            assertThat(loaded.recent().getLast().zxid()).isEqualTo(Zxid.of(1, 16));
        }
    }
}
