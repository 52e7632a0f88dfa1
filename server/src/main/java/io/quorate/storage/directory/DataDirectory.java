package io.quorate.storage.directory;

import io.quorate.model.Invariant;
import io.quorate.model.Zxid;
import io.quorate.protocol.snapshot.SnapshotSource;
import io.quorate.storage.Disk;
import io.quorate.storage.ForeignFiles;
import io.quorate.storage.StorageFailure;
import io.quorate.storage.StorageFailure.Kind;
import io.quorate.storage.directory.SnapshotInstallation.OldFiles;
import io.quorate.storage.log.LogFile;
import io.quorate.storage.log.TxnLog;
import io.quorate.storage.snapshot.SnapshotExport;
import io.quorate.storage.snapshot.SnapshotFile;
import io.quorate.storage.snapshot.SnapshotForm;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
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

    /// The directory below dataDir and dataLogDir that holds the files.
    public static final String VERSION_DIRECTORY = "version-2";

    public static final String LOCK = "quorate.lock";

    /// The name of {@link #forkFile}.
    public static final String FORK = "fork";

    /// Prefix of a file that is still being written. ZooKeeper ignores such files.
    public static final String UNFINISHED_PREFIX = ForeignFiles.UNFINISHED_PREFIX;

    private final Disk disk;
    private final Path snapshotDirectory;
    private final Path logDirectory;

    private final InitializeFiles initializeFiles;
    private final StorageSettings settings;
    private final TxnLog log;
    private final EpochFiles epochs;
    private final StartTimes startTimes;
    private final PeerTxnLimitsFile peerTxnLimits;
    private final RejoinFiles rejoinFiles;
    private final ChecksummedFile forkFile;
    private final ProgressFile progress;
    private final LostWrites lostWrites;
    private final HistoryEnd historyEnd;
    private final DirectoryLocks locks;

    /// Held while files are renamed or deleted. Appending to the log does not need it.
    private final Object renameLock = new Object();

    /// How often the history has been truncated or replaced. Guarded by `renameLock`.
    private int historyRewrites;

    /// Damage in the snapshot of an interrupted installation. {@link #load} reports it.
    private @Nullable StorageFailure damagedInstallation;

    /// Not null while unusable files are in place.
    private volatile @Nullable Damage damage;

    /// The disk for loading, truncating and installing.
    private Disk rewriteDisk;

    private boolean declaredNew;
    private boolean checksCompleteness;
    private boolean trustsHistory;

    /// @param firstSnapshot writes the empty state, from which a leader's DIFF starts
    private record Damage(String problem, TxnLog.Precondition firstSnapshot) {}

    private DataDirectory(Disk disk, Path dataDir, Path logDir, StorageSettings settings) {
        this.disk = disk;
        this.rewriteDisk = disk;
        this.snapshotDirectory = dataDir.resolve(VERSION_DIRECTORY);
        this.logDirectory = logDir.resolve(VERSION_DIRECTORY);
        this.initializeFiles = new InitializeFiles(disk, List.of(dataDir, logDir));
        this.settings = settings;
        this.log = new TxnLog(disk, logDirectory, settings, () -> historyEnd().advance(true));
        this.epochs = new EpochFiles(disk, snapshotDirectory);
        this.startTimes = new StartTimes(new NumberFile(disk, snapshotDirectory, StartTimes.NAME));
        this.peerTxnLimits =
                new PeerTxnLimitsFile(new ChecksummedFile(disk, snapshotDirectory, PeerTxnLimitsFile.NAME));
        this.rejoinFiles = new RejoinFiles(disk, snapshotDirectory);
        this.forkFile = new ChecksummedFile(disk, snapshotDirectory, FORK);
        this.progress = new ProgressFile(disk, snapshotDirectory.resolve(ProgressFile.NAME));
        this.lostWrites = new LostWrites(this, disk, snapshotDirectory);
        this.historyEnd = new HistoryEnd(disk, snapshotDirectory, log::durable);
        this.locks = new DirectoryLocks(disk, settings.autocreateDirectories());
    }

    /// Locks both directories for this process and completes any operation that a crash interrupted.
    ///
    /// @throws StorageFailure if a directory cannot be used, or another process uses it
    public static DataDirectory open(Disk disk, Path dataDir, Path logDir, StorageSettings settings) {
        Path data = DirectoryPaths.absolute(dataDir);
        Path log = DirectoryPaths.absolute(logDir);
        DataDirectory opened = new DataDirectory(disk, data, log, settings);
        try {
            opened.locks.acquire(opened.snapshotDirectory, opened.logDirectory);
            new ParkedLogs(opened).restore();
            opened.finishInterrupted();
            return opened;
        } catch (IOException | RuntimeException failure) {
            opened.locks.release();
            throw failure instanceof RuntimeException known
                    ? known
                    : new StorageFailure(Kind.DIRECTORY, "cannot use " + data + " and " + log, failure);
        }
    }

    private void finishInterrupted() throws IOException {
        OptionalInt settingAside = rejoinFiles.loadMarker();
        if (settingAside.isPresent()) {
            // The marker may not be durable yet.
            disk.syncDirectory(snapshotDirectory);
            finish(new SetAside(this, settingAside.getAsInt()));
        }
        try {
            SnapshotInstallation.finishInterrupted(this);
        } catch (StorageFailure failure) {
            if (!failure.isDamage()) {
                throw failure;
            }
            damagedInstallation = failure;
        }
        for (Path directory : directories()) {
            for (String name : disk.list(directory)) {
                if (name.startsWith(UNFINISHED_PREFIX)) {
                    disk.delete(directory.resolve(name));
                }
            }
        }
    }

    /// Loads the state from disk, at startup and after {@link #truncate}. Afterwards the log accepts appends.
    ///
    /// @throws StorageFailure if the data is damaged or incomplete, or the log has a gap
    public <T extends SnapshotSource> RecoveredState<T> load(TreeLoader<T> loader) {
        if (damagedInstallation != null) {
            throw damagedInstallation;
        }
        log.stop();
        synchronized (renameLock) {
            try {
                return recover(new Recovery<>(this, loader));
            } catch (StorageFailure failure) {
                throw Diagnosis.ofLoad(this, failure);
            } catch (IOException failure) {
                throw Diagnosis.ofLoad(this, failure);
            }
        }
    }

    private <T extends SnapshotSource> RecoveredState<T> recover(Recovery<T> recovery) throws IOException {
        boolean initialized = initializeFiles.exist();
        if (initialized || (trustsHistory && historyEnd.isObsolete())) {
            historyEnd.clear();
        }
        if (trustsHistory && settings.autocreateDatabase() && rejoinMarker() == RejoinMarker.NONE) {
            DeletedHistory.forgetIn(this);
        }
        RecoveredState<T> loaded = recovery.load(initialized, historyEnd.read());
        if (trustsHistory) {
            epochs.raiseTo(loaded.lastLogged());
        }
        if (checksCompleteness && !initialized && rejoinMarker() == RejoinMarker.NONE) {
            epochs.checkAcceptedHasAllDigits();
            epochs.checkCurrentIsKnown(loaded.lastLogged());
            if (rosterFile().exists()) {
                epochs.checkCurrentHasAllDigits(loaded.lastLogged());
            }
        }
        epochs.load(loaded.lastLogged());
        if (initialized && (loaded.lastLogged().equals(Zxid.ZERO) || rejoinMarker() == RejoinMarker.OUTDATED)) {
            rejoinFiles.saveMarker(RejoinMarker.NONE);
        }
        declaredNew = initialized && rejoinMarker() == RejoinMarker.NONE;
        initializeFiles.delete();
        continueAfter(Zxid.max(loaded.lastLogged(), Zxid.ZERO));
        if (!loaded.mayVote()) {
            // At the next start, a log without a snapshot would look like a damaged directory.
            log.require(() -> recovery.writeFirstSnapshot(loaded.state()));
        }
        return loaded;
    }

    private void continueAfter(Zxid zxid) {
        log.continueAfter(zxid);
        historyEnd.resume();
    }

    /// Makes {@link #load} take a log that has lost its end, or a lost or cut epoch file, for damage. A member of
    /// an ensemble would otherwise vote with less than it has acknowledged.
    public void checkCompleteness() {
        checksCompleteness = true;
        if (settings.forceSync()) {
            historyEnd.enable(false);
        }
    }

    /// Makes {@link #load} go by the snapshots and logs alone, if they were deleted or replaced. A standalone ZooKeeper
    /// has no other files, so operators change only these. The server's own snapshots must still have their log.
    public void trustHistory() {
        trustsHistory = true;
        if (settings.forceSync()) {
            historyEnd.enable(true);
        }
    }

    boolean trustsHistory() {
        return trustsHistory;
    }

    /// Like {@link #load}, for a server that can get its history from the others. It also notices a log that has
    /// lost its end. After damage it returns an empty state, and {@link #damage} says why. Then the history must
    /// not be changed before {@link #setAside}.
    ///
    /// @throws StorageFailure if the files cannot be used for another reason than damage
    public <T extends SnapshotSource> RecoveredState<T> loadToleratingDamage(TreeLoader<T> loader) {
        checkCompleteness();
        try {
            return load(loader);
        } catch (StorageFailure failure) {
            if (!failure.isDamage()) {
                throw failure;
            }
            T empty = loader.empty();
            damage = new Damage(
                    String.valueOf(failure.getMessage()), () -> new Recovery<>(this, loader).writeFirstSnapshot(empty));
            try {
                epochs.loadWithoutHistory();
            } catch (IOException other) {
                throw Diagnosis.ofLoad(this, other);
            }
            return new RecoveredState<>(empty, List.of(), Zxid.UNKNOWN, false, 0);
        }
    }

    /// Why the files in place are unusable; null if they are not. Any thread may ask.
    public @Nullable String damage() {
        Damage known = damage;
        return known == null ? null : known.problem();
    }

    /// Whether the files are neither damaged nor about to be completed by a leader. Any thread may ask.
    public boolean isWhole() {
        return damage == null && rejoinMarker() == RejoinMarker.NONE;
    }

    private void checkNotDamaged() {
        Invariant.check(damage == null, "the damaged files in %s have not been set aside", snapshotDirectory);
    }

    /// Takes the damaged history out of use, durably; see {@link SetAside}. Afterwards the directory is empty, has the
    /// marker {@link RejoinMarker#EMPTY}, and accepts a leader's txns or snapshot. The marker is written first, and
    /// the next start completes what a crash interrupts.
    public void setAside() {
        Damage known = Invariant.requireNonNull(damage, "%s has no damaged files", snapshotDirectory);
        long promised = epochs.accepted();
        synchronized (renameLock) {
            try {
                historyRewrites++;
                // It would declare the emptied directory new.
                initializeFiles.delete();
                SetAside files = SetAside.next(this);
                rejoinFiles.markSettingAside(files.number());
                finish(files);
                epochs.load(Zxid.UNKNOWN);
            } catch (IOException failure) {
                throw new StorageFailure(Kind.DIRECTORY, "cannot set aside the files in " + directories(), failure);
            }
            epochs.save(Math.max(promised, epochs.accepted()), epochs.current());
            continueAfter(Zxid.ZERO);
            log.require(known.firstSnapshot());
            damagedInstallation = null;
            damage = null;
        }
    }

    private void finish(SetAside files) throws IOException {
        historyEnd.clear();
        files.addHistory();
        rejoinFiles.saveMarker(RejoinMarker.EMPTY);
        LOG.warn("Set the damaged history aside as {}* in {}", files.prefix(), directories());
    }

    /// Whether the last {@link #load} has found and honored the file `initialize`.
    public boolean wasDeclaredNew() {
        return declaredNew;
    }

    /// Any thread may ask.
    public RejoinMarker rejoinMarker() {
        return rejoinFiles.marker();
    }

    /// Returns once the marker, or its removal, is durable.
    public void saveRejoin(RejoinMarker marker) {
        checkNotDamaged();
        if (marker == RejoinMarker.NONE) {
            // A leader without txns has sent nothing, and epochs alone would look like lost data.
            log.establishPrecondition();
        }
        rejoinFiles.saveMarker(marker);
        if (marker == RejoinMarker.NONE) {
            SetAside.deleteAllBut(this, SetAside.RETAINED);
        }
    }

    /// Holds the replica's `Roster`, on which storage must not depend.
    public ChecksummedFile rosterFile() {
        return rejoinFiles.roster();
    }

    /// Holds the name and the base of a history that this server has begun without a quorum.
    public ChecksummedFile forkFile() {
        return forkFile;
    }

    public ProgressFile progress() {
        return progress;
    }

    public LostWrites lostWrites() {
        return lostWrites;
    }

    /// @param listener runs after each disk operation of a truncation, an installation or a load; must not block
    public void reportProgressTo(Runnable listener) {
        rewriteDisk = new ProgressDisk(disk, listener);
    }

    public TxnLog log() {
        return log;
    }

    public EpochFiles epochs() {
        return epochs;
    }

    /// The largest txn that each server of the ensemble can read.
    public PeerTxnLimitsFile peerTxnLimits() {
        return peerTxnLimits;
    }

    /// Records this start on disk, durably, and returns its time, which is later than that of all earlier starts.
    ///
    /// @param wallMillis the current wall-clock time
    /// @return milliseconds since 1970; may be ahead of the clock
    public long recordStart(long wallMillis) {
        return startTimes.recordStart(wallMillis);
    }

    /// Writes a snapshot of a fully committed state, durably. Runs on the snapshot thread.
    ///
    /// @return false if the snapshot was discarded, because the history was truncated or replaced meanwhile
    /// @throws StorageFailure if the snapshot cannot be written; the log is not affected
    public boolean writeSnapshot(SnapshotSource source) {
        boolean isWritten = SnapshotWriter.write(this, snapshotAt(source.zxid()), source, historyRewrites());
        historyEnd.markStale();
        return isWritten;
    }

    SnapshotFile snapshotAt(Zxid zxid) {
        SnapshotForm form = settings.snapshots();
        return SnapshotFile.named(snapshotDirectory, zxid, form.compression());
    }

    /// Writes a snapshot like {@link #writeSnapshot} and opens it for reading. Runs on the snapshot thread.
    ///
    /// @throws IOException if the history was truncated or replaced meanwhile
    /// @throws StorageFailure if the snapshot cannot be written; the log is not affected
    public SnapshotExport export(SnapshotSource source) throws IOException {
        Path path = snapshotAt(source.zxid()).path();
        if (!writeSnapshot(source)) {
            throw new IOException("the history was replaced meanwhile");
        }
        return new SnapshotExport(String.valueOf(path.getFileName()), disk.size(path), disk.read(path, 0));
    }

    /// Replaces all snapshots and logs with a snapshot of `source`, durably. The files of a superseded history,
    /// and those with {@link LostWrites}, are kept as by {@link #replaceState}; all others within {@link
    /// KeptSetLimits}.
    public void installSnapshot(SnapshotSource source) {
        boolean isKept = lostWrites.takeKeptBy(source.zxid()) || rejoinMarker() == RejoinMarker.SUPERSEDED;
        install(source, isKept ? OldFiles.REPLACED : OldFiles.PREVIOUS);
    }

    /// Like {@link #installSnapshot}, but keeps the old files until the operator deletes them; see
    /// {@link SnapshotInstallation}.
    public void replaceState(SnapshotSource source) {
        install(source, OldFiles.REPLACED);
    }

    private void install(SnapshotSource source, OldFiles oldFiles) {
        checkNotDamaged();
        log.stop();
        new KeptSetLimits(this).makeRoom();
        epochs.adoptAround(source.zxid().epoch(), () -> replaceFiles(source, oldFiles));
    }

    private void replaceFiles(SnapshotSource source, OldFiles oldFiles) {
        try {
            SnapshotInstallation installation = new SnapshotInstallation(this, snapshotAt(source.zxid()), oldFiles);
            Path written = installation.write(source);
            synchronized (renameLock) {
                historyRewrites++;
                installation.install(written);
                continueAfter(source.zxid());
            }
        } catch (IOException failure) {
            throw new StorageFailure(Kind.SNAPSHOT, "cannot install the snapshot at " + source.zxid(), failure);
        }
    }

    /// Moves all txns after `zxid` to a {@link KeptSet}, durably. The caller must call {@link #load} next.
    ///
    /// @throws MissingZxidException if `zxid` is not in the history; nothing has changed, and the log remains
    ///     usable
    public void truncate(Zxid zxid) throws MissingZxidException {
        truncate(zxid, true);
    }

    /// @param loadsNext false if the caller has the state at `zxid`, and has appended all later txns itself
    public void truncate(Zxid zxid, boolean loadsNext) throws MissingZxidException {
        checkNotDamaged();
        log.stop();
        synchronized (renameLock) {
            try {
                Truncation truncation = new Truncation(this, zxid);
                try {
                    if (loadsNext || !truncation.removesOnlyTxns()) {
                        truncation.check();
                    }
                } catch (MissingZxidException missing) {
                    log.resume();
                    throw missing;
                }
                historyRewrites++;
                historyEnd.clear();
                truncation.execute();
                continueAfter(zxid);
            } catch (IOException failure) {
                throw new StorageFailure(Kind.TRUNCATION, "cannot truncate the log to " + zxid, failure);
            }
        }
    }

    /// Deletes the files that the newest `retainCount` readable snapshots make obsolete, but keeps some older
    /// logs for lagging learners. Runs on the snapshot thread.
    ///
    /// @throws StorageFailure if the purge fails; the log is not affected
    public void purge(int retainCount) {
        if (damage == null) {
            newPurge(retainCount).keepingHistory().executeIn(this);
        }
    }

    Purge newPurge(int retainCount) {
        return new Purge(disk, snapshotDirectory, logDirectory, settings.maxRecordBytes(), retainCount);
    }

    /// Any thread may ask.
    public HistoryListing listHistory() throws IOException {
        synchronized (renameLock) {
            Zxid durable = log.durable();
            List<LogFile> logs = LogFile.in(disk, logDirectory);
            logs.removeIf(file -> file.first().isAfter(durable));
            return new HistoryListing(historyRewrites, durable, SnapshotFile.in(disk, snapshotDirectory), logs);
        }
    }

    int historyRewrites() {
        synchronized (renameLock) {
            return historyRewrites;
        }
    }

    interface Renaming {
        void run() throws IOException;
    }

    /// Renames or deletes files, if {@link #historyRewrites} is still `rewrites`.
    boolean unlessRewritten(int rewrites, Renaming renaming) throws IOException {
        synchronized (renameLock) {
            if (historyRewrites == rewrites) {
                renaming.run();
            }
            return historyRewrites == rewrites;
        }
    }

    List<SmallFile> smallFiles() {
        return Stream.of(
                        epochs.files(), rejoinFiles.files(), List.of(startTimes.file(), peerTxnLimits.file(), forkFile))
                .flatMap(List::stream)
                .toList();
    }

    /// Flushes the log and unlocks the directories.
    @Override
    public void close() {
        try {
            if (!log.hasFailed()) {
                log.stop();
                historyEnd.advance(true);
            }
        } finally {
            historyEnd.suspend();
            locks.release();
        }
    }

    public Disk disk() {
        return disk;
    }

    Disk rewriteDisk() {
        return rewriteDisk;
    }

    public Path snapshotDirectory() {
        return snapshotDirectory;
    }

    public Path logDirectory() {
        return logDirectory;
    }

    /// Both directories, or the one if they are the same.
    List<Path> directories() {
        return Stream.of(snapshotDirectory, logDirectory).distinct().toList();
    }

    HistoryEnd historyEnd() {
        return historyEnd;
    }

    public StorageSettings settings() {
        return settings;
    }
}
