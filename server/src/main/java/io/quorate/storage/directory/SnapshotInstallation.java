package io.quorate.storage.directory;

import io.quorate.model.Zxid;
import io.quorate.protocol.MalformedException;
import io.quorate.protocol.snapshot.SnapshotSink;
import io.quorate.protocol.snapshot.SnapshotSource;
import io.quorate.protocol.snapshot.ZnodeImage;
import io.quorate.storage.Disk;
import io.quorate.storage.StorageFailure;
import io.quorate.storage.log.LogFile;
import io.quorate.storage.log.LogReader;
import io.quorate.storage.snapshot.SnapshotFile;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Replaces all snapshots and logs with a snapshot from a leader or an operator.
///
/// No old file may remain: the last txns of the old history may be uncommitted, and a log that continues after
/// them would look complete. And ZooKeeper may start after a crash at any step. It loads the newest snapshot and all
/// txns after it, and completes nothing. Hence this order, with each step durable before the next:
///
/// 1. write `unfinished-installation`;
/// 2. remove the txns after Z from the log, newest first, as a truncation does;
/// 3. create the marker `unfinished-installation.Z`;
/// 4. rename the snapshot to `snapshot.Z`. Once that is the newest snapshot, it is the server's state;
/// 5. remove all log files and the other snapshots, and then delete the marker. The next start repeats this step.
///
/// All that is removed goes to a {@link KeptSet}. If the old state is known to have been committed, as
/// when an operator replaces it, the set is `replaced-Z-*` and the marker is
/// `unfinished-replacement.Z`.
public final class SnapshotInstallation {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotInstallation.class);

    private static final String UNFINISHED = DataDirectory.UNFINISHED_PREFIX + "installation";
    private static final String REPLACED = "replaced-";
    private static final List<String> INITIAL_PATHS =
            List.of("", "/zookeeper", "/zookeeper/config", "/zookeeper/quota");

    /// What happens to the old files.
    enum OldFiles {
        PREVIOUS(KeptSet.Kind.PREVIOUS, "installation.", "installing-"),
        REPLACED(KeptSet.Kind.REPLACED, "replacement.", "replacing-");

        private final KeptSet.Kind kind;
        private final String markerPrefix;

        /// Releases up to 0.3.0 give the new snapshot this prefix while they remove the old files.
        private final String earlierPrefix;

        OldFiles(KeptSet.Kind kind, String marker, String earlier) {
            this.kind = kind;
            markerPrefix = DataDirectory.UNFINISHED_PREFIX + marker;
            earlierPrefix = earlier + SnapshotFile.PREFIX;
        }
    }

    private final DataDirectory data;
    private final Disk disk;
    private final Path directory;
    private final OldFiles oldFiles;
    private final SnapshotFile snapshot;
    private final Path marker;
    private final KeptSetWriter kept;

    /// @param like has the zxid and the compression of the new snapshot
    SnapshotInstallation(DataDirectory data, SnapshotFile like, OldFiles oldFiles) throws IOException {
        this(data, like, oldFiles, KeptSet.forInstallation(data, oldFiles.kind, like.zxid()));
    }

    private SnapshotInstallation(DataDirectory data, SnapshotFile like, OldFiles oldFiles, KeptSet set) {
        this.data = data;
        this.oldFiles = oldFiles;
        kept = new KeptSetWriter(data, set);
        disk = data.rewriteDisk();
        directory = data.snapshotDirectory();
        snapshot = SnapshotFile.named(directory, like.zxid(), like.compression());
        marker = SnapshotFile.named(directory, oldFiles.markerPrefix, like.zxid(), like.compression())
                .path();
    }

    /// Whether `name` is a snapshot whose installation an earlier release has not completed.
    public static boolean isInProgress(String name) {
        return name.startsWith(OldFiles.PREVIOUS.earlierPrefix) || name.startsWith(OldFiles.REPLACED.earlierPrefix);
    }

    /// Whether `name` is an old file that was kept when an operator replaced the state.
    public static boolean isReplaced(String name) {
        return name.startsWith(REPLACED);
    }

    /// Step 1. Changes nothing that a start reads.
    ///
    /// @return the file for {@link #install}
    Path write(SnapshotSource source) throws IOException {
        SnapshotFile written = new SnapshotFile(snapshot.zxid(), directory.resolve(UNFINISHED), snapshot.compression());
        new KeptSetLimits(data)
                .writeMakingRoom(
                        directory,
                        () -> SnapshotFile.write(
                                disk, written.path(), source, data.settings().snapshots()));
        checkReadable(data, written);
        return written.path();
    }

    /// Steps 2 to 5.
    void install(Path written) throws IOException {
        data.historyEnd().clear();
        removeTxnsAfterSnapshot();
        // Another history may have a snapshot of the same name. A rename could leave no snapshot after a crash.
        if (disk.exists(snapshot.path()) && isWorthKeeping(snapshot.path())) {
            kept.copy(snapshot.path());
        }
        disk.create(marker).close();
        disk.syncDirectory(directory);
        disk.rename(written, snapshot.path());
        removeOldFiles();
    }

    /// Completes an installation that a crash has interrupted, if the new snapshot is already the server's state.
    static void finishInterrupted(DataDirectory data) throws IOException {
        Path directory = data.snapshotDirectory();
        for (OldFiles oldFiles : OldFiles.values()) {
            for (String name : data.disk().list(directory)) {
                SnapshotFile earlier = SnapshotFile.of(directory, oldFiles.earlierPrefix, name);
                if (earlier != null) {
                    checkReadable(data, earlier);
                    // The rename to this name may not be durable yet.
                    data.disk().syncDirectory(directory);
                    interrupted(data, earlier, oldFiles).install(earlier.path());
                }
                SnapshotFile marker = SnapshotFile.of(directory, oldFiles.markerPrefix, name);
                if (marker != null && data.disk().exists(marker.path())) {
                    interrupted(data, marker, oldFiles).resume();
                }
            }
        }
    }

    private static SnapshotInstallation interrupted(DataDirectory data, SnapshotFile like, OldFiles oldFiles)
            throws IOException {
        return new SnapshotInstallation(data, like, oldFiles, KeptSet.latestOrNew(data, oldFiles.kind, like.zxid()));
    }

    /// The marker alone proves nothing: ZooKeeper may have continued on these files since the crash.
    private void resume() throws IOException {
        List<LogFile> logs = LogFile.in(disk, data.logDirectory());
        if (disk.exists(snapshot.path())
                && SnapshotFile.in(disk, directory).getFirst().zxid().equals(snapshot.zxid())
                && (logs.isEmpty() || !hasTxnsAfterSnapshot(logs.getLast()))) {
            checkReadable(data, snapshot);
            removeOldFiles();
        }
    }

    private void removeTxnsAfterSnapshot() throws IOException {
        if (data.log().durable().isAfter(Zxid.ZERO) && data.log().durable().isAtMost(snapshot.zxid())) {
            // The usual case: the server is behind.
            return;
        }
        for (LogFile log : LogFile.in(disk, data.logDirectory()).reversed()) {
            if (!hasTxnsAfterSnapshot(log)) {
                return;
            }
            if (oldFiles == OldFiles.PREVIOUS && log.first().isAtMost(snapshot.zxid())) {
                new Truncation(data, snapshot.zxid()).truncateFile(log, kept);
                return;
            }
            remove(log.path());
            disk.syncDirectory(data.logDirectory());
        }
    }

    private boolean hasTxnsAfterSnapshot(LogFile log) throws IOException {
        if (log.first().isAfter(snapshot.zxid())) {
            return true;
        }
        try (LogReader reader = LogReader.open(disk, log, data.settings().maxRecordBytes())) {
            for (LogReader.Entry entry = reader.next(); entry != null; entry = reader.next()) {
                if (entry.zxid().isAfter(snapshot.zxid())) {
                    return true;
                }
            }
            return false;
        } catch (NoSuchFileException ignored) {
            // An external purge has deleted the file.
            return false;
        } catch (IOException failure) {
            if (!Diagnosis.isReadError(failure)) {
                throw failure;
            }
            // A snapshot must be able to replace a log on a bad sector.
            return false;
        }
    }

    private void removeOldFiles() throws IOException {
        disk.syncDirectory(directory);
        for (SnapshotFile old : SnapshotFile.in(disk, directory)) {
            if (!old.equals(snapshot)) {
                remove(old.path());
            }
        }
        // No old snapshot may outlast its log.
        disk.syncDirectory(directory);
        for (LogFile file : LogFile.in(disk, data.logDirectory())) {
            remove(file.path());
        }
        disk.syncDirectory(data.logDirectory());
        disk.delete(marker);
        disk.syncDirectory(directory);
        kept.finish();
        LOG.info("Installed the snapshot at {}, replacing all older state", snapshot.zxid());
    }

    private void remove(Path old) throws IOException {
        if (isWorthKeeping(old)) {
            kept.move(old);
        } else {
            disk.delete(old);
        }
    }

    /// False only for the empty snapshot if no log begins with it.
    private boolean isWorthKeeping(Path old) throws IOException {
        SnapshotFile first = SnapshotFile.of(directory, SnapshotFile.PREFIX, String.valueOf(old.getFileName()));
        return oldFiles == OldFiles.REPLACED
                || first == null
                || !first.zxid().equals(Zxid.ZERO)
                || !LogFile.in(disk, data.logDirectory()).isEmpty()
                || !kept.isEmpty()
                || keptLogsNeedFirstSnapshot()
                || mayHaveWrites(first);
    }

    /// A truncation to zxid 0 and an interrupted installation leave logs without their snapshot.
    private boolean keptLogsNeedFirstSnapshot() throws IOException {
        for (KeptSet set : KeptSet.in(data)) {
            if (set.kind() == KeptSet.Kind.TRUNCATED
                    ? set.zxid().equals(Zxid.ZERO)
                    : set.zxidsOf(data, SnapshotFile.PREFIX).isEmpty()) {
                return true;
            }
        }
        return false;
    }

    /// An operator can give any snapshot the name `snapshot.0`.
    private boolean mayHaveWrites(SnapshotFile first) {
        var sink = new SnapshotSink() {
            boolean hasWrites;

            @Override
            public void znode(ZnodeImage znode) {
                hasWrites |= !INITIAL_PATHS.contains(znode.path());
            }
        };
        try {
            first.read(disk, data.settings().maxRecordBytes(), sink);
            return sink.hasWrites;
        } catch (MalformedException | IOException unknown) {
            return true;
        }
    }

    /// The beginning of the names under which the first replacement at `zxid` keeps the old files.
    public static String keptPrefix(Zxid zxid) {
        return new KeptSet(KeptSet.Kind.REPLACED, 1, zxid).prefix();
    }

    private static void checkReadable(DataDirectory data, SnapshotFile installing) {
        try {
            installing.verify(data.rewriteDisk(), data.settings().maxRecordBytes());
        } catch (MalformedException malformed) {
            throw StorageFailure.unusable("the snapshot " + installing + " is damaged: " + malformed.getMessage());
        } catch (IOException failure) {
            // The decompressors report damage in this way, too.
            throw Diagnosis.ofRead(installing.path(), failure);
        }
    }
}
