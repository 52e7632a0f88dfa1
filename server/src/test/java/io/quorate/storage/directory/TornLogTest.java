package io.quorate.storage.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.quorate.Variants;
import io.quorate.model.OpCode;
import io.quorate.model.Zxid;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.protocol.txn.Txn;
import io.quorate.storage.StorageFailure;
import io.quorate.storage.log.LogFile;
import io.quorate.storage.log.TxnLog;
import io.quorate.storage.memory.FaultyDisk;
import io.quorate.tree.Tree;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Recovery from a torn or damaged end of the log. Each test modifies the bytes of a valid log, and loads them
/// from an in-memory disk.
class TornLogTest {
    private static final Path LOG = Path.of("/data/version-2/log.100000001");

    private final List<LoggedTxn> history = Txns.upTo(5);
    private final byte[] good = logOf(history);
    private final int lastRecord = logOf(history.subList(0, 4)).length;

    @Test
    void aRecordCutAtAnyByteIsDropped() {
        for (int cut = lastRecord; cut < good.length; cut++) {
            assertThat(load(Arrays.copyOf(good, cut))).as("cut at %d", cut).isEqualTo(Zxid.of(1, 4));
            byte[] padded = Arrays.copyOf(Arrays.copyOf(good, cut), 100_000);
            assertThat(load(padded)).as("zeros from %d", cut).isEqualTo(Zxid.of(1, 4));
        }
    }

    @Test
    void aDroppedRecordDoesNotReappear() {
        MemoryDirectory directory = directoryWith(Arrays.copyOf(good, good.length - 1));
        directory.append(List.of(Txns.create(Zxid.of(1, 5), "/another", "one")));
        RecoveredState<Tree> loaded = directory.load();
        assertThat(loaded.lastLogged()).isEqualTo(Zxid.of(1, 5));
        assertThat(loaded.state().find("/another")).isNotNull();
        assertThat(loaded.state().find("/t0x100000005")).isNull();
    }

    @Test
    void aFileWithAnIncompleteHeaderIsRemoved() {
        for (int cut = 0; cut <= LogFile.HEADER_BYTES; cut++) {
            for (int size : new int[] {cut, 5000}) {
                MemoryDirectory directory = directoryWith(good);
                String next = "log.100000006";
                directory.write(next, Arrays.copyOf(Arrays.copyOf(good, cut), size));
                assertThat(directory.load().lastLogged()).isEqualTo(Zxid.of(1, 5));
                assertThat(directory.has(next)).isFalse();
            }
        }
    }

    @Test
    void aWrongMagicNumberRefusesTheStart() {
        byte[] foreign = good.clone();
        foreign[0] = 'X';
        directoryWith(foreign).assertRefused(LOG.toString(), "0x584b4c47, expected 0x5a4b4c47", "at byte 0");
    }

    @Test
    void aChangedByteRefusesTheStartWithFileAndOffset() {
        byte[] changed = good.clone();
        int second = logOf(history.subList(0, 1)).length;
        changed[second + 40] ^= 1;
        directoryWith(changed).assertRefused(LOG.toString(), "checksum", "at byte " + second);
    }

    @Test
    void noChangedBitMakesATxnDisappear() {
        for (int bit = LogFile.HEADER_BYTES * 8; bit < good.length * 8; bit += Variants.BIT_STEP) {
            assertRefused(good, bit % 3 == 0 ? 50_000 : good.length, bit);
        }
    }

    /// A record starts with four zeros. If a sector ends right after them, it must not be taken for a lost
    /// sector.
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 8, 12})
    void aFlippedBitAtASectorBoundaryIsDamage(int bytesBefore) {
        int head = logOf(List.of(Txns.create(Zxid.of(1, 1), "/first", ""))).length;
        LoggedTxn first = Txns.create(Zxid.of(1, 1), "/first", "x".repeat(1024 - bytesBefore - head));
        byte[] log = logOf(List.of(first, Txns.at(1, 2), Txns.at(1, 3)));
        for (int bit = (1024 - bytesBefore) * 8; bit < log.length * 8; bit += Variants.BIT_STEP) {
            assertRefused(log, 20_000, bit);
        }
    }

    /// A client's data may be all zeros, which looks like lost sectors.
    @Test
    void aFlippedBitInATxnFullOfZerosIsDamage() {
        LoggedTxn zeros = Txns.create(Zxid.of(1, 2), "/zeros", "\0".repeat(2000));
        byte[] log = logOf(List.of(Txns.at(1, 1), zeros, Txns.at(1, 3), Txns.at(1, 4)));
        int begin = logOf(List.of(Txns.at(1, 1))).length;
        for (int bit = begin * 8; bit < (begin + 2200) * 8; bit += 3 * Variants.BIT_STEP) {
            assertRefused(log, 20_000, bit);
        }
    }

    private static void assertRefused(byte[] log, int paddedBytes, int changedBit) {
        byte[] changed = Arrays.copyOf(log, paddedBytes);
        changed[changedBit / 8] ^= (byte) (1 << changedBit % 8);
        assertThatExceptionOfType(StorageFailure.class)
                .as("bit %d of byte %d", changedBit % 8, changedBit / 8)
                .isThrownBy(() -> load(changed));
    }

    @Test
    void missingSectorsOfTheLastBatchAreATornTail() {
        List<LoggedTxn> many = Txns.upTo(60);
        byte[] log = logOf(many);
        for (int sector = 0; sector * 512 < log.length; sector++) {
            byte[] missing = Arrays.copyOf(log, 20_000);
            Arrays.fill(missing, sector * 512, sector * 512 + 512, (byte) 0);
            Zxid last = load(missing);
            long whole = many.stream()
                    .filter(txn ->
                            logOf(many.subList(0, (int) txn.zxid().counter())).length <= missingFrom(missing, log))
                    .count();
            assertThat(last).as("sector %d", sector).isEqualTo(whole == 0 ? Zxid.ZERO : Zxid.of(1, whole));
        }
    }

    /// This txn ends with the version 1, so it may lose only one bit besides its end marker.
    @ParameterizedTest
    @ValueSource(ints = {0, 100_000})
    void aMissingSectorMayBeginAtAnyByteOfARecord(int valueBytes) {
        List<LoggedTxn> txns = new ArrayList<>(Txns.upTo(20));
        txns.set(0, Txns.create(Zxid.of(1, 1), "/first", ""));
        byte[] value = new byte[valueBytes];
        txns.set(1, Txns.seal(Zxid.of(1, 2), new Txn.SetData(OpCode.SET_DATA, "/first", value, 1)));
        int unpadded = logOf(txns.subList(0, 2)).length;
        int sector = (unpadded / 512 + 1) * 512;
        for (int lostBytes = 1; lostBytes < 60; lostBytes++) {
            txns.set(0, Txns.create(Zxid.of(1, 1), "/first", "x".repeat(sector + lostBytes - unpadded)));
            byte[] log = logOf(txns);
            Arrays.fill(log, sector, sector + 512, (byte) 0);
            assertThat(load(log)).as("without the last %d bytes", lostBytes).isEqualTo(Zxid.of(1, 1));
        }
    }

    @Test
    void aMissingSectorFarFromTheEndIsDamage() {
        LoggedTxn big = Txns.create(Zxid.of(1, 2), "/big", "x".repeat(1_000_000));
        LoggedTxn bigger = Txns.create(Zxid.of(1, 3), "/bigger", "y".repeat(1_000_000));
        LoggedTxn biggest = Txns.create(Zxid.of(1, 4), "/biggest", "z".repeat(1_000_000));
        byte[] log = logOf(List.of(Txns.at(1, 1), big, bigger, biggest));
        Arrays.fill(log, 1024, 1536, (byte) 0);
        directoryWith(log).assertRefused("at byte ");
    }

    @Test
    void apachesTornFileIsFollowedByOneThatRepeatsTheTxn() {
        MemoryDirectory directory = directoryWith(Arrays.copyOf(Arrays.copyOf(good, good.length - 3), 9000));
        directory.write("log.100000005", logOf(List.of(history.get(4), Txns.at(1, 6))));
        assertThat(directory.load().lastLogged()).isEqualTo(Zxid.of(1, 6));
    }

    @Test
    void aTornFileInTheMiddleRefusesTheStartIfATxnMayBeMissing() {
        MemoryDirectory directory = directoryWith(Arrays.copyOf(Arrays.copyOf(good, good.length - 3), 9000));
        directory.write("log.200000001", logOf(List.of(Txns.at(2, 1))));
        directory.assertRefused(LOG + " has a record that was cut off at byte " + lastRecord, "a txn may be missing");
    }

    private static int missingFrom(byte[] a, byte[] b) {
        return Arrays.mismatch(a, 0, b.length, b, 0, b.length);
    }

    private static Zxid load(byte[] log) {
        RecoveredState<Tree> loaded = directoryWith(log).load();
        assertThat(loaded.state().zxid()).isEqualTo(loaded.lastLogged());
        return loaded.lastLogged();
    }

    /// A directory with a fresh snapshot and this log.
    private static MemoryDirectory directoryWith(byte[] log) {
        MemoryDirectory directory = MemoryDirectory.fresh();
        directory.disk.put(LOG, log);
        return directory;
    }

    /// The bytes of a log file with these txns.
    static byte[] logOf(List<LoggedTxn> txns) {
        FaultyDisk disk = new FaultyDisk();
        Path directory = Path.of("/log");
        try {
            disk.createDirectories(directory);
        } catch (IOException failure) {
            throw new AssertionError(failure);
        }
        TxnLog log = new TxnLog(disk, directory, MemoryDirectory.settings(true, false), () -> {});
        Zxid first = txns.getFirst().zxid();
        log.continueAfter(first.counter() == 1 ? Zxid.ZERO : new Zxid(first.value() - 1));
        txns.forEach(log::append);
        log.roll();
        return disk.contentOf(LogFile.named(directory, first).path());
    }
}
