package io.quorate.storage.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.quorate.model.Zxid;
import io.quorate.storage.directory.StorageSettings;
import io.quorate.storage.directory.Txns;
import io.quorate.storage.log.LogReader.Entry;
import io.quorate.storage.memory.FaultyDisk;
import io.quorate.storage.snapshot.SnapshotForm;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The files hold 1:1 to 1:3, 1:4 to 1:6 and, after another start, 1:7, 2:1 and 2:2 unless a test says otherwise.
class HistoryReaderTest {
    private static final Path DIRECTORY = Path.of("/log");
    private static final Path FIRST = DIRECTORY.resolve("log.100000001");
    private static final Path SECOND = DIRECTORY.resolve("log.100000004");
    private static final Path THIRD = DIRECTORY.resolve("log.100000007");
    private static final Zxid END = Zxid.of(2, 2);

    private final FaultyDisk disk = new FaultyDisk();
    private TxnLog log;

    HistoryReaderTest() throws IOException {
        disk.createDirectories(DIRECTORY);
        log = begin(Zxid.ZERO);
        write(Zxid.of(1, 1), Zxid.of(1, 2), Zxid.of(1, 3));
        write(Zxid.of(1, 4), Zxid.of(1, 5), Zxid.of(1, 6));
        log = begin(Zxid.of(1, 6));
        write(Zxid.of(1, 7), Zxid.of(2, 1), END);
    }

    private TxnLog begin(Zxid last) {
        TxnLog begun = new TxnLog(
                disk,
                DIRECTORY,
                new StorageSettings(4096, 0, true, 500, 1 << 20, true, true, false, SnapshotForm.PLAIN),
                () -> {});
        begun.continueAfter(last);
        return begun;
    }

    /// Writes the txns to a new file.
    private void write(Zxid... zxids) {
        for (Zxid zxid : zxids) {
            log.append(Txns.at(zxid));
        }
        log.roll();
    }

    private List<Zxid> read(Zxid from, Zxid upTo, Zxid before) throws IOException {
        List<Zxid> zxids = new ArrayList<>();
        try (HistoryReader history = log.history(from, upTo)) {
            for (Entry entry = history.next(); entry != null; entry = history.next()) {
                zxids.add(entry.zxid());
                assertThat(history.before()).isEqualTo(before);
            }
        }
        return zxids;
    }

    private void refuses(Zxid from, String reason) {
        assertThatIOException().isThrownBy(() -> read(from, END, from)).withMessageContaining(reason);
    }

    /// Clears the previous zxid in the header, as in ZooKeeper's files.
    private void clearPreviousZxid(Path file) {
        byte[] content = disk.contentOf(file);
        ByteBuffer.wrap(content).putLong(Long.BYTES, 0);
        disk.put(file, content);
    }

    @Test
    void readsAcrossFilesAndEpochs() throws IOException {
        assertThat(read(Zxid.of(1, 5), Zxid.of(2, 1), Zxid.of(1, 5)))
                .containsExactly(Zxid.of(1, 6), Zxid.of(1, 7), Zxid.of(2, 1));
        assertThat(read(Zxid.of(1, 6), END, Zxid.of(1, 6))).containsExactly(Zxid.of(1, 7), Zxid.of(2, 1), END);
    }

    @Test
    void namesTheTxnBeforeAnOrphanAndBeforeTheStartOfAnEpoch() throws IOException {
        assertThat(read(Zxid.of(1, 9), END, Zxid.of(1, 7))).containsExactly(Zxid.of(2, 1), END);
        assertThat(read(Zxid.of(2, 0), END, Zxid.of(1, 7))).containsExactly(Zxid.of(2, 1), END);
    }

    @Test
    void readsTheRemainingFilesAfterAPurge() throws IOException {
        disk.delete(FIRST);
        assertThat(read(Zxid.of(1, 3), Zxid.of(1, 5), Zxid.of(1, 3))).containsExactly(Zxid.of(1, 4), Zxid.of(1, 5));
        refuses(Zxid.of(1, 2), "begin after 0x100000003");
    }

    @Test
    void onlyTheCreatingProcessTrustsTheFirstFile() throws IOException {
        refuses(Zxid.of(1, 2), "does not record the previous zxid");
        disk.wipe();
        disk.createDirectories(DIRECTORY);
        log = begin(Zxid.ZERO);
        write(Zxid.of(1, 1), Zxid.of(1, 2), Zxid.of(1, 3));
        assertThat(read(Zxid.of(1, 0), Zxid.of(1, 3), Zxid.ZERO)).hasSize(3);
        assertThat(read(Zxid.of(1, 1), Zxid.of(1, 3), Zxid.of(1, 1))).hasSize(2);
    }

    /// ZOOKEEPER-2846: after a snapshot from a leader, ZooKeeper's log still has an uncommitted txn that looks
    /// committed.
    @Test
    void filesWrittenByZooKeeperAreNotUsed() {
        clearPreviousZxid(SECOND);
        refuses(Zxid.of(1, 3), "does not record the previous zxid");
        refuses(Zxid.of(1, 5), "does not record the previous zxid");
    }

    @Test
    void aMissingFileAndOneThatWasCutAreNoticed() throws IOException {
        byte[] whole = disk.contentOf(SECOND);
        disk.put(SECOND, java.util.Arrays.copyOf(whole, whole.length - 1));
        refuses(
                Zxid.of(1, 4),
                "was created when the log ended at 0x100000006, but the file before it ends at 0x100000005");
        disk.delete(THIRD);
        refuses(Zxid.of(1, 4), "the log files end after");
    }

    @Test
    void aFlippedBitIsNoticedWhereverItIs() {
        byte[] whole = disk.contentOf(SECOND);
        for (int at = 8; at < whole.length; at++) {
            byte[] flipped = whole.clone();
            flipped[at] ^= 4;
            disk.put(SECOND, flipped);
            assertThatIOException().as("byte %d", at).isThrownBy(() -> read(Zxid.of(1, 4), END, Zxid.of(1, 4)));
        }
    }

    @Test
    void aFileThatIsPurgedWhileOthersAreReadEndsTheReading() throws IOException {
        try (HistoryReader history = log.history(Zxid.of(1, 4), END)) {
            assertThat(history.next()).isNotNull();
            disk.delete(THIRD);
            assertThat(history.next()).isNotNull();
            assertThatIOException().isThrownBy(history::next);
        }
    }

    @Test
    void txnsAfterTheRequestedEndAreIgnored() throws IOException {
        log = begin(END);
        log.append(Txns.at(2, 3));
        log.append(Txns.at(2, 4));
        log.flush();
        assertThat(read(Zxid.of(2, 1), Zxid.of(2, 3), Zxid.of(2, 1))).containsExactly(END, Zxid.of(2, 3));
    }
}
