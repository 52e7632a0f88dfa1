package io.quorate.storage.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.quorate.model.Zxid;
import io.quorate.storage.StorageFailure;
import io.quorate.storage.inspection.Inspection;
import io.quorate.storage.log.LogFile;
import io.quorate.storage.memory.DiskOperation;
import io.quorate.storage.memory.FaultyDisk;
import io.quorate.tree.Tree;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What installations and truncations keep, on a server with a `dataLogDir`.
final class KeptSetsTest {
    static final String ANY_PREFIX = "(replaced-[0-9a-f]+(_\\d+)?-|(previous|truncated)-\\d+-[0-9a-f]+-)?";

    private static final Path DATA = Path.of("/data");
    private static final Path LOGS = Path.of("/logs");
    private static final int TXNS = 9;

    private FaultyDisk disk = new FaultyDisk();
    private DataDirectory data = start();

    /// Three logs of three txns in epoch 2, and snapshots at 0 and after the sixth txn.
    @BeforeEach
    void writeHistory() {
        data.epochs().save(99, 2);
        for (int counter = 1; counter <= TXNS; counter++) {
            append(2, counter);
            if (counter % 3 == 0) {
                data.log().roll();
            }
            if (counter == 6) {
                data.writeSnapshot(TestTrees.recover(data).state());
            }
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 0x100000005L, 0x200000004L, 0x200000006L, 0x200000009L, 0x200000020L, 0x300000000L})
    void theFilesOfAnInstallationGiveAllZnodesBack(long zxid) throws IOException {
        install(new Zxid(zxid));

        assertThat(TestTrees.recover(data).state().znodeCount())
                .isEqualTo(Tree.initial().znodeCount());
        assertHasAllZnodes(copyOf("previous-1-" + Long.toHexString(zxid) + "-"));
        assertThat(files()).allMatch(file -> Inspection.isKnown(nameOf(file)));
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 0x200000002L, 0x200000003L, 0x200000006L, 0x200000008L})
    void aTailGivesAllZnodesBackWithTheFilesBeforeIt(long zxid) throws Exception {
        data.truncate(new Zxid(zxid));
        assertThat(TestTrees.recover(data).lastLogged()).isEqualTo(new Zxid(zxid));
        append(3, 1);

        MemoryDirectory copy = copyOf("truncated-1-" + Long.toHexString(zxid) + "-");
        for (Path file : files()) {
            String name = nameOf(file);
            if (name.matches("(log|snapshot)\\..*") && Long.parseLong(name.split("\\.", -1)[1], 16) <= zxid) {
                copy.write(name, disk.contentOf(file));
            }
        }
        assertHasAllZnodes(copy);
        assertThat(copy.logged()).hasSize(TXNS);
    }

    @Test
    void aTruncationCopiesOnlyTheTailAlsoOfLargeValues() throws Exception {
        for (int counter = 1; counter <= 4; counter++) {
            data.log().append(Txns.create(Zxid.of(3, counter), "/large" + counter, "x".repeat(200_000)));
        }
        data.log().flush();
        long before = disk.bytesUsed();
        data.truncate(Zxid.of(3, 2));

        assertThat(disk.bytesUsed()).isEqualTo(before + LogFile.HEADER_BYTES);
        assertThat(copyOf("truncated-").logged()).containsExactly(Zxid.of(3, 3), Zxid.of(3, 4));
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 0x100000005L, 0x200000004L, 0x200000006L, 0x300000000L})
    void aCrashInAnInstallationAndItsRetryKeepEveryTxn(long zxid) throws Exception {
        crashAtEachStep(() -> install(new Zxid(zxid)), () -> assertHasAllZnodes(copyOfFirstVersions()));
    }

    @Test
    void aCrashInATruncationAndItsRetryKeepEveryTxn() throws Exception {
        crashAtEachStep(
                () -> data.truncate(Zxid.of(2, 2)),
                () -> assertThat(copyOf("truncated-").logged()).hasSize(TXNS - 2));
    }

    @Test
    void retriesAndCatchUpsDoNotDisplaceTheSetWithLostWrites() throws IOException {
        for (int epoch = 3; epoch <= 6; epoch++) {
            install(Zxid.startOf(epoch));
            install(Zxid.startOf(epoch));
            append(epoch, 1);
            install(Zxid.of(epoch, 5));
        }

        assertThat(prefixes())
                .containsExactly("previous-1-300000000-", "previous-11-600000000-", "previous-12-600000005-");
        assertHasAllZnodes(copyOf("previous-1-"));
    }

    @Test
    void threeSetsOfEachKindStayAtMost() throws Exception {
        for (int epoch = 3; epoch <= 7; epoch++) {
            install(Zxid.startOf(epoch));
            append(epoch, 1);
            append(epoch, 2);
            data.truncate(Zxid.of(epoch, 1));
        }

        assertThat(KeptSet.in(data)).extracting(KeptSet::number).containsExactly(5L, 6L, 7L, 8L, 9L, 10L);
    }

    @Test
    void twoLossesAtOneZxidHaveASetAndANoteEach() throws IOException {
        data.lostWrites().keep(Zxid.of(2, TXNS), Zxid.ZERO);
        install(Zxid.ZERO);
        append(2, 1);
        data.lostWrites().keep(Zxid.of(2, 1), Zxid.ZERO);
        install(Zxid.ZERO);

        assertHasAllZnodes(copyOf("replaced-0-"));
        assertThat(copyOf("replaced-0-").text(LostWrites.NOTE)).contains("0x200000009");
        assertThat(copyOf("replaced-0_2-").text(LostWrites.NOTE)).contains("0x200000001");
        assertThat(copyOf("replaced-0_2-").load().lastLogged()).isEqualTo(Zxid.of(2, 1));
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 0x300000000L})
    void aNewDirectoryKeepsNothing(long zxid) throws IOException {
        disk = new FaultyDisk();
        data = start();
        install(new Zxid(zxid));

        assertThat(prefixes()).isEmpty();
    }

    @Test
    void theEmptyTreeAfterADiscardedHistoryIsNotKept() throws Exception {
        data.truncate(Zxid.of(2, 8));
        data.replaceState(Tree.initial());

        install(Zxid.of(3, 5));

        assertThat(prefixes()).containsExactly("replaced-0-", "truncated-1-200000008-");
    }

    @Test
    void theEmptyTreeIsKeptForATailThatBeginsWithIt() throws Exception {
        data.truncate(Zxid.ZERO);

        install(Zxid.of(3, 5));

        assertThat(copyOf("previous-").has("snapshot.0")).isTrue();
    }

    @Test
    void aFirstSnapshotWithZnodesIsKept() throws IOException {
        Tree full = TestTrees.recover(data).state();
        disk = new FaultyDisk();
        data = start();
        data.installSnapshot(full.withZxid(Zxid.ZERO));
        install(Zxid.of(3, 0));

        assertHasAllZnodes(copyOf("previous-"));
    }

    @Test
    void aTruncationNeedsNoFreeSpace() throws Exception {
        disk.capacity(disk.bytesUsed());
        data.truncate(Zxid.of(2, 8));

        assertThat(TestTrees.recover(data).lastLogged()).isEqualTo(Zxid.of(2, 8));
        assertThat(files()).noneMatch(file -> nameOf(file).contains("-"));
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 0x200000004L, 0x200000006L, 0x200000020L})
    void anInstallationNeedsSpaceOnlyForItsSnapshotAndFreesTheRest(long zxid) throws IOException {
        disk.capacity(disk.bytesUsed() + disk.size(data.snapshotAt(Zxid.ZERO).path()));
        install(new Zxid(zxid));

        assertThat(prefixes()).isEmpty();
        append(3, 1);
    }

    @Test
    void keptFilesMakeRoomForALargeSnapshot() throws IOException {
        disk.put(data.snapshotDirectory().resolve("previous-1-5-snapshot.0"), new byte[3 << 20]);
        disk.capacity(disk.bytesUsed() + 1_200_000);
        String large = "x".repeat(800_000);
        data.installSnapshot(TestTrees.after(
                List.of(Txns.create(Zxid.of(3, 1), "/a", large), Txns.create(Zxid.of(3, 2), "/b", large))));

        assertThat(prefixes()).containsExactly("previous-2-300000002-");
        assertThat(TestTrees.recover(data).state().find("/b")).isNotNull();
    }

    @Test
    void anotherFailureDeletesNothing() throws IOException {
        install(Zxid.of(2, 20));
        disk.failFromOperation(1, Set.of(DiskOperation.WRITE));

        assertThatExceptionOfType(StorageFailure.class).isThrownBy(() -> install(Zxid.of(2, 30)));
        assertHasAllZnodes(copyOf("previous-1-"));
    }

    @Test
    void aShortageDeletesOnlySetsThatHelpAndNoSuspectedLoss() throws Exception {
        data.truncate(Zxid.of(2, 8));
        data.replaceState(Tree.initial().withZxid(Zxid.of(3, 0)));
        install(Zxid.of(3, 5));
        Maintenance maintenance = new Maintenance(data);

        assertThat(maintenance.deleteKeptWhile(data.logDirectory()::equals)).isPositive();
        assertThat(prefixes()).containsExactly("replaced-300000000-", "previous-2-300000005-");
        assertThat(maintenance.deleteKeptWhile(_ -> true)).isPositive();
        assertThat(prefixes()).containsExactly("replaced-300000000-");
    }

    private interface Step {
        void run() throws IOException, MissingZxidException;
    }

    private void crashAtEachStep(Step change, Step check) throws IOException, MissingZxidException {
        data.close();
        FaultyDisk original = disk;
        for (int round = 0; ; round++) {
            disk = original.copy();
            data = start();
            disk.losePowerDuringOperation(1 + round / 3);
            try {
                change.run();
                return;
            } catch (FaultyDisk.PowerLost _) {
                disk.crash(
                        new Random(round), List.of(FaultyDisk.Unsynced.values()).get(round % 3));
            }
            data = start();
            change.run();
            check.run();
        }
    }

    private DataDirectory start() {
        return TestTrees.recovered(DataDirectory.open(disk, DATA, LOGS, MemoryDirectory.settings(true, false)));
    }

    private void append(long epoch, long counter) {
        data.log().append(Txns.at(epoch, counter));
        data.log().flush();
    }

    private void install(Zxid zxid) {
        data.installSnapshot(Tree.initial().withZxid(zxid));
    }

    private List<String> prefixes() throws IOException {
        return KeptSet.in(data).stream().map(KeptSet::prefix).toList();
    }

    private List<Path> files() throws IOException {
        List<Path> files = new ArrayList<>();
        for (Path directory : data.directories()) {
            disk.list(directory).forEach(name -> files.add(directory.resolve(name)));
        }
        return files;
    }

    /// Copies the files as the manual says. Of two files with one name, the earlier set's stays.
    private MemoryDirectory copyOf(String prefix) throws IOException {
        MemoryDirectory copy = new MemoryDirectory();
        for (Path file : files().reversed()) {
            String name = nameOf(file);
            if (name.startsWith(prefix)) {
                copy.write(name.substring(name.lastIndexOf('-') + 1), disk.contentOf(file));
            }
        }
        return copy;
    }

    /// A retry also keeps the snapshot that the first attempt has installed.
    private MemoryDirectory copyOfFirstVersions() throws IOException {
        MemoryDirectory copy = copyOf("previous-");
        if (copy.has("snapshot.300000000")) {
            copy.delete("snapshot.300000000");
        }
        assertThat(copy.logged()).hasSize(TXNS);
        return copy;
    }

    private static String nameOf(Path file) {
        return String.valueOf(file.getFileName());
    }

    private static void assertHasAllZnodes(MemoryDirectory copy) {
        Tree tree = copy.load().state();
        for (int counter = 1; counter <= TXNS; counter++) {
            assertThat(tree.find("/t" + Zxid.of(2, counter)))
                    .as("txn %s in %s", counter, copy.names())
                    .isNotNull();
        }
    }
}
