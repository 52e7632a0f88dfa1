package io.quorate.storage.directory;

import io.quorate.model.Zxid;
import io.quorate.protocol.snapshot.SnapshotSource;
import io.quorate.storage.Disk;
import io.quorate.storage.StorageFailure;
import io.quorate.storage.StorageFailure.Kind;
import io.quorate.storage.log.LogFile;
import io.quorate.storage.log.TxnLog;
import io.quorate.storage.snapshot.SnapshotExport;
import io.quorate.storage.snapshot.SnapshotFile;
import io.quorate.storage.snapshot.SnapshotForm;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A server's persistent state: snapshots and epochs in `<dataDir>/version-2`, the txn log in
/// `<dataLogDir>/version-2`. The two directories may be the same.
///
/// {@link #writeSnapshot} and {@link #purge} run on the snapshot thread, all other methods on the storage
/// thread. Both threads hold `renameLock` while they rename or delete files. A snapshot is discarded if the
/// history was truncated or replaced while the snapshot was being written.
public final class DataDirectory implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(DataDirectory.class);

    private static final String VERSION_DIRECTORY = "version-2";
    public static final String LOCK = "quorate.lock";
    private static final String INITIALIZE = "initialize";

    /// Prefix of a file that is still being written. ZooKeeper ignores such files.
    public static final String UNFINISHED_PREFIX = "unfinished-";

    private final Disk disk;
    private final Path snapshotDirectory;
    private final Path logDirectory;

    /// The operator may put the `initialize` file into either directory.
    private final List<Path> initializeMarkers;

    private final StorageSettings settings;
    private final TxnLog log;
    private final EpochFiles epochs;
    private final List<Closeable> locks = new ArrayList<>();

    /// Held while files are renamed or deleted. Appending to the log does not need it.
    private final Object renameLock = new Object();

    /// How often the history has been truncated or replaced. Guarded by `renameLock`.
    private int historyRewrites;

    private DataDirectory(Disk disk, Path dataDir, Path logDir, StorageSettings settings) {
        this.disk = disk;
        this.snapshotDirectory = dataDir.resolve(VERSION_DIRECTORY);
        this.logDirectory = logDir.resolve(VERSION_DIRECTORY);
        this.initializeMarkers = List.of(dataDir.resolve(INITIALIZE), logDir.resolve(INITIALIZE));
        this.settings = settings;
        this.log = new TxnLog(disk, logDirectory, settings);
        this.epochs = new EpochFiles(disk, snapshotDirectory);
    }

    /// Locks both directories for this process and completes any operation that a crash interrupted.
    ///
    /// @throws StorageFailure if a directory cannot be used, or another process uses it
    public static DataDirectory open(Disk disk, Path dataDir, Path logDir, StorageSettings settings) {
        Path data = dataDir.toAbsolutePath().normalize();
        Path log = logDir.toAbsolutePath().normalize();
        DataDirectory opened = new DataDirectory(disk, data, log, settings);
        try {
            opened.prepare(opened.snapshotDirectory);
            if (!log.equals(data)) {
                opened.prepare(opened.logDirectory);
                opened.checkSeparation();
            }
            opened.finishInterrupted();
            return opened;
        } catch (IOException | RuntimeException failure) {
            opened.unlock();
            throw failure instanceof RuntimeException known
                    ? known
                    : new StorageFailure(Kind.DIRECTORY, "cannot use " + data + " and " + log, failure);
        }
    }

    private void prepare(Path directory) throws IOException {
        if (!disk.exists(directory)) {
            if (!settings.autocreateDirectories()) {
                throw new StorageFailure(
                        Kind.DIRECTORY, directory + " does not exist, and zookeeper.datadir.autocreate is false");
            }
            disk.createDirectories(directory);
        }
        Closeable lock = disk.lock(directory.resolve(LOCK));
        if (lock == null) {
            throw new StorageFailure(
                    Kind.DIRECTORY, directory + " is in use by another server, which holds the lock " + LOCK);
        }
        locks.add(lock);
    }

    private void checkSeparation() throws IOException {
        rejectMisplacedFiles(logDirectory, SnapshotFile.PREFIX, "snapshots", snapshotDirectory);
        rejectMisplacedFiles(snapshotDirectory, LogFile.PREFIX, "log files", logDirectory);
    }

    private void rejectMisplacedFiles(Path directory, String prefix, String description, Path expectedDirectory)
            throws IOException {
        for (String name : disk.list(directory)) {
            if (name.startsWith(prefix)) {
                throw new StorageFailure(
                        Kind.DIRECTORY,
                        "found " + directory.resolve(name) + ", expected all " + description + " in "
                                + expectedDirectory + "; check dataDir and dataLogDir");
            }
        }
    }

    private void finishInterrupted() throws IOException {
        SnapshotInstallation.finish(this);
        for (String name : disk.list(snapshotDirectory)) {
            if (name.startsWith(UNFINISHED_PREFIX)) {
                disk.delete(snapshotDirectory.resolve(name));
            }
        }
    }

    /// Loads the state from disk, at startup and after {@link #truncate}. Afterwards the log accepts appends.
    ///
    /// @throws StorageFailure if the data is damaged or incomplete, or the log has a gap
    public <T extends SnapshotSource> RecoveredState<T> load(TreeLoader<T> loader) {
        log.stop();
        synchronized (renameLock) {
            try {
                boolean declaredNew = false;
                for (Path marker : initializeMarkers) {
                    declaredNew |= disk.exists(marker);
                }
                Recovery<T> recovery = new Recovery<>(this, loader);
                RecoveredState<T> loaded = recovery.load(declaredNew);
                epochs.load(loaded.lastLogged());
                for (Path marker : initializeMarkers) {
                    if (disk.exists(marker)) {
                        disk.delete(marker);
                    }
                }
                log.continueAfter(Zxid.max(loaded.lastLogged(), Zxid.ZERO));
                if (!loaded.mayVote()) {
                    // At the next start, a log without a snapshot would look like a damaged directory.
                    log.require(() -> recovery.writeFirstSnapshot(loaded.state()));
                }
                return loaded;
            } catch (StorageFailure failure) {
                throw withOversizeDiagnosis(failure);
            } catch (IOException failure) {
                throw new StorageFailure(Kind.DIRECTORY, "cannot read " + snapshotDirectory, failure);
            }
        }
    }

    /// A record above this server's size limit looks like damage. If there is one, reports it instead.
    private StorageFailure withOversizeDiagnosis(StorageFailure failure) {
        try {
            OversizedRecord oversized = failure.kind() == Kind.UNUSABLE_DATA
                    ? OversizedRecord.in(disk, snapshotDirectory, logDirectory, settings.maxRecordBytes())
                    : null;
            return oversized == null
                    ? failure
                    : new StorageFailure(Kind.UNUSABLE_DATA, oversized.description() + ": " + oversized.remedy());
        } catch (IOException ignored) {
            return failure;
        }
    }

    public TxnLog log() {
        return log;
    }

    public EpochFiles epochs() {
        return epochs;
    }

    /// The largest txn that each server of the ensemble can read.
    public PeerTxnLimitsFile peerTxnLimits() {
        return new PeerTxnLimitsFile(disk, snapshotDirectory);
    }

    /// Records this start on disk, durably, and returns its time, which is later than that of all earlier starts.
    ///
    /// @param wallMillis the current wall-clock time
    /// @return milliseconds since 1970; may be ahead of the clock
    public long recordStart(long wallMillis) {
        return new StartTimes(disk, snapshotDirectory).recordStart(wallMillis);
    }

    /// Writes a snapshot of a fully committed state, durably. Runs on the snapshot thread.
    ///
    /// @return false if the snapshot was discarded, because the history was truncated or replaced meanwhile
    /// @throws StorageFailure if the snapshot cannot be written; the log is not affected
    public boolean writeSnapshot(SnapshotSource source) {
        Zxid zxid = source.zxid();
        SnapshotForm form = settings.snapshots();
        SnapshotFile snapshot = SnapshotFile.named(snapshotDirectory, zxid, form.compression());
        Path unfinished =
                snapshotDirectory.resolve(UNFINISHED_PREFIX + snapshot.path().getFileName());
        int rewritesBefore;
        synchronized (renameLock) {
            rewritesBefore = historyRewrites;
        }
        try {
            SnapshotFile.write(disk, unfinished, source, form);
            synchronized (renameLock) {
                if (historyRewrites != rewritesBefore) {
                    disk.delete(unfinished);
                    return false;
                }
                disk.rename(unfinished, snapshot.path());
                disk.syncDirectory(snapshotDirectory);
                return true;
            }
        } catch (IOException failure) {
            discard(unfinished, failure);
            throw new StorageFailure(Kind.SNAPSHOT, "cannot write the snapshot " + snapshot, failure);
        }
    }

    /// Frees the space for the log. If the deletion fails, the next start deletes the file.
    private void discard(Path unfinished, IOException cause) {
        try {
            if (disk.exists(unfinished)) {
                disk.delete(unfinished);
            }
        } catch (IOException failure) {
            cause.addSuppressed(failure);
        }
    }

    /// Writes a snapshot like {@link #writeSnapshot} and opens it for reading. Runs on the snapshot thread.
    ///
    /// @throws IOException if the history was truncated or replaced meanwhile
    /// @throws StorageFailure if the snapshot cannot be written; the log is not affected
    public SnapshotExport export(SnapshotSource source) throws IOException {
        Path path = SnapshotFile.named(
                        snapshotDirectory, source.zxid(), settings.snapshots().compression())
                .path();
        if (!writeSnapshot(source)) {
            throw new IOException("the history was replaced meanwhile");
        }
        return new SnapshotExport(String.valueOf(path.getFileName()), disk.size(path), disk.read(path, 0));
    }

    /// Replaces all snapshots and logs with a snapshot of `source`, durably.
    public void installSnapshot(SnapshotSource source) {
        install(source, false);
    }

    /// Like {@link #installSnapshot}, but renames the old files instead of deleting them; see
    /// {@link SnapshotInstallation}.
    public void replaceState(SnapshotSource source) {
        install(source, true);
    }

    private void install(SnapshotSource source, boolean keepsOld) {
        log.stop();
        try {
            SnapshotInstallation.prepare(this, source, keepsOld);
            synchronized (renameLock) {
                historyRewrites++;
                SnapshotInstallation.finish(this);
            }
        } catch (IOException failure) {
            throw new StorageFailure(Kind.SNAPSHOT, "cannot install the snapshot at " + source.zxid(), failure);
        }
        log.continueAfter(source.zxid());
    }

    /// Removes all txns after `zxid`, durably. The caller must call {@link #load} next.
    ///
    /// @throws MissingZxidException if `zxid` is not in the history; nothing has changed, and the log remains
    ///     usable
    public void truncate(Zxid zxid) throws MissingZxidException {
        log.stop();
        synchronized (renameLock) {
            try {
                Truncation truncation = new Truncation(this, zxid);
                try {
                    truncation.check();
                } catch (MissingZxidException missing) {
                    log.resume();
                    throw missing;
                }
                historyRewrites++;
                truncation.execute();
            } catch (IOException failure) {
                throw new StorageFailure(Kind.TRUNCATION, "cannot truncate the log to " + zxid, failure);
            }
        }
        log.continueAfter(zxid);
    }

    /// Deletes the files that the newest `retainCount` readable snapshots make obsolete, but keeps some older
    /// logs for lagging learners. Runs on the snapshot thread.
    ///
    /// @throws StorageFailure if the purge fails; the log is not affected
    public void purge(int retainCount) {
        try {
            Purge purge = new Purge(disk, snapshotDirectory, logDirectory, settings.maxRecordBytes(), retainCount)
                    .keepingHistory();
            int rewritesBefore;
            synchronized (renameLock) {
                rewritesBefore = historyRewrites;
            }
            purge.verify();
            synchronized (renameLock) {
                if (historyRewrites == rewritesBefore) {
                    List<Path> purged = purge.execute();
                    if (!purged.isEmpty()) {
                        LOG.info("Purged {} files that newer snapshots make obsolete", purged.size());
                    }
                }
            }
        } catch (IOException failure) {
            throw new StorageFailure(Kind.SNAPSHOT, "cannot purge " + snapshotDirectory, failure);
        }
    }

    /// Flushes the log and unlocks the directories.
    @Override
    public void close() {
        try {
            if (!log.hasFailed()) {
                log.stop();
            }
        } finally {
            unlock();
        }
    }

    private void unlock() {
        for (Closeable lock : locks) {
            try {
                lock.close();
            } catch (IOException failure) {
                LOG.warn("Cannot release the lock on a data directory", failure);
            }
        }
        locks.clear();
    }

    Disk disk() {
        return disk;
    }

    Path snapshotDirectory() {
        return snapshotDirectory;
    }

    Path logDirectory() {
        return logDirectory;
    }

    StorageSettings settings() {
        return settings;
    }
}
