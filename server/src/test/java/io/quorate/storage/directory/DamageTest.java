package io.quorate.storage.directory;

import static io.quorate.storage.directory.MemoryDirectory.FILES;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Variants;
import io.quorate.model.Zxid;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.storage.StorageFailure;
import io.quorate.storage.log.LogFile;
import io.quorate.storage.memory.FaultyDisk;
import io.quorate.storage.snapshot.SnapshotForm;
import io.quorate.tree.Tree;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/// Recovery from damaged files. Each test corrupts a valid directory in one place, for example each bit of a
/// file in turn, and starts from it. Any result other than an {@link Outcome} fails the test.
///
/// The directory holds 16 txns of all kinds in epoch 1, split over two log files, and 3 more of epoch 2 in a third.
class DamageTest {
    private static final String FIRST = "log.100000001";
    private static final String MIDDLE = "log.10000000b";
    private static final String NEWEST = "log.200000001";
    private static final String SNAPSHOT = "snapshot.100000010";

    private static final int SEAL_BYTES = 13;

    private static final long ACCEPTED = 9;
    private static final long CURRENT = 2;

    private static final StorageSettings SETTINGS =
            new StorageSettings(0, 0, true, 500, 1 << 20, true, true, false, SnapshotForm.PLAIN);

    /// The allowed results of recovery.
    private enum Outcome {
        /// The start fails with a message that names the file.
        REFUSED,
        /// The complete state is recovered.
        COMPLETE,
        /// All txns are recovered, but the epochs are derived from the history, as in ZooKeeper.
        EPOCHS_DERIVED,
        /// A prefix of the history is recovered.
        PREFIX,
    }

    private final List<LoggedTxn> history = history();

    /// The tree after as many txns as the index.
    private final List<Tree> trees = IntStream.rangeClosed(0, history.size())
            .mapToObj(count -> TestTrees.after(history.subList(0, count)))
            .toList();

    private static List<LoggedTxn> history() {
        List<LoggedTxn> txns = new ArrayList<>(Txns.everyKind(1));
        for (long counter = 1; counter <= 3; counter++) {
            txns.add(Txns.at(2, counter));
        }
        return txns;
    }

    // ---- the directories

    /// Snapshot 0 and three log files.
    private FaultyDisk logs() {
        FaultyDisk disk = new FaultyDisk();
        try (DataDirectory data = TestTrees.recovered(open(disk))) {
            data.epochs().save(ACCEPTED, CURRENT);
            appendAll(data, 0, 10);
            appendAll(data, 10, 16);
            appendAll(data, 16, 19);
        }
        return disk;
    }

    /// Like {@link #logs}, with a second snapshot that covers all of epoch 1.
    private FaultyDisk logsAndSnapshot() {
        FaultyDisk disk = logs();
        try (DataDirectory data = TestTrees.recovered(open(disk))) {
            assertThat(data.writeSnapshot(TestTrees.after(history.subList(0, 16))))
                    .isTrue();
        }
        return disk;
    }

    /// A snapshot of epoch 1, as a leader sent it, and a log file.
    private FaultyDisk installed() {
        FaultyDisk disk = new FaultyDisk();
        try (DataDirectory data = TestTrees.recovered(open(disk))) {
            data.epochs().save(ACCEPTED, CURRENT);
            data.installSnapshot(TestTrees.after(history.subList(0, 16)));
            appendAll(data, 16, 19);
        }
        return disk;
    }

    private void appendAll(DataDirectory data, int from, int to) {
        history.subList(from, to).forEach(data.log()::append);
        data.log().roll();
    }

    private static DataDirectory open(FaultyDisk disk) {
        return DataDirectory.open(disk, MemoryDirectory.ROOT, MemoryDirectory.ROOT, SETTINGS);
    }

    // ---- the outcome

    /// Recovers from the damaged directory.
    ///
    /// @param file the file that the message must name if recovery fails
    private Outcome start(String description, FaultyDisk disk, String file) {
        try (DataDirectory data = open(disk)) {
            RecoveredState<Tree> loaded = TestTrees.recover(data);
            Zxid last = loaded.lastLogged();
            List<LoggedTxn> found =
                    history.stream().filter(txn -> txn.zxid().isAtMost(last)).toList();
            assertThat(loaded.state().contentEquals(trees.get(found.size())))
                    .as(description + ": the tree at " + last)
                    .isTrue();
            assertThat(loaded.recent().stream().map(LoggedTxn::zxid).toList())
                    .as(description)
                    .isEqualTo(found.stream()
                            .skip(found.size() - loaded.recent().size())
                            .map(LoggedTxn::zxid)
                            .toList());
            if (data.epochs().accepted() != ACCEPTED || data.epochs().current() != CURRENT) {
                assertThat(data.epochs().accepted()).as(description).isEqualTo(last.epoch());
                assertThat(found).as(description).hasSameSizeAs(history);
                return Outcome.EPOCHS_DERIVED;
            }
            return found.size() == history.size() ? Outcome.COMPLETE : Outcome.PREFIX;
        } catch (StorageFailure failure) {
            assertThat(failure)
                    .as(description)
                    .hasMessageContaining(FILES.resolve(file).toString());
            assertThat(failure.kind()).as(description).isEqualTo(StorageFailure.Kind.UNUSABLE_DATA);
            return Outcome.REFUSED;
        }
    }

    /// Flips each bit of `file` in turn, and collects the outcomes by region of the file.
    private Map<String, EnumSet<Outcome>> flipAll(FaultyDisk good, String file, IntFunction<String> regionOf) {
        byte[] content = good.contentOf(FILES.resolve(file));
        Map<String, EnumSet<Outcome>> outcomes = new TreeMap<>();
        int headerBits = LogFile.HEADER_BYTES * Byte.SIZE;
        for (int bit = 0; bit < content.length * Byte.SIZE; bit += bit < headerBits ? 1 : Variants.BIT_STEP) {
            byte[] flipped = content.clone();
            flipped[bit / Byte.SIZE] ^= (byte) (1 << bit % Byte.SIZE);
            String description = "bit " + bit % Byte.SIZE + " of byte " + bit / Byte.SIZE + " of " + file;
            FaultyDisk disk = good.copy();
            disk.put(FILES.resolve(file), flipped);
            add(outcomes, regionOf.apply(bit / Byte.SIZE), start(description, disk, file));
        }
        return outcomes;
    }

    /// Truncates `file` at each byte in turn.
    private Map<String, EnumSet<Outcome>> cutAll(FaultyDisk good, String file, IntFunction<String> regionOf) {
        byte[] content = good.contentOf(FILES.resolve(file));
        Map<String, EnumSet<Outcome>> outcomes = new TreeMap<>();
        for (int size = 0; size < content.length; size++) {
            String description = file + " cut to " + size + " bytes";
            FaultyDisk disk = good.copy();
            disk.put(FILES.resolve(file), Arrays.copyOf(content, size));
            add(outcomes, regionOf.apply(size), start(description, disk, ""));
        }
        return outcomes;
    }

    private static void add(Map<String, EnumSet<Outcome>> outcomes, String region, Outcome outcome) {
        outcomes.computeIfAbsent(region, _ -> EnumSet.noneOf(Outcome.class)).add(outcome);
    }

    // ---- bits of log files

    /// Each record has a checksum, so a corrupted record is never taken for the end of the log.
    private static final Map<String, EnumSet<Outcome>> LOG_BIT_OUTCOMES = Map.of(
            "header: magic", EnumSet.of(Outcome.REFUSED),
            // The version is ignored.
            "header: version", EnumSet.of(Outcome.COMPLETE),
            // A higher zxid looks like missing txns. A zxid that the snapshot covers is not checked.
            "header: previous", EnumSet.of(Outcome.REFUSED, Outcome.COMPLETE),
            "record: checksum", EnumSet.of(Outcome.REFUSED),
            "record: length", EnumSet.of(Outcome.REFUSED),
            "record: txn header", EnumSet.of(Outcome.REFUSED),
            "record: txn", EnumSet.of(Outcome.REFUSED),
            "record: end", EnumSet.of(Outcome.REFUSED));

    @Test
    void flippedBitInALogFile() {
        FaultyDisk disk = logs();
        for (String file : List.of(FIRST, MIDDLE, NEWEST)) {
            assertThat(flipAll(disk, file, logRegions(disk, file))).as(file).isEqualTo(LOG_BIT_OUTCOMES);
        }
    }

    @Test
    void flippedBitInAPreallocatedLogFile() {
        FaultyDisk disk = logs();
        byte[] content = disk.contentOf(FILES.resolve(NEWEST));
        disk.put(FILES.resolve(NEWEST), Arrays.copyOf(content, content.length + 700));
        Map<String, EnumSet<Outcome>> expected = new TreeMap<>(LOG_BIT_OUTCOMES);
        // Near the last record, a flipped bit may look like a torn record.
        expected.put("padding", EnumSet.of(Outcome.REFUSED, Outcome.COMPLETE));
        assertThat(flipAll(disk, NEWEST, logRegions(disk, NEWEST))).isEqualTo(expected);
    }

    @Test
    void flippedBitInALogThatASnapshotCovers() {
        FaultyDisk disk = logsAndSnapshot();
        assertThat(flipAll(disk, FIRST, _ -> "any")).isEqualTo(Map.of("any", EnumSet.of(Outcome.COMPLETE)));
    }

    // ---- bits of other files

    @Test
    void flippedBitInASnapshotThatTheLogCanReplace() {
        FaultyDisk disk = logsAndSnapshot();
        for (String file : List.of(SNAPSHOT, "snapshot.0")) {
            assertThat(flipAll(disk, file, _ -> "any")).as(file).isEqualTo(Map.of("any", EnumSet.of(Outcome.COMPLETE)));
        }
    }

    /// Checksums cover all of it: sessions, ACLs, znodes, the digest and the last zxid.
    @Test
    void flippedBitInTheOnlySnapshot() {
        assertThat(flipAll(installed(), SNAPSHOT, _ -> "any")).isEqualTo(Map.of("any", EnumSet.of(Outcome.REFUSED)));
    }

    @Test
    void flippedBitInASnapshotBeingInstalled() {
        FaultyDisk disk = logs();
        byte[] content = installed().contentOf(FILES.resolve(SNAPSHOT));
        String installing = "installing-" + SNAPSHOT;
        disk.put(FILES.resolve(installing), content);
        // The snapshot replaces all existing files.
        assertThat(start("undamaged", disk.copy(), installing)).isEqualTo(Outcome.PREFIX);
        assertThat(flipAll(disk, installing, _ -> "any")).isEqualTo(Map.of("any", EnumSet.of(Outcome.REFUSED)));
    }

    @Test
    void flippedBitInAnEpochFile() {
        FaultyDisk disk = logs();
        for (String file : List.of("acceptedEpoch", "currentEpoch")) {
            assertThat(flipAll(disk, file, _ -> "any")).as(file).isEqualTo(Map.of("any", EnumSet.of(Outcome.REFUSED)));
        }
    }

    // ---- the ends of files

    @Test
    void theEndOfALogFileIsMissing() {
        FaultyDisk disk = logs();
        assertThat(cutAll(disk, NEWEST, _ -> "any")).isEqualTo(Map.of("any", EnumSet.of(Outcome.PREFIX)));
        for (String file : List.of(FIRST, MIDDLE)) {
            assertThat(cutAll(disk, file, _ -> "any")).as(file).isEqualTo(Map.of("any", EnumSet.of(Outcome.REFUSED)));
        }
    }

    @Test
    void theEndOfASnapshotIsMissing() {
        assertThat(cutAll(logsAndSnapshot(), SNAPSHOT, _ -> "any"))
                .isEqualTo(Map.of("any", EnumSet.of(Outcome.COMPLETE)));
        FaultyDisk disk = installed();
        int size = disk.contentOf(FILES.resolve(SNAPSHOT)).length;
        int lastZxidBytes = Long.BYTES + SEAL_BYTES;
        int digestBytes = 2 * Long.BYTES + Integer.BYTES + SEAL_BYTES;
        // Snapshots of older releases end after the first or the second seal.
        List<Integer> seals = List.of(size - lastZxidBytes, size - lastZxidBytes - digestBytes);
        assertThat(cutAll(disk, SNAPSHOT, cut -> seals.contains(cut) ? "behind a seal" : "elsewhere"))
                .isEqualTo(Map.of(
                        "behind a seal", EnumSet.of(Outcome.COMPLETE), "elsewhere", EnumSet.of(Outcome.REFUSED)));
    }

    @Test
    void theEndOfAnEpochIsMissing() {
        for (String file : List.of("acceptedEpoch", "currentEpoch")) {
            assertThat(cutAll(logs(), file, size -> size == 0 ? "all" : size <= 2 ? "second line" : "checksum"))
                    .as(file)
                    .isEqualTo(Map.of(
                            "all", EnumSet.of(Outcome.REFUSED),
                            // ZooKeeper's format.
                            "second line", EnumSet.of(Outcome.COMPLETE),
                            "checksum", EnumSet.of(Outcome.REFUSED)));
        }
    }

    // ---- whole files

    @TestFactory
    Stream<DynamicTest> aFileIsMissing() throws IOException {
        return Stream.of(
                missing(logs(), Outcome.REFUSED, FIRST),
                missing(logs(), Outcome.REFUSED, MIDDLE),
                missing(logs(), Outcome.PREFIX, NEWEST),
                missing(logs(), Outcome.REFUSED, FIRST, MIDDLE),
                missing(logs(), Outcome.REFUSED, "snapshot.0"),
                missing(logs(), Outcome.REFUSED, "acceptedEpoch"),
                // The last txn belongs to that epoch.
                missing(logs(), Outcome.COMPLETE, "currentEpoch"),
                missing(logs(), Outcome.EPOCHS_DERIVED, "acceptedEpoch", "currentEpoch"),
                missing(logs(), Outcome.REFUSED, FIRST, MIDDLE, NEWEST, "snapshot.0"),
                missing(logsAndSnapshot(), Outcome.COMPLETE, FIRST),
                missing(logsAndSnapshot(), Outcome.COMPLETE, FIRST, MIDDLE),
                missing(logsAndSnapshot(), Outcome.PREFIX, NEWEST),
                missing(logsAndSnapshot(), Outcome.COMPLETE, SNAPSHOT),
                missing(logsAndSnapshot(), Outcome.COMPLETE, "snapshot.0"),
                missing(logsAndSnapshot(), Outcome.REFUSED, SNAPSHOT, FIRST),
                missing(logsAndSnapshot(), Outcome.REFUSED, SNAPSHOT, MIDDLE),
                missing(installed(), Outcome.REFUSED, SNAPSHOT),
                missing(installed(), Outcome.PREFIX, NEWEST),
                missing(installed(), Outcome.REFUSED, SNAPSHOT, NEWEST));
    }

    private DynamicTest missing(FaultyDisk disk, Outcome expected, String... files) throws IOException {
        String description = String.join(" and ", files) + " of " + disk.list(FILES);
        return DynamicTest.dynamicTest(description + ": " + expected, () -> {
            for (String file : files) {
                disk.delete(FILES.resolve(file));
            }
            assertThat(start(description, disk, "")).isEqualTo(expected);
        });
    }

    @TestFactory
    Stream<DynamicTest> onlyZerosAreLeftOfAFile() throws IOException {
        return Stream.of(
                zeros(logs(), Outcome.REFUSED, FIRST),
                zeros(logs(), Outcome.REFUSED, MIDDLE),
                // A file that was never synced can look like this.
                zeros(logs(), Outcome.PREFIX, NEWEST),
                zeros(logs(), Outcome.REFUSED, "snapshot.0"),
                zeros(logs(), Outcome.REFUSED, "acceptedEpoch"),
                zeros(logs(), Outcome.REFUSED, "currentEpoch"),
                zeros(logsAndSnapshot(), Outcome.COMPLETE, SNAPSHOT),
                zeros(installed(), Outcome.REFUSED, SNAPSHOT));
    }

    private DynamicTest zeros(FaultyDisk disk, Outcome expected, String file) throws IOException {
        return DynamicTest.dynamicTest(file + " of " + disk.list(FILES) + ": " + expected, () -> {
            disk.put(FILES.resolve(file), new byte[disk.contentOf(FILES.resolve(file)).length]);
            assertThat(start("zeros", disk, "")).isEqualTo(expected);
        });
    }

    @TestFactory
    Stream<DynamicTest> leftoverFilesAreIgnored() {
        return Stream.of(
                        "unfinished-snapshot.77",
                        "unfinished-installation",
                        "currentEpoch.tmp",
                        "acceptedEpoch.tmp",
                        "log.notes",
                        "snapshot.old",
                        "lost+found")
                .map(file -> DynamicTest.dynamicTest(file, () -> {
                    FaultyDisk disk = logs();
                    disk.put(FILES.resolve(file), new byte[] {'7'});
                    assertThat(start(file, disk, file)).isEqualTo(Outcome.COMPLETE);
                }));
    }

    // ---- regions of a log file

    private static IntFunction<String> logRegions(FaultyDisk disk, String file) {
        ByteBuffer content = ByteBuffer.wrap(disk.contentOf(FILES.resolve(file)));
        String[] regions = new String[content.capacity()];
        Arrays.fill(regions, "padding");
        Arrays.fill(regions, 0, 4, "header: magic");
        Arrays.fill(regions, 4, 8, "header: version");
        Arrays.fill(regions, 8, 16, "header: previous");
        int at = LogFile.HEADER_BYTES;
        while (at + LogFile.RECORD_HEADER_BYTES < regions.length && content.getInt(at + Long.BYTES) > 0) {
            int txn = at + LogFile.RECORD_HEADER_BYTES;
            int end = txn + content.getInt(at + Long.BYTES);
            Arrays.fill(regions, at, at + Long.BYTES, "record: checksum");
            Arrays.fill(regions, at + Long.BYTES, txn, "record: length");
            Arrays.fill(regions, txn, txn + 32, "record: txn header");
            Arrays.fill(regions, txn + 32, end, "record: txn");
            regions[end] = "record: end";
            at = end + 1;
        }
        return offset -> regions[offset];
    }
}
