package io.quorate.storage.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.quorate.model.Zxid;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.replica.Effect;
import io.quorate.replica.Recovered;
import io.quorate.runtime.disk.StorageWork;
import io.quorate.storage.StorageFailure;
import io.quorate.storage.log.LogFile;
import io.quorate.storage.log.LogReader;
import io.quorate.storage.memory.FaultyDisk;
import io.quorate.storage.snapshot.SnapshotForm;
import io.quorate.tree.Tree;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;

/// A data directory on an in-memory disk, which tests open, close and tamper with.
final class MemoryDirectory {
    static final Path ROOT = Path.of("/data");
    static final Path FILES = ROOT.resolve("version-2");

    final FaultyDisk disk = new FaultyDisk();
    StorageSettings settings = settings(true, false);

    static StorageSettings settings(boolean autocreateDatabase, boolean trustEmptySnapshot) {
        return new StorageSettings(
                0, 0, true, 100, 1 << 20, true, autocreateDatabase, trustEmptySnapshot, SnapshotForm.PLAIN);
    }

    /// A directory with an empty snapshot and accepted epoch 9.
    static MemoryDirectory fresh() {
        MemoryDirectory directory = new MemoryDirectory();
        directory.load();
        directory.write("acceptedEpoch", "9");
        return directory;
    }

    DataDirectory open() {
        return DataDirectory.open(disk, ROOT, ROOT, settings);
    }

    /// Opens the directory and runs recovery.
    DataDirectory start() {
        return TestTrees.recovered(open());
    }

    RecoveredState<Tree> load() {
        try (DataDirectory data = open()) {
            return TestTrees.recover(data);
        }
    }

    /// Starts a server that may heal, executes the commands, and stops it.
    Recovered run(Effect.StorageCommand... commands) {
        return run(open(), commands);
    }

    static Recovered run(DataDirectory directory, Effect.StorageCommand... commands) {
        Recovered found = StorageWork.recover(directory, true);
        new StorageWork(directory, null, directory::writeSnapshot, _ -> {}).execute(List.of(commands));
        directory.close();
        return found;
    }

    /// Appends one small txn per counter, in a new log file.
    void append(long epoch, long from, long to) {
        append(LongStream.rangeClosed(from, to)
                .mapToObj(counter -> Txns.at(epoch, counter))
                .toList());
    }

    void append(List<LoggedTxn> txns) {
        try (DataDirectory data = start()) {
            txns.forEach(data.log()::append);
            data.log().flush();
        }
    }

    /// Writes a snapshot of the current state.
    void snapshot() {
        try (DataDirectory data = open()) {
            data.writeSnapshot(TestTrees.recover(data).state());
        }
    }

    /// Purges like an external `zkCleanup.sh`.
    void cleanUp(int retain) throws IOException {
        Purge purge = new Purge(disk, FILES, FILES, settings.maxRecordBytes(), retain);
        purge.verify();
        assertThat(purge.execute()).isNotEmpty();
    }

    /// Asserts that recovery fails, with all of `parts` in the message.
    void assertRefused(String... parts) {
        assertThatExceptionOfType(StorageFailure.class).isThrownBy(this::load).withMessageContainingAll(parts);
    }

    void truncate(Zxid zxid) throws MissingZxidException {
        try (DataDirectory data = start()) {
            data.truncate(zxid);
        }
    }

    void write(String name, String content) {
        write(name, content.getBytes(StandardCharsets.UTF_8));
    }

    void write(String name, byte[] content) {
        disk.put(FILES.resolve(name), content);
    }

    void delete(String name) {
        try {
            disk.delete(FILES.resolve(name));
            disk.syncDirectory(FILES);
        } catch (IOException failure) {
            throw new AssertionError(failure);
        }
    }

    void rename(String from, String to) {
        try {
            disk.rename(FILES.resolve(from), FILES.resolve(to));
            disk.syncDirectory(FILES);
        } catch (IOException failure) {
            throw new AssertionError(failure);
        }
    }

    /// Writes a log file with these txns, ignoring the existing files.
    void putLog(LoggedTxn... txns) {
        List<LoggedTxn> list = List.of(txns);
        disk.put(LogFile.named(FILES, list.getFirst().zxid()).path(), bytesOf(list));
    }

    /// Changes a byte in the middle of a file.
    void damage(String name) {
        byte[] content = content(name);
        content[content.length / 2] ^= 0x10;
        write(name, content);
    }

    byte[] content(String name) {
        return disk.contentOf(FILES.resolve(name));
    }

    String text(String name) {
        return new String(content(name), StandardCharsets.UTF_8);
    }

    /// The number in an epoch file, without its checksum.
    String epoch(String name) {
        return text(name).lines().findFirst().orElse("");
    }

    boolean has(String name) {
        return disk.exists(FILES.resolve(name));
    }

    List<String> names() {
        try {
            return disk.list(FILES);
        } catch (IOException failure) {
            throw new AssertionError(failure);
        }
    }

    /// The names that begin with `log.` or `snapshot.`.
    List<String> logsAndSnapshots() {
        return names().stream()
                .filter(name -> name.startsWith("log.") || name.startsWith("snapshot."))
                .toList();
    }

    /// The zxids in all log files together.
    List<Zxid> logged() throws IOException {
        List<Zxid> zxids = new ArrayList<>();
        for (LogFile file : LogFile.in(disk, FILES)) {
            try (LogReader reader = LogReader.open(disk, file, settings.maxRecordBytes())) {
                for (LogReader.Entry entry = reader.next(); entry != null; entry = reader.next()) {
                    zxids.add(entry.zxid());
                }
            }
        }
        return zxids;
    }

    /// The bytes of a log file with these txns, even in an order that `TxnLog` would reject.
    private static byte[] bytesOf(List<LoggedTxn> txns) {
        byte[] all = TornLogTest.logOf(txns.subList(0, 1));
        // As in ZooKeeper's files, the header has no previous zxid.
        Arrays.fill(all, Long.BYTES, LogFile.HEADER_BYTES, (byte) 0);
        for (LoggedTxn txn : txns.subList(1, txns.size())) {
            byte[] one = TornLogTest.logOf(List.of(txn));
            byte[] longer = Arrays.copyOf(all, all.length + one.length - LogFile.HEADER_BYTES);
            System.arraycopy(one, LogFile.HEADER_BYTES, longer, all.length, one.length - LogFile.HEADER_BYTES);
            all = longer;
        }
        return all;
    }
}
