package io.quorate.storage.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.quorate.model.Zxid;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.tree.Tree;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/// Truncation, installation of a leader's snapshot, and purging.
class HistoryChangesTest {
    /// Epoch 1 in two files, epoch 2 in one.
    private static MemoryDirectory threeFiles() {
        MemoryDirectory directory = MemoryDirectory.fresh();
        directory.append(1, 1, 4);
        directory.append(1, 5, 7);
        directory.append(2, 1, 3);
        return directory;
    }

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

    // ---- truncation

    @Test
    void theLogCanBeTruncatedAfterAnyTxn() throws Exception {
        for (int i = 0; i < ZXIDS.size(); i++) {
            MemoryDirectory directory = threeFiles();
            directory.truncate(ZXIDS.get(i));
            assertThat(directory.logged()).isEqualTo(ZXIDS.subList(0, i + 1));
            RecoveredState<Tree> loaded = directory.load();
            assertThat(loaded.lastLogged()).isEqualTo(ZXIDS.get(i));
            assertThat(loaded.state().zxid()).isEqualTo(ZXIDS.get(i));
        }
    }

    @Test
    void theLogCanBeTruncatedToASnapshot() throws Exception {
        MemoryDirectory directory = threeFiles();
        directory.truncate(Zxid.ZERO);
        assertThat(directory.logsAndSnapshots()).containsExactly("snapshot.0");
        assertThat(directory.load().lastLogged()).isEqualTo(Zxid.ZERO);
    }

    @Test
    void truncationToAMissingZxidChangesNothing() {
        MemoryDirectory directory = threeFiles();
        List<String> before = directory.logsAndSnapshots();
        for (Zxid missing : List.of(Zxid.of(1, 8), Zxid.of(2, 4), Zxid.of(3, 1), Zxid.of(2, 0))) {
            assertThatExceptionOfType(MissingZxidException.class)
                    .isThrownBy(() -> directory.truncate(missing))
                    .withMessageContaining("cannot truncate the log to " + missing);
        }
        assertThat(directory.logsAndSnapshots()).isEqualTo(before);
        assertThat(directory.load().lastLogged()).isEqualTo(Zxid.of(2, 3));
    }

    @Test
    void theLogAcceptsAppendsAfterARefusedTruncation() {
        MemoryDirectory directory = threeFiles();
        try (DataDirectory data = directory.open()) {
            data.load(new TestTreeLoader());
            assertThatExceptionOfType(MissingZxidException.class).isThrownBy(() -> data.truncate(Zxid.of(1, 8)));
            data.log().append(Txns.at(2, 4));
            assertThat(data.log().flush()).isEqualTo(Zxid.of(2, 4));
        }
        assertThat(directory.load().lastLogged()).isEqualTo(Zxid.of(2, 4));
    }

    @Test
    void truncationBeforeTheOldestSnapshotIsRefused() {
        MemoryDirectory directory = threeFiles();
        directory.snapshot();
        directory.delete("snapshot.0");
        assertThatExceptionOfType(MissingZxidException.class)
                .isThrownBy(() -> directory.truncate(Zxid.of(1, 6)))
                .withMessageContaining("no readable snapshot");
    }

    @Test
    void truncationDeletesNewerSnapshots() throws Exception {
        MemoryDirectory directory = threeFiles();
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
        MemoryDirectory directory = threeFiles();
        try (DataDirectory data = directory.open()) {
            data.load(new TestTreeLoader());
            data.truncate(Zxid.of(1, 6));
            data.load(new TestTreeLoader());
            data.log().append(Txns.at(3, 1));
            assertThat(data.log().flush()).isEqualTo(Zxid.of(3, 1));
        }
        assertThat(directory.logged()).endsWith(Zxid.of(1, 5), Zxid.of(1, 6), Zxid.of(3, 1));
    }

    @Test
    void aSnapshotOfATruncatedHistoryIsDiscarded() throws Exception {
        MemoryDirectory directory = threeFiles();
        try (DataDirectory data = directory.open()) {
            Tree tree = data.load(new TestTreeLoader()).state();
            // The storage thread truncates while the snapshot thread is writing.
            TreeWithInterruption source = new TreeWithInterruption(tree, () -> {
                try {
                    data.truncate(Zxid.of(1, 6));
                } catch (MissingZxidException missing) {
                    throw new AssertionError(missing);
                }
            });
            assertThat(data.writeSnapshot(source)).isFalse();
        }
        assertThat(directory.logsAndSnapshots()).containsExactly("log.100000001", "log.100000005", "snapshot.0");
        assertThat(directory.names()).noneMatch(name -> name.startsWith("unfinished"));
    }

    // ---- installation

    @Test
    void anInstalledSnapshotReplacesAllFiles() {
        MemoryDirectory directory = threeFiles();
        directory.snapshot();
        List<LoggedTxn> others = new ArrayList<>(LongStream.rangeClosed(1, 9)
                .mapToObj(counter -> Txns.at(1, counter))
                .toList());
        others.add(Txns.at(3, 1));
        try (DataDirectory data = directory.open()) {
            data.load(new TestTreeLoader());
            data.log().append(Txns.at(2, 4));
            data.installSnapshot(TestTreeLoader.after(others));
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
        MemoryDirectory directory = MemoryDirectory.fresh();
        directory.append(1, 1, 4);
        directory.snapshot();
        List<LoggedTxn> others = LongStream.rangeClosed(1, 4)
                .mapToObj(counter -> Txns.create(Zxid.of(1, counter), "/other" + counter, ""))
                .toList();
        try (DataDirectory data = directory.open()) {
            data.load(new TestTreeLoader());
            data.installSnapshot(TestTreeLoader.after(others));
        }
        assertThat(directory.logsAndSnapshots()).containsExactly("snapshot.100000004");
        assertThat(directory.load().state().find("/other1")).isNotNull();
    }

    @Test
    void aRestoreKeepsTheOldFilesUnderOtherNames() {
        MemoryDirectory directory = threeFiles();
        try (DataDirectory data = directory.open()) {
            data.load(new TestTreeLoader());
            data.replaceState(TestTreeLoader.after(List.of(Txns.at(3, 1))));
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

    private static MemoryDirectory fiveSnapshots() {
        MemoryDirectory directory = MemoryDirectory.fresh();
        for (int i = 0; i < 5; i++) {
            directory.append(1, 1 + 2 * i, 2 + 2 * i);
            directory.snapshot();
        }
        return directory;
    }

    private static void purge(MemoryDirectory directory, int retain) {
        try (DataDirectory data = directory.open()) {
            data.load(new TestTreeLoader());
            data.purge(retain);
        }
    }

    @Test
    void purgeKeepsTheNewestSnapshotsAndTheirLogs() throws IOException {
        MemoryDirectory directory = fiveSnapshots();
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
        MemoryDirectory directory = fiveSnapshots();
        try (DataDirectory data = directory.open()) {
            data.load(new TestTreeLoader());
            data.log().append(Txns.create(Zxid.of(1, 11), "/long", "x".repeat(2000)));
            data.log().flush();
        }
        directory.snapshot();
        purge(directory, 1);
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
        MemoryDirectory directory = fiveSnapshots();
        directory.damage("snapshot.100000008");
        purge(directory, 2);
        assertThat(directory.logsAndSnapshots()).contains("snapshot.100000006", "snapshot.10000000a", "log.100000005");
        directory.damage("snapshot.10000000a");
        assertThat(directory.load().lastLogged()).isEqualTo(Zxid.of(1, 10));
    }

    @Test
    void purgeKeepsAllSnapshotsIfThereAreTooFew() {
        MemoryDirectory directory = MemoryDirectory.fresh();
        directory.append(1, 1, 3);
        purge(directory, 3);
        assertThat(directory.logsAndSnapshots()).containsExactly("log.100000001", "snapshot.0");
    }

    @Test
    void withoutAReadableSnapshotNothingIsPurged() {
        MemoryDirectory directory = fiveSnapshots();
        try (DataDirectory data = directory.open()) {
            data.load(new TestTreeLoader());
            List<String> before = directory.logsAndSnapshots();
            before.stream().filter(name -> name.startsWith("snapshot")).forEach(directory::damage);
            data.purge(3);
            assertThat(directory.logsAndSnapshots()).isEqualTo(before);
        }
    }
}
