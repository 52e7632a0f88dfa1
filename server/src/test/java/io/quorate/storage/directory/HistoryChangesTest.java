package io.quorate.storage.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.quorate.model.Zxid;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.storage.memory.DiskOperation;
import io.quorate.tree.Tree;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/// Truncation, installation of a leader's snapshot, and purging.
class HistoryChangesTest {
    private static final List<Zxid> ZXIDS = List.of(
            Zxid.of(1, 1),
            Zxid.of(1, 2),
            Zxid.of(1, 3),
            Zxid.of(1, 4),
            Zxid.of(1, 5),
            Zxid.of(1, 6),
            Zxid.of(1, 7),
            Zxid.of(2, 1),
            Zxid.of(2, 2),
            Zxid.of(2, 3));

    private final MemoryDirectory directory = MemoryDirectory.fresh();

    /// Epoch 1 in two files, epoch 2 in one.
    private void writeThreeFiles() {
        directory.append(1, 1, 4);
        directory.append(1, 5, 7);
        directory.append(2, 1, 3);
    }

    // ---- truncation

    @ParameterizedTest
    @FieldSource("ZXIDS")
    void theLogCanBeTruncatedAfterAnyTxn(Zxid last) throws Exception {
        writeThreeFiles();
        directory.truncate(last);
        assertThat(directory.logged()).isEqualTo(ZXIDS.subList(0, ZXIDS.indexOf(last) + 1));
        RecoveredState<Tree> loaded = directory.load();
        assertThat(loaded.lastLogged()).isEqualTo(last);
        assertThat(loaded.state().zxid()).isEqualTo(last);
    }

    @Test
    void theLogCanBeTruncatedToASnapshot() throws Exception {
        writeThreeFiles();
        directory.truncate(Zxid.ZERO);
        assertThat(directory.logsAndSnapshots()).containsExactly("snapshot.0");
        assertThat(directory.load().lastLogged()).isEqualTo(Zxid.ZERO);
    }

    @Test
    void truncationToAMissingZxidChangesNothing() {
        writeThreeFiles();
        List<String> before = directory.logsAndSnapshots();
        for (Zxid missing : List.of(Zxid.of(1, 8), Zxid.of(2, 4), Zxid.of(3, 1), Zxid.of(2, 0))) {
            assertNoTruncation(missing, "cannot truncate the log to " + missing);
        }
        assertThat(directory.logsAndSnapshots()).isEqualTo(before);
        assertThat(directory.load().lastLogged()).isEqualTo(Zxid.of(2, 3));
    }

    @Test
    void theLogAcceptsAppendsAfterARefusedTruncation() {
        writeThreeFiles();
        try (DataDirectory data = directory.start()) {
            assertThatExceptionOfType(MissingZxidException.class).isThrownBy(() -> data.truncate(Zxid.of(1, 8)));
            data.log().append(Txns.at(2, 4));
            assertThat(data.log().flush()).isEqualTo(Zxid.of(2, 4));
        }
        assertThat(directory.load().lastLogged()).isEqualTo(Zxid.of(2, 4));
    }

    @Test
    void truncationBeforeTheOldestSnapshotIsRefused() {
        writeThreeFiles();
        directory.snapshot();
        directory.delete("snapshot.0");
        assertNoTruncation(Zxid.of(1, 6), "no readable snapshot");
    }

    /// ZooKeeper keeps its old files when it gets a snapshot. The leader sends one after a refusal.
    @Test
    void truncationIntoFilesFromBeforeAGapIsRefused() {
        writeThreeFiles();
        directory.snapshot();
        directory.append(2, 4, 5);
        directory.delete("log.200000001");
        assertNoTruncation(Zxid.of(1, 6), "txns are missing");
        assertThat(directory.load().lastLogged()).isEqualTo(Zxid.of(2, 5));
    }

    @Test
    void truncationDeletesNewerSnapshots() throws Exception {
        writeThreeFiles();
        directory.snapshot();
        directory.truncate(Zxid.of(2, 2));
        assertThat(directory.logsAndSnapshots())
                .containsExactly("log.100000001", "log.100000005", "log.200000001", "snapshot.0");
        RecoveredState<Tree> loaded = directory.load();
        assertThat(loaded.lastLogged()).isEqualTo(Zxid.of(2, 2));
        assertThat(loaded.state().find("/t0x200000003")).isNull();
    }

    @Test
    void theLogAcceptsAppendsAfterATruncation() throws Exception {
        writeThreeFiles();
        try (DataDirectory data = directory.start()) {
            data.truncate(Zxid.of(1, 6));
            TestTrees.recover(data);
            data.log().append(Txns.at(3, 1));
            assertThat(data.log().flush()).isEqualTo(Zxid.of(3, 1));
        }
        assertThat(directory.logged()).endsWith(Zxid.of(1, 5), Zxid.of(1, 6), Zxid.of(3, 1));
    }

    @Test
    void aSnapshotOfATruncatedHistoryIsDiscarded() throws Exception {
        writeThreeFiles();
        try (DataDirectory data = directory.open()) {
            Tree tree = TestTrees.recover(data).state();
            // The storage thread truncates while the snapshot thread is writing.
            directory.disk.interruptedBy((operation, _) -> {
                if (operation == DiskOperation.WRITE) {
                    directory.disk.interruptedBy(null);
                    assertThatCode(() -> data.truncate(Zxid.of(1, 6))).doesNotThrowAnyException();
                }
            });
            assertThat(data.writeSnapshot(tree)).isFalse();
        }
        assertThat(directory.logsAndSnapshots()).containsExactly("log.100000001", "log.100000005", "snapshot.0");
        assertThat(directory.names()).noneMatch(name -> name.startsWith("unfinished"));
    }

    private void assertNoTruncation(Zxid zxid, String reason) {
        assertThatExceptionOfType(MissingZxidException.class)
                .isThrownBy(() -> directory.truncate(zxid))
                .withMessageContaining(reason);
    }

    // ---- installation

    @Test
    void anInstalledSnapshotReplacesAllFiles() {
        writeThreeFiles();
        directory.snapshot();
        List<LoggedTxn> others = new ArrayList<>(Txns.upTo(9));
        others.add(Txns.at(3, 1));
        try (DataDirectory data = directory.start()) {
            data.log().append(Txns.at(2, 4));
            data.installSnapshot(TestTrees.after(others));
            assertThat(data.log().durable()).isEqualTo(Zxid.of(3, 1));
            data.log().append(Txns.at(3, 2));
            data.log().flush();
        }
        assertThat(directory.logsAndSnapshots()).containsExactly("log.300000002", "snapshot.300000001");
        RecoveredState<Tree> loaded = directory.load();
        assertThat(loaded.lastLogged()).isEqualTo(Zxid.of(3, 2));
        assertThat(loaded.state().find("/t0x100000009")).isNotNull();
        assertThat(loaded.state().find("/t0x200000001")).isNull();
        assertThat(loaded.recent()).hasSize(1);
    }

    @Test
    void anInstalledSnapshotMayHaveTheZxidOfAnExistingOne() {
        directory.append(1, 1, 4);
        directory.snapshot();
        List<LoggedTxn> others = LongStream.rangeClosed(1, 4)
                .mapToObj(counter -> Txns.create(Zxid.of(1, counter), "/other" + counter, ""))
                .toList();
        try (DataDirectory data = directory.start()) {
            data.installSnapshot(TestTrees.after(others));
        }
        assertThat(directory.logsAndSnapshots()).containsExactly("snapshot.100000004");
        assertThat(directory.load().state().find("/other1")).isNotNull();
    }

    @Test
    void aRestoreKeepsTheOldFilesUnderOtherNames() {
        writeThreeFiles();
        try (DataDirectory data = directory.start()) {
            data.replaceState(TestTrees.after(List.of(Txns.at(3, 1))));
            data.log().append(Txns.at(3, 2));
            data.log().flush();
        }
        assertThat(directory.logsAndSnapshots()).containsExactly("log.300000002", "snapshot.300000001");
        assertThat(directory.names())
                .contains(
                        "replaced-300000001-log.100000001",
                        "replaced-300000001-log.100000005",
                        "replaced-300000001-log.200000001",
                        "replaced-300000001-snapshot.0");
        assertThat(directory.load().lastLogged()).isEqualTo(Zxid.of(3, 2));
    }

    // ---- purging

    private void writeFiveSnapshots() {
        for (int i = 0; i < 5; i++) {
            directory.append(1, 1 + 2 * i, 2 + 2 * i);
            directory.snapshot();
        }
    }

    private void purge(int retain) {
        try (DataDirectory data = directory.start()) {
            data.purge(retain);
        }
    }

    @Test
    void purgeKeepsTheNewestSnapshotsAndTheirLogs() throws IOException {
        writeFiveSnapshots();
        directory.cleanUp(3);
        assertThat(directory.logsAndSnapshots())
                .containsExactly(
                        "log.100000005",
                        "log.100000007",
                        "log.100000009",
                        "snapshot.100000006",
                        "snapshot.100000008",
                        "snapshot.10000000a");
        assertThat(directory.load().lastLogged()).isEqualTo(Zxid.of(1, 10));
    }

    /// A lagging learner gets its missed txns only if they are smaller than a snapshot.
    @Test
    void purgeKeepsOlderLinkedLogsUpToTheSizeOfASnapshot() {
        writeFiveSnapshots();
        directory.append(List.of(Txns.create(Zxid.of(1, 11), "/long", "x".repeat(2000))));
        directory.snapshot();
        purge(1);
        assertThat(directory.logsAndSnapshots())
                .as("the first file does not record the previous zxid")
                .containsExactly(
                        "log.100000003",
                        "log.100000005",
                        "log.100000007",
                        "log.100000009",
                        "log.10000000b",
                        "snapshot.10000000b");
    }

    @Test
    void aDamagedSnapshotDoesNotCount() {
        writeFiveSnapshots();
        directory.damage("snapshot.100000008");
        purge(2);
        assertThat(directory.logsAndSnapshots()).contains("snapshot.100000006", "snapshot.10000000a", "log.100000005");
        directory.damage("snapshot.10000000a");
        assertThat(directory.load().lastLogged()).isEqualTo(Zxid.of(1, 10));
    }

    @Test
    void purgeKeepsAllSnapshotsIfThereAreTooFew() {
        directory.append(1, 1, 3);
        purge(3);
        assertThat(directory.logsAndSnapshots()).containsExactly("log.100000001", "snapshot.0");
    }

    @Test
    void withoutAReadableSnapshotNothingIsPurged() {
        writeFiveSnapshots();
        try (DataDirectory data = directory.start()) {
            List<String> before = directory.logsAndSnapshots();
            before.stream().filter(name -> name.startsWith("snapshot")).forEach(directory::damage);
            data.purge(3);
            assertThat(directory.logsAndSnapshots()).isEqualTo(before);
        }
    }
}
