package io.quorate.storage.directory;

import io.quorate.model.Zxid;
import io.quorate.protocol.MalformedException;
import io.quorate.protocol.snapshot.SnapshotSource;
import io.quorate.storage.Disk;
import io.quorate.storage.StorageFailure;
import io.quorate.storage.StorageFailure.Kind;
import io.quorate.storage.log.LogFile;
import io.quorate.storage.snapshot.SnapshotFile;
import io.quorate.storage.snapshot.SnapshotForm;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Replaces all snapshots and logs with a snapshot from a leader or an operator.
///
/// No old file may remain: the last txns of the old history may be uncommitted, and a log that continues after
/// them would look complete. The commit point is a rename. Once `installing-snapshot.Z` is durable, this
/// process or the next start completes the installation. All later steps are idempotent.
///
/// 1. write `unfinished-installation`, sync it, rename it to `installing-snapshot.Z`, sync the
/// directory;
/// 2. delete all log files and snapshots, sync both directories;
/// 3. rename it to `snapshot.Z`, sync the directory.
///
/// A state that an operator replaces was committed and may be needed again, so it is kept: step 1 uses the name
/// `replacing-snapshot.Z`, and step 2 gives the old files the prefix `replaced-Z-` instead of deleting them.
public final class SnapshotInstallation {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotInstallation.class);

    private static final String FROM_LEADER = "installing-" + SnapshotFile.PREFIX;
    private static final String FROM_OPERATOR = "replacing-" + SnapshotFile.PREFIX;
    private static final String REPLACED = "replaced-";

    private SnapshotInstallation() {}

    /// Whether `name` is a snapshot whose installation is not complete.
    public static boolean isInProgress(String name) {
        return name.startsWith(FROM_LEADER) || name.startsWith(FROM_OPERATOR);
    }

    /// Whether `name` is an old file that was kept when an operator replaced the state.
    public static boolean isReplaced(String name) {
        return name.startsWith(REPLACED);
    }

    /// Step 1.
    ///
    /// @param keepsOld whether to rename the old files instead of deleting them
    static void prepare(DataDirectory data, SnapshotSource source, boolean keepsOld) throws IOException {
        Disk disk = data.disk();
        Path directory = data.snapshotDirectory();
        Path unfinished = directory.resolve(DataDirectory.UNFINISHED_PREFIX + "installation");
        SnapshotForm form = data.settings().snapshots();
        SnapshotFile.write(disk, unfinished, source, form);
        disk.rename(
                unfinished,
                SnapshotFile.named(directory, keepsOld ? FROM_OPERATOR : FROM_LEADER, source.zxid(), form.compression())
                        .path());
        disk.syncDirectory(directory);
    }

    /// Steps 2 and 3, if step 1 is complete.
    static void finish(DataDirectory data) throws IOException {
        for (String name : data.disk().list(data.snapshotDirectory())) {
            SnapshotFile fromLeader = SnapshotFile.of(data.snapshotDirectory(), FROM_LEADER, name);
            if (fromLeader != null) {
                finish(data, fromLeader, data.disk()::delete);
            }
            SnapshotFile fromOperator = SnapshotFile.of(data.snapshotDirectory(), FROM_OPERATOR, name);
            if (fromOperator != null) {
                String prefix = REPLACED + Long.toHexString(fromOperator.zxid().value()) + "-";
                finish(
                        data,
                        fromOperator,
                        old -> data.disk().rename(old, old.resolveSibling(prefix + old.getFileName())));
                LOG.info("The previous files are kept; their names begin with {}", prefix);
            }
        }
    }

    /// Deletes or renames a file of the old history.
    private interface Removal {
        void remove(Path old) throws IOException;
    }

    private static void finish(DataDirectory data, SnapshotFile installing, Removal removal) throws IOException {
        Disk disk = data.disk();
        Zxid zxid = installing.zxid();
        checkReadable(data, installing);
        data.historyEnd().clear();
        // A process that was killed in step 1 may have renamed the file without syncing the directory.
        disk.syncDirectory(data.snapshotDirectory());
        for (LogFile file : LogFile.in(disk, data.logDirectory())) {
            removeUnlessPurged(removal, file.path());
        }
        for (SnapshotFile snapshot : SnapshotFile.in(disk, data.snapshotDirectory())) {
            removeUnlessPurged(removal, snapshot.path());
        }
        disk.syncDirectory(data.logDirectory());
        disk.syncDirectory(data.snapshotDirectory());
        disk.rename(
                installing.path(),
                SnapshotFile.named(data.snapshotDirectory(), zxid, installing.compression())
                        .path());
        disk.syncDirectory(data.snapshotDirectory());
        LOG.info("Installed the snapshot at {}, replacing all older state", zxid);
    }

    private static void removeUnlessPurged(Removal removal, Path old) throws IOException {
        try {
            removal.remove(old);
        } catch (NoSuchFileException ignored) {
            // An external purge has already deleted the file.
        }
    }

    private static void checkReadable(DataDirectory data, SnapshotFile installing) {
        try {
            installing.verify(data.disk(), data.settings().maxRecordBytes());
        } catch (MalformedException malformed) {
            throw new StorageFailure(
                    Kind.UNUSABLE_DATA, "the snapshot " + installing + " is damaged: " + malformed.getMessage());
        } catch (IOException failure) {
            // The decompressors report damage in this way, too.
            throw Diagnosis.ofRead(installing.path(), failure);
        }
    }
}
