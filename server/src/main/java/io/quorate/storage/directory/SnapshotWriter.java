package io.quorate.storage.directory;

import io.quorate.protocol.snapshot.SnapshotSource;
import io.quorate.storage.Disk;
import io.quorate.storage.StorageFailure;
import io.quorate.storage.StorageFailure.Kind;
import io.quorate.storage.snapshot.SnapshotFile;
import java.io.IOException;
import java.nio.file.Path;

/// Writes a snapshot under a temporary name while the storage thread continues, and then renames it.
final class SnapshotWriter {
    private SnapshotWriter() {}

    /// @param rewrites see {@link HistoryListing#rewrites}
    /// @return false if the snapshot was discarded, because the history has been truncated or replaced
    /// @throws StorageFailure if the snapshot cannot be written; the log is not affected
    static boolean write(DataDirectory data, SnapshotFile snapshot, SnapshotSource source, int rewrites) {
        Disk disk = data.disk();
        Path unfinished = snapshot.path()
                .resolveSibling(
                        DataDirectory.UNFINISHED_PREFIX + snapshot.path().getFileName());
        try {
            SnapshotFile.writeBesideLog(
                    disk, unfinished, source, data.settings().snapshots());
            boolean isKept = data.unlessRewritten(rewrites, () -> {
                disk.rename(unfinished, snapshot.path());
                disk.syncDirectory(data.snapshotDirectory());
            });
            if (!isKept) {
                disk.delete(unfinished);
            }
            return isKept;
        } catch (IOException failure) {
            discard(disk, unfinished, failure);
            throw new StorageFailure(Kind.SNAPSHOT, "cannot write the snapshot " + snapshot, failure);
        }
    }

    /// Frees the space for the log. If the deletion fails, the next start deletes the file.
    private static void discard(Disk disk, Path unfinished, IOException cause) {
        try {
            if (disk.exists(unfinished)) {
                disk.delete(unfinished);
            }
        } catch (IOException failure) {
            cause.addSuppressed(failure);
        }
    }
}
