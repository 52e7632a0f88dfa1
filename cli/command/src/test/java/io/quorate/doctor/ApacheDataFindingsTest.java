package io.quorate.doctor;

import static io.quorate.doctor.ServerFiles.like;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.persistence.FileTxnLog;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.apache.zookeeper.txn.CreateTxn;
import org.apache.zookeeper.txn.TxnHeader;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Directories that Apache's own classes have written, then damaged.
final class ApacheDataFindingsTest {
    @TempDir
    Path temporary = Path.of("");

    private final DataTree tree = new DataTree();
    private final Map<Long, Integer> sessions = new ConcurrentHashMap<>();

    /// By default, each of Apache's log files takes 64 MiB.
    @BeforeAll
    static void useSmallLogFiles() {
        FileTxnLog.setPreallocSize(64 * 1024);
    }

    private Path files() {
        return temporary.resolve("version-2");
    }

    /// Apache's classes, so that they can be closed.
    private record Opened(FileTxnSnapLog files) implements AutoCloseable {
        @Override
        public void close() throws IOException {
            files.close();
        }
    }

    private Opened open() throws IOException {
        return new Opened(new FileTxnSnapLog(temporary.toFile(), temporary.toFile()));
    }

    private void txns(int epoch, int from, int to) throws IOException {
        logFile(epoch, IntStream.rangeClosed(from, to));
    }

    private void logFile(int epoch, IntStream counters) throws IOException {
        try (Opened log = open()) {
            for (int counter : counters.toArray()) {
                long zxid = ((long) epoch << 32) | counter;
                var header = new TxnHeader(1, counter, zxid, 1_700_000_000_000L, ZooDefs.OpCode.create);
                var create = new CreateTxn("/t" + zxid, new byte[40], Ids.OPEN_ACL_UNSAFE, false, -1);
                tree.processTxn(header, create);
                log.files.append(new Request(1, counter, ZooDefs.OpCode.create, header, create, zxid));
            }
            log.files.commit();
        }
    }

    private void snapshot() throws IOException {
        try (Opened log = open()) {
            log.files.save(tree, new ConcurrentHashMap<>(sessions), true);
        }
    }

    private void epochs(long epoch) throws IOException {
        new ServerFiles(temporary).epochs(Long.toString(epoch), Long.toString(epoch));
    }

    private List<String> found() throws InterruptedException {
        return ServerFiles.sentences(new ServerFiles(temporary).run());
    }

    @Test
    void aHealthyDirectoryHasNothingWrong() throws Exception {
        snapshot();
        txns(1, 1, 20);
        snapshot();
        txns(2, 1, 10);
        epochs(2);
        assertThat(found()).isEmpty();
    }

    @Test
    void aHoleWithinAnEpochIsAnError() throws Exception {
        snapshot();
        txns(1, 1, 5);
        txns(1, 8, 10);
        epochs(1);
        assertThat(found())
                .contains("ERROR log.100000008: Txns are missing between log.100000001, which ends at 0x100000005, and"
                        + " this file, which begins with 0x100000008.");
    }

    @Test
    void aHoleInsideOneFileIsAnError() throws Exception {
        snapshot();
        logFile(1, IntStream.of(1, 2, 4, 5));
        epochs(1);
        assertThat(found())
                .anySatisfy(like("ERROR log.100000001: Txns are missing: 0x100000004 comes right after 0x100000002,"
                        + " at byte *"));
    }

    @Test
    void anOlderHistoryWithAHoleBeforeASnapshotIsOfferedToBeMovedAside() throws Exception {
        snapshot();
        txns(1, 1, 7);
        // What a leader sends replaces all of this in memory, and leaves the files.
        tree.lastProcessedZxid = (2L << 32) | 3;
        snapshot();
        txns(2, 4, 6);
        epochs(2);
        assertThat(found())
                .satisfiesExactly(like("WARNING log.100000001: The log in it ends at 0x100000007 and"
                        + " does not lead to the snapshot" + " at 0x200000003*"));
        ServerFiles.repair(new ServerFiles(temporary).run());
        assertThat(found()).isEmpty();
        try (Opened log = open()) {
            DataTree read = new DataTree();
            log.files.restore(read, sessions, (_, _, _) -> {});
            assertThat(read.lastProcessedZxid).isEqualTo((2L << 32) | 6);
        }
    }

    @Test
    void aSnapshotWhoseLogIsGoneIsAnError() throws Exception {
        snapshot();
        txns(1, 1, 20);
        snapshot();
        // The server had got to 20 when it finished the snapshot that it had begun at 15.
        Files.move(files().resolve("snapshot.100000014"), files().resolve("snapshot.10000000f"));
        Files.delete(files().resolve("log.100000001"));
        epochs(1);
        assertThat(found())
                .contains(
                        "ERROR snapshot.10000000f: It was finished when the server was at 0x100000014, and the log ends"
                                + " at 0x10000000f: log files are missing, and parts of what was in them are in the snapshot.");
    }

    @Test
    void aRecordThatWasCutOffInAnOlderFileIsOnlyANote() throws Exception {
        snapshot();
        txns(1, 1, 5);
        Path first = files().resolve("log.100000001");
        try (RandomAccessFile file = new RandomAccessFile(first.toFile(), "rw")) {
            byte[] bytes = Files.readAllBytes(first);
            int used = bytes.length;
            while (bytes[used - 1] == 0) {
                used--;
            }
            file.seek(used);
            file.write(new byte[] {0, 0, 0, 0, 1, 2, 3});
        }
        txns(1, 6, 9);
        epochs(1);
        assertThat(found()).satisfiesExactly(like("note log.100000001: Its last record, at byte *was cut off*"));
    }

    @Test
    void aFileWithNothingButACutOffRecordIsLeftSoThatAStartNotices() throws Exception {
        snapshot();
        txns(1, 1, 5);
        txns(1, 6, 6);
        txns(2, 1, 3);
        epochs(2);
        Path cut = files().resolve("log.100000006");
        try (RandomAccessFile file = new RandomAccessFile(cut.toFile(), "rw")) {
            file.seek(60);
            file.write(new byte[200]);
        }
        assertThat(found()).anySatisfy(like("*so a txn may be missing*"));
        ServerFiles.repair(new ServerFiles(temporary).run());
        assertThat(found()).anySatisfy(like("*so a txn may be missing*"));
        assertThat(cut).exists();
    }

    @Test
    void manySnapshotsAreAWarning() throws Exception {
        for (int i = 1; i <= 22; i++) {
            txns(1, i, i);
            snapshot();
        }
        epochs(1);
        assertThat(found())
                .satisfiesExactly(like("WARNING version-2: It holds 22 snapshots, which take *with their logs,"
                        + " and autopurge is off."));
    }
}
