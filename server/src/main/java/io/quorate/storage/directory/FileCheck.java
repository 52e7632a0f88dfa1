package io.quorate.storage.directory;

import io.quorate.model.Zxid;
import io.quorate.protocol.MalformedException;
import io.quorate.storage.Disk;
import io.quorate.storage.log.LogFile;
import io.quorate.storage.log.LogReader;
import io.quorate.storage.log.LogReader.Entry;
import io.quorate.storage.log.LogTail;
import io.quorate.storage.snapshot.SnapshotFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/// One search for damage in the snapshots and logs of a running server. It changes nothing, and any thread may run it.
///
/// The files change meanwhile. So the log is read only up to the txn that was durable at the beginning, and a finding
/// counts only if its file still exists and the history has not been truncated or replaced.
public final class FileCheck {
    private final DataDirectory data;
    private final Disk disk;
    private final int maxRecordBytes;
    private final HistoryListing files;

    /// The end of what has been verified to follow the newest snapshot without a gap.
    private Zxid reached = Zxid.UNKNOWN;

    /// @param afterRead receives the size of each read, and may block
    public FileCheck(DataDirectory data, IntConsumer afterRead) throws IOException {
        this.data = data;
        disk = new PacedDisk(data.disk(), afterRead);
        maxRecordBytes = data.settings().maxRecordBytes();
        files = data.listHistory();
    }

    /// The first damage in any file, beginning with those that a start needs; null if there is none.
    public @Nullable FileDamage inAllFiles() throws IOException {
        FileDamage found = inNeededFiles();
        for (LogFile log : files.logs().subList(0, firstNeeded()).reversed()) {
            found = found == null ? inLog(log, false) : found;
        }
        for (SnapshotFile snapshot : files.snapshots().stream().skip(1).toList()) {
            found = found == null ? inSnapshot(snapshot) : found;
        }
        return found;
    }

    /// The first damage in `suspect` or in the files that a start needs; null if there is none.
    public @Nullable FileDamage near(LogFile suspect) throws IOException {
        boolean isOlder = files.logs().subList(0, firstNeeded()).contains(suspect);
        FileDamage found = inNeededFiles();
        return found == null && isOlder ? inLog(suspect, false) : found;
    }

    private @Nullable FileDamage inNeededFiles() throws IOException {
        if (files.snapshots().isEmpty()) {
            // Without a txn, this is a server that waits for its first leader.
            return files.durable().isAfter(Zxid.ZERO)
                    ? unlessObsolete("there is no snapshot in " + data.snapshotDirectory(), null, files.durable())
                    : null;
        }
        SnapshotFile newest = files.snapshots().getFirst();
        FileDamage found = inSnapshot(newest);
        reached = newest.zxid();
        for (LogFile log : files.logs().subList(firstNeeded(), files.logs().size())) {
            found = found == null ? inLog(log, true) : found;
        }
        return found == null && files.durable().isAfter(reached)
                ? gap("the log in " + data.logDirectory() + " ends at " + reached + ", expected " + files.durable())
                : found;
    }

    private int firstNeeded() {
        return files.snapshots().isEmpty()
                ? 0
                : LogFile.indexFor(
                        files.logs(), files.snapshots().getFirst().zxid().next());
    }

    private @Nullable FileDamage inSnapshot(SnapshotFile snapshot) throws IOException {
        try {
            snapshot.verify(disk, maxRecordBytes);
            return null;
        } catch (MalformedException | IOException failure) {
            if (!isDamage(snapshot.path(), failure)
                    || OversizedRecord.inSnapshot(disk, snapshot.path(), maxRecordBytes) != null) {
                return null;
            }
            return unlessObsolete("the snapshot " + snapshot + " is damaged: " + failure.getMessage(), snapshot, null);
        }
    }

    /// @throws IOException if the file exists, but cannot be read for another reason than damage
    private boolean isDamage(Path file, Exception failure) throws IOException {
        boolean exists = disk.exists(file);
        if (exists && failure instanceof IOException other && !Diagnosis.isReadError(other)) {
            throw other;
        }
        return exists;
    }

    /// @param isNeeded whether the file must continue at {@link #reached}
    private @Nullable FileDamage inLog(LogFile log, boolean isNeeded) throws IOException {
        try (LogReader reader = LogReader.open(disk, log, maxRecordBytes)) {
            if (isNeeded && reader.previous().isAfter(reached)) {
                return gap("the log file " + log + " follows the txn " + reader.previous() + ", expected " + reached);
            }
            for (Entry entry = reader.next(); entry != null; entry = reader.next()) {
                Zxid zxid = entry.zxid();
                if (isNeeded && zxid.isAfter(reached)) {
                    if (!zxid.follows(reached)) {
                        return gap("the log file " + log + " continues with the txn " + zxid + " after " + reached);
                    }
                    reached = zxid;
                }
                if (zxid.equals(files.durable())) {
                    return null;
                }
            }
            return hasDamagedTail(log, reader)
                    ? damaged(log, reader.problem() + ", at byte " + reader.validBytes())
                    : null;
        } catch (IOException failure) {
            return isDamage(log.path(), failure) ? damaged(log, String.valueOf(failure.getMessage())) : null;
        }
    }

    private boolean hasDamagedTail(LogFile log, LogReader reader) throws IOException {
        LogTail tail = LogTail.classify(disk, reader, maxRecordBytes);
        // After a crash, ZooKeeper leaves a partial record and starts a new file.
        boolean isHarmless = tail == LogTail.CLEAN
                || (tail == LogTail.CUT && !log.equals(files.logs().getLast()));
        return !isHarmless && OversizedRecord.inLog(disk, log.path(), maxRecordBytes) == null;
    }

    private @Nullable FileDamage damaged(LogFile log, String why) {
        return unlessObsolete("the log file " + log + " is damaged: " + why, null, log.first());
    }

    /// Once there is a newer snapshot, a purge may have made the gap, and no start depends on it.
    private @Nullable FileDamage gap(String where) throws IOException {
        List<SnapshotFile> now = data.listHistory().snapshots();
        boolean isNeeded =
                now.isEmpty() || now.getFirst().equals(files.snapshots().getFirst());
        return isNeeded ? unlessObsolete(where + ": txns are missing", null, files.durable()) : null;
    }

    private @Nullable FileDamage unlessObsolete(
            String problem, @Nullable SnapshotFile snapshot, @Nullable Zxid logsUpTo) {
        return data.historyRewrites() == files.rewrites() && data.damage() == null
                ? new FileDamage(problem, snapshot, logsUpTo, files.rewrites())
                : null;
    }
}
