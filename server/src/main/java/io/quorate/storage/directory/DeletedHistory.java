package io.quorate.storage.directory;

import io.quorate.storage.Disk;
import io.quorate.storage.log.LogFile;
import io.quorate.storage.snapshot.SnapshotFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Makes the directory of a standalone server a new one, after all its snapshots and logs were deleted.
final class DeletedHistory {
    private static final Logger LOG = LoggerFactory.getLogger(DeletedHistory.class);

    /// The epochs go last, so that the next start continues after a crash.
    private static final List<String> RECORDS = List.of(
            ProgressFile.NAME,
            RejoinFiles.ROSTER,
            DataDirectory.FORK,
            EpochFiles.ACCEPTED_COPY,
            EpochFiles.CURRENT,
            EpochFiles.ACCEPTED);

    private DeletedHistory() {}

    static void forgetIn(DataDirectory directory) throws IOException {
        Disk disk = directory.disk();
        Path snapshots = directory.snapshotDirectory();
        if (SnapshotFile.in(disk, snapshots).isEmpty()
                && LogFile.in(disk, directory.logDirectory()).isEmpty()
                && EpochFiles.highest(disk, snapshots) > 0) {
            LOG.warn("All snapshots and logs in {} were deleted. Starting without znodes", directory.directories());
            for (String name : RECORDS) {
                disk.deleteDurably(snapshots.resolve(name));
            }
        }
    }
}
