package io.quorate.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.model.StoredStat;
import io.quorate.model.Zxid;
import io.quorate.protocol.snapshot.ZnodeImage;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.replica.Recovered;
import io.quorate.replica.Roster;
import io.quorate.runtime.disk.RosterFile;
import io.quorate.runtime.disk.StorageWork;
import io.quorate.storage.StorageFailure;
import io.quorate.storage.directory.DataDirectory;
import io.quorate.storage.directory.StorageSettings;
import io.quorate.storage.memory.FaultyDisk;
import io.quorate.storage.snapshot.SnapshotForm;
import io.quorate.tree.Tree;
import io.quorate.tree.TreeBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// A copy of a server's disk, on which a test damages specific files and runs recovery. The server keeps its
/// own disk.
final class DiskCopy {
    private static final Path DATA = Path.of("/data");
    private static final Path LOGS = Path.of("/logs");
    private static final String VERSION = "version-2";

    private final FaultyDisk disk;
    private final StorageSettings settings;

    DiskCopy(FaultyDisk disk, StorageSettings settings) {
        this.disk = disk;
        this.settings = settings;
    }

    static DiskCopy copyOf(Scenario scenario, int server) {
        return new DiskCopy(
                scenario.machine(server).disk().copy(),
                scenario.world().setting().storage());
    }

    /// The tree of a new server plus one znode, at txn 5 of epoch 1.
    static Tree stateWith(String path, StoredStat stat) {
        return stateAt(Zxid.of(1, 5), List.of(new ZnodeImage(path, new byte[0], null, stat)));
    }

    /// The tree of a new server plus these znodes.
    static Tree stateAt(Zxid zxid, List<ZnodeImage> znodes) {
        TreeBuilder builder = new TreeBuilder();
        Tree.initial().znodes().forEachRemaining(builder::znode);
        znodes.forEach(builder::znode);
        return builder.build(zxid);
    }

    /// The same disk with `zookeeper.snapshot.trust.empty` set.
    DiskCopy trustingLogs() {
        return new DiskCopy(
                disk,
                new StorageSettings(
                        settings.preallocBytes(),
                        settings.logSizeLimitBytes(),
                        settings.forceSync(),
                        settings.recentTxns(),
                        settings.maxRecordBytes(),
                        true,
                        true,
                        true,
                        SnapshotForm.PLAIN));
    }

    DataDirectory open() {
        return DataDirectory.open(disk, DATA, LOGS, settings);
    }

    /// Runs recovery, as a start does.
    Recovered recover() {
        try (DataDirectory directory = open()) {
            return StorageWork.recover(directory);
        }
    }

    /// Writes a snapshot of `state`, followed by the txns in `log`.
    void fill(Tree state, LoggedTxn... log) {
        try (DataDirectory directory = open()) {
            StorageWork.recover(directory);
            directory.installSnapshot(state);
            for (LoggedTxn txn : log) {
                directory.log().append(txn);
            }
            directory.log().flush();
            long epoch = state.zxid().epoch();
            directory.epochs().save(epoch, epoch);
        }
    }

    void write(Roster roster) {
        try (DataDirectory directory = open()) {
            new RosterFile(directory.rosterFile()).write(roster);
        }
    }

    /// Whether any snapshot or log file contains this text.
    boolean containsText(String text) {
        return Stream.concat(snapshots().stream(), logs().stream())
                .anyMatch(file -> new String(content(file), StandardCharsets.ISO_8859_1).contains(text));
    }

    void refusesToStart(String because) {
        assertThatThrownBy(this::recover).isInstanceOf(StorageFailure.class).hasMessageContaining(because);
    }

    void purge(int retained) {
        try (DataDirectory directory = open()) {
            StorageWork.recover(directory);
            directory.purge(retained);
        }
    }

    // ---- files

    /// Oldest first.
    List<Path> snapshots() {
        return files(DATA, "snapshot.");
    }

    /// Oldest first.
    List<Path> logs() {
        return files(LOGS, "log.");
    }

    private List<Path> files(Path directory, String prefix) {
        try {
            return disk.list(directory.resolve(VERSION)).stream()
                    .filter(name -> name.startsWith(prefix))
                    .sorted(Comparator.comparingLong(name -> Long.parseLong(name.substring(prefix.length()), 16)))
                    .map(directory.resolve(VERSION)::resolve)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Path epochFile(String name) {
        return DATA.resolve(VERSION).resolve(name);
    }

    static Path logFile(long firstZxid) {
        return LOGS.resolve(VERSION).resolve("log." + Long.toHexString(firstZxid));
    }

    byte[] content(Path file) {
        return disk.contentOf(file);
    }

    void put(Path file, byte[] content) {
        disk.put(file, content);
    }

    void put(Path file, String text) {
        put(file, text.getBytes(StandardCharsets.UTF_8));
    }

    void delete(Path file) {
        try {
            disk.delete(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Flips a bit in the byte at `offset`.
    void flipAt(Path file, int offset) {
        byte[] content = content(file);
        content[offset] ^= 1;
        put(file, content);
    }

    /// Flips a bit in the first occurrence of `text`.
    void flipIn(Path file, String text) {
        byte[] content = content(file);
        byte[] sought = text.getBytes(StandardCharsets.UTF_8);
        for (int i = 0; i + sought.length <= content.length; i++) {
            if (Arrays.equals(content, i, i + sought.length, sought, 0, sought.length)) {
                content[i] ^= 1;
                put(file, content);
                return;
            }
        }
        throw new IllegalArgumentException(file + " does not contain " + text);
    }

    /// Truncates the file.
    void truncateTo(Path file, int bytes) {
        put(file, Arrays.copyOf(content(file), bytes));
    }
}
