package io.quorate.storage.directory;

import io.quorate.model.ShellWord;
import io.quorate.storage.Disk;
import io.quorate.storage.StorageFailure;
import io.quorate.storage.StorageFailure.Kind;
import io.quorate.storage.snapshot.SnapshotFile;
import java.io.IOException;
import java.nio.file.Path;

/// The markers in `dataDir` of the commands that replace `version-2`. After an interruption, the remains would look
/// like a new server, or like one with an older state.
public final class UnfinishedCommands {
    /// A directory. A restore takes all old snapshots away in one step, and puts the new one in place last.
    public static final String RESTORE = DataDirectory.UNFINISHED_PREFIX + "restore";

    /// A file of `zkServer-initialize.sh`, which deletes files in no order.
    private static final String INITIALIZE = DataDirectory.UNFINISHED_PREFIX + "initialize";

    private UnfinishedCommands() {}

    /// @param snapshots `version-2` in `dataDir`; need not exist
    /// @throws StorageFailure if a command has left the files incomplete
    static void checkNone(Disk disk, Path snapshots) throws IOException {
        Path restore = snapshots.resolveSibling(RESTORE);
        if (disk.exists(restore)
                && (!disk.exists(snapshots) || SnapshotFile.in(disk, snapshots).isEmpty())) {
            throw new StorageFailure(
                    Kind.DIRECTORY,
                    "'quorate restore' has not finished, so " + snapshots + " has no data; run the restore again. To"
                            + " start without data instead, run `rm -r " + ShellWord.quoted(restore) + "`");
        }
        Path initialize = snapshots.resolveSibling(INITIALIZE);
        if (disk.exists(initialize)) {
            throw new StorageFailure(
                    Kind.DIRECTORY,
                    "found " + initialize + ": zkServer-initialize.sh has not finished; run it again with --force");
        }
    }
}
