package io.quorate.storage.directory;

import io.quorate.model.Zxid;
import io.quorate.protocol.MalformedException;
import io.quorate.storage.Disk;
import io.quorate.storage.StorageFailure;
import io.quorate.storage.log.LogFile;
import io.quorate.storage.log.LogReader;
import io.quorate.storage.log.LogReader.Entry;
import io.quorate.storage.log.LogReplayer;
import io.quorate.storage.snapshot.SnapshotFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Truncates the history after one txn. Newer snapshots are removed too, as they contain truncated
/// txns. All that is removed goes to a {@link KeptSet}.
///
/// A crash at any step leaves a prefix of the old history. The order is: snapshots, newest first; log files,
/// newest first; the end of the file that holds the txn. Each step is durable before the next.
final class Truncation {
    private final DataDirectory data;
    private final Disk disk;
    private final Path snapshotDirectory;
    private final Path logDirectory;
    private final StorageSettings settings;
    private final Zxid zxid;

    Truncation(DataDirectory data, Zxid zxid) {
        this.data = data;
        this.disk = data.rewriteDisk();
        this.snapshotDirectory = data.snapshotDirectory();
        this.logDirectory = data.logDirectory();
        this.settings = data.settings();
        this.zxid = zxid;
    }

    /// Checks that a snapshot and the log lead to exactly this txn.
    void check() throws IOException, MissingZxidException {
        Zxid base = null;
        for (SnapshotFile snapshot : SnapshotFile.in(disk, snapshotDirectory)) {
            if (snapshot.zxid().isAtMost(zxid) && isReadable(snapshot)) {
                base = snapshot.zxid();
                break;
            }
        }
        if (base == null) {
            throw new MissingZxidException(zxid, "no readable snapshot in " + snapshotDirectory + " is that old");
        }
        ZxidSearch search = new ZxidSearch();
        try {
            new LogReplayer(disk, LogFile.in(disk, logDirectory), settings.maxRecordBytes(), base, search).replay();
        } catch (StorageFailure gap) {
            // ZooKeeper, and an interrupted installation, leave snapshots from which the log does not continue.
            throw new MissingZxidException(zxid, String.valueOf(gap.getMessage()));
        }
        if (!base.equals(zxid) && !search.found) {
            throw new MissingZxidException(zxid, "it is not in the log after the snapshot at " + base);
        }
    }

    /// Whether the log has this txn, and no snapshot is newer. A start then needs no other files than before.
    boolean removesOnlyTxns() throws IOException {
        if (SnapshotFile.in(disk, snapshotDirectory).stream()
                .anyMatch(snapshot -> snapshot.zxid().isAfter(zxid))) {
            return false;
        }
        for (LogFile file : LogFile.in(disk, logDirectory).reversed()) {
            if (file.first().isAtMost(zxid)) {
                return contains(file);
            }
        }
        return false;
    }

    private boolean contains(LogFile file) throws IOException {
        try (LogReader reader = LogReader.openAt(disk, file, offsetIn(file), settings.maxRecordBytes())) {
            Entry entry = reader.next();
            while (entry != null && zxid.isAfter(entry.zxid())) {
                entry = reader.next();
            }
            return entry != null && entry.zxid().equals(zxid);
        }
    }

    /// The log files of a large tree have gigabytes.
    private long offsetIn(LogFile file) {
        return data.log().offsets().before(zxid, file);
    }

    private boolean isReadable(SnapshotFile snapshot) {
        try {
            snapshot.verify(disk, settings.maxRecordBytes());
            return true;
        } catch (MalformedException | IOException ignored) {
            return false;
        }
    }

    void execute() throws IOException {
        List<Path> toDelete = new ArrayList<>();
        for (SnapshotFile snapshot : SnapshotFile.in(disk, snapshotDirectory)) {
            if (snapshot.zxid().isAfter(zxid)) {
                toDelete.add(snapshot.path());
            }
        }
        LogFile lastKeptFile = null;
        for (LogFile file : LogFile.in(disk, logDirectory).reversed()) {
            if (file.first().isAfter(zxid)) {
                toDelete.add(file.path());
            } else if (lastKeptFile == null) {
                lastKeptFile = file;
            }
        }
        KeptSetWriter kept = new KeptSetWriter(data, KeptSet.forTruncation(data, zxid));
        for (Path file : toDelete) {
            kept.move(file);
            disk.syncDirectoryOf(file);
        }
        if (lastKeptFile != null) {
            truncateFile(lastKeptFile, offsetIn(lastKeptFile), kept);
        }
        kept.finish();
    }

    /// Moves the txns after the zxid from `file` to a log file of their own in `kept`, durably.
    void truncateFile(LogFile file, KeptSetWriter kept) throws IOException {
        truncateFile(file, 0, kept);
    }

    private void truncateFile(LogFile file, long fromOffset, KeptSetWriter kept) throws IOException {
        long end;
        try (LogReader reader = LogReader.openAt(disk, file, fromOffset, settings.maxRecordBytes())) {
            end = reader.validBytes();
            Zxid last = reader.previous();
            Entry entry = reader.next();
            for (; entry != null && entry.zxid().isAtMost(zxid); entry = reader.next()) {
                end = entry.endOffset();
                last = entry.zxid();
            }
            if (entry != null) {
                Path tail = LogFile.named(logDirectory, entry.zxid()).path();
                kept.copy(file.path(), end, endOfRecords(reader), LogFile.headerAfter(last), tail);
            }
        }
        try (Disk.Output output = disk.open(file.path(), end)) {
            output.truncateTo(end);
            output.sync();
        }
    }

    /// The preallocated space after the records is not worth a copy.
    private static long endOfRecords(LogReader reader) throws IOException {
        try {
            while (reader.next() != null) {
                // Only the offset matters.
            }
        } catch (IOException failure) {
            // A snapshot must be able to replace a log on a bad sector.
            if (!Diagnosis.isReadError(failure)) {
                throw failure;
            }
        }
        return reader.validBytes();
    }

    private final class ZxidSearch implements LogReplayer.Visitor {
        private boolean found;
        private @Nullable Entry last;

        @Override
        public void covered(Entry entry) {}

        @Override
        public void txn(Entry entry) {
            found |= entry.zxid().equals(zxid);
            last = entry;
        }

        @Override
        public boolean isDuplicate(Entry entry) {
            return last != null && last.zxid().isAfter(entry.zxid());
        }
    }
}
