package io.quorate.storage.directory;

import io.quorate.model.ShellWord;
import io.quorate.model.Zxid;
import io.quorate.protocol.MalformedException;
import io.quorate.protocol.snapshot.SnapshotSource;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.protocol.txn.TxnCodec;
import io.quorate.protocol.txn.TxnDigest;
import io.quorate.storage.Disk;
import io.quorate.storage.StorageFailure;
import io.quorate.storage.log.LogFile;
import io.quorate.storage.log.LogReader.Entry;
import io.quorate.storage.log.LogRepair;
import io.quorate.storage.log.LogReplayer;
import io.quorate.storage.snapshot.SnapshotFile;
import io.quorate.storage.snapshot.SnapshotForm;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Rebuilds the state from the newest readable snapshot and the log after it.
///
/// Recovery falls back from a damaged snapshot to an older one only if the log contains the zxid of the damaged
/// one. A snapshot from a leader has no such fallback: the log before it may belong to a different history.
final class Recovery<T extends SnapshotSource> {
    private static final Logger LOG = LoggerFactory.getLogger(Recovery.class);

    /// How many snapshots are tried, as in ZooKeeper.
    private static final int MAX_SNAPSHOTS = 100;

    private final Disk disk;
    private final Path snapshotDirectory;
    private final Path logDirectory;
    private final StorageSettings settings;
    private final TreeLoader<T> loader;
    private final boolean isRejoining;
    private final boolean isStandalone;

    Recovery(DataDirectory data, TreeLoader<T> loader) {
        this.disk = data.rewriteDisk();
        this.snapshotDirectory = data.snapshotDirectory();
        this.logDirectory = data.logDirectory();
        this.settings = data.settings();
        this.loader = loader;
        this.isRejoining = data.rejoinMarker() != RejoinMarker.NONE;
        this.isStandalone = data.trustsHistory();
    }

    /// @param declaredNew whether the operator has declared that an empty directory starts a new ensemble
    /// @param knownEnd the history must reach this zxid; see {@link HistoryEnd}
    RecoveredState<T> load(boolean declaredNew, Zxid knownEnd) throws IOException {
        new LogRepair(disk, logDirectory, settings).repair(knownEnd);
        RecoveredState<T> loaded = loadRepaired(declaredNew, knownEnd);
        checkReaches(loaded.lastLogged(), knownEnd);
        return loaded;
    }

    private void checkReaches(Zxid last, Zxid knownEnd) {
        if (!knownEnd.isAfter(Zxid.max(last, Zxid.ZERO))) {
            return;
        }
        String problem = "the log in " + logDirectory + " ends at " + last + ", but had reached " + knownEnd
                + ": its newest txns are missing";
        Path initialize = snapshotDirectory.resolveSibling(InitializeFiles.NAME);
        // A standalone server cannot heal, and needs no recovery to go on.
        throw isStandalone
                ? new StorageFailure(
                        StorageFailure.Kind.DIRECTORY,
                        problem + ". Put the files log.* back. If they are lost, run `touch "
                                + ShellWord.quoted(initialize) + "`: this server then loses these writes")
                : StorageFailure.unusable(
                        problem + " (if you have removed them on purpose, create the file " + initialize + ")");
    }

    private RecoveredState<T> loadRepaired(boolean declaredNew, Zxid knownEnd) throws IOException {
        List<LogFile> logs = LogFile.in(disk, logDirectory);
        // An earlier process may have created files without syncing the directory.
        disk.syncDirectory(logDirectory);
        disk.syncDirectory(snapshotDirectory);

        List<Zxid> damaged = new ArrayList<>();
        List<String> problems = new ArrayList<>();
        List<SnapshotFile> candidates = finishedSnapshots();
        for (SnapshotFile snapshot : candidates) {
            T state;
            try {
                snapshot.read(disk, settings.maxRecordBytes(), loader.begin());
                state = loader.build(snapshot.zxid());
            } catch (MalformedException | IOException failure) {
                LOG.warn("The snapshot {} cannot be read: {}", snapshot, String.valueOf(failure.getMessage()));
                damaged.add(snapshot.zxid());
                problems.add(snapshot + ": " + failure.getMessage());
                continue;
            }
            return replay(state, snapshot.zxid(), logs, damaged);
        }
        if (!candidates.isEmpty()) {
            throw StorageFailure.unusable("none of the snapshots in " + snapshotDirectory
                    + " can be read; the newest is " + problems.getFirst());
        }
        return logs.isEmpty() ? startEmpty(declaredNew, knownEnd) : replayWithoutSnapshot(logs);
    }

    private List<SnapshotFile> finishedSnapshots() throws IOException {
        List<SnapshotFile> finished = new ArrayList<>();
        SnapshotFile newestUnfinished = null;
        for (SnapshotFile snapshot : SnapshotFile.in(disk, snapshotDirectory)) {
            if (finished.size() == MAX_SNAPSHOTS) {
                break;
            }
            boolean isFinished;
            try {
                isFinished = snapshot.isComplete(disk);
            } catch (NoSuchFileException gone) {
                if (finished.isEmpty()) {
                    throw gone;
                }
                // An external purge has just deleted an older snapshot.
                continue;
            }
            if (isFinished) {
                finished.add(snapshot);
            } else {
                LOG.warn("The snapshot {} is incomplete and is ignored", snapshot);
                if (newestUnfinished == null) {
                    newestUnfinished = snapshot;
                }
            }
        }
        if (finished.isEmpty()
                && newestUnfinished != null
                && !newestUnfinished.zxid().equals(Zxid.ZERO)) {
            throw StorageFailure.unusable("none of the snapshots in " + snapshotDirectory
                    + " is complete; the newest is " + newestUnfinished);
        }
        return finished;
    }

    /// Handles a directory with neither a snapshot nor a log.
    private RecoveredState<T> startEmpty(boolean declaredNew, Zxid knownEnd) throws IOException {
        T state = loader.empty();
        boolean mayVote = declaredNew || (settings.autocreateDatabase() && !isRejoining);
        if (mayVote && !isRejoining) {
            checkNoDataLoss();
        }
        checkReaches(Zxid.ZERO, knownEnd);
        if (!mayVote) {
            LOG.warn(
                    "{} is empty and was not declared new: this server votes only after a leader has synchronized it",
                    snapshotDirectory);
            return new RecoveredState<>(state, List.of(), Zxid.UNKNOWN, false, 0);
        }
        writeFirstSnapshot(state);
        return new RecoveredState<>(state, List.of(), Zxid.ZERO, true, 0);
    }

    /// A server writes its first snapshot before it accepts an epoch. So an accepted epoch without a history
    /// means data loss, and such a server could win an election with an empty state.
    private void checkNoDataLoss() throws IOException {
        long promised = EpochFiles.highest(disk, snapshotDirectory);
        if (promised > 0) {
            throw StorageFailure.unusable(
                    "there is neither a snapshot in " + snapshotDirectory + " nor a log in " + logDirectory
                            + ", although this server has accepted epoch " + promised + ": its data is lost; to start"
                            + " it empty, delete " + EpochFiles.ACCEPTED + " and " + EpochFiles.CURRENT + " as well");
        }
    }

    private RecoveredState<T> replayWithoutSnapshot(List<LogFile> logs) throws IOException {
        if (!settings.trustEmptySnapshot()) {
            throw StorageFailure.unusable(
                    "there is no snapshot in " + snapshotDirectory + " although " + logs.getFirst()
                            + " exists; if the data is from ZooKeeper before 3.5.3, start once with"
                            + " zookeeper.snapshot.trust.empty=true; otherwise check dataDir, and that its disk is mounted");
        }
        T state = loader.empty();
        RecoveredState<T> loaded = replay(state, Zxid.ZERO, logs, List.of());
        // The next start then finds a snapshot. It is empty, and the log has all txns.
        writeFirstSnapshot(state);
        return loaded;
    }

    /// Writes the snapshot at zxid 0, from which the log starts.
    void writeFirstSnapshot(T state) throws IOException {
        SnapshotForm form = settings.snapshots();
        Path first = SnapshotFile.named(snapshotDirectory, Zxid.ZERO, form.compression())
                .path();
        Path unfinished = snapshotDirectory.resolve(DataDirectory.UNFINISHED_PREFIX + first.getFileName());
        SnapshotFile.write(disk, unfinished, state, form);
        disk.rename(unfinished, first);
        disk.syncDirectory(snapshotDirectory);
    }

    private RecoveredState<T> replay(T state, Zxid base, List<LogFile> logs, List<Zxid> damaged) throws IOException {
        Replay replay = new Replay(state, base, damaged);
        Zxid last = new LogReplayer(disk, logs, settings.maxRecordBytes(), base, replay).replay();
        if (!replay.damagedNotReached.isEmpty()) {
            throw StorageFailure.unusable("snapshot."
                    + Long.toHexString(replay.damagedNotReached.getFirst().value()) + " in " + snapshotDirectory
                    + " is damaged, and the log after the older snapshot at " + base + " does not reach it");
        }
        List<LoggedTxn> recent = replay.recent(last);
        compareDigests(replay.state, recent);
        return new RecoveredState<>(loader.finish(replay.state), recent, last, true, replay.txns);
    }

    /// Compares the tree with the digest that the leader stored in the last txn. A mismatch is only a warning,
    /// because ZooKeeper servers may have diverged long ago.
    private void compareDigests(T state, List<LoggedTxn> recent) {
        TxnDigest expected = recent.isEmpty() ? null : recent.getLast().digest();
        if (expected != null && expected.contradicts(state.digest())) {
            LOG.warn(
                    "The tree after {} has the digest {}, expected {} as on the leader: this server's state differs"
                            + " from that of its peers",
                    recent.getLast().zxid(),
                    Long.toHexString(state.digest().treeDigest()),
                    Long.toHexString(expected.treeDigest()));
        }
    }

    private final class Replay implements LogReplayer.Visitor {
        private final Zxid base;
        private final RecentEntries recent = new RecentEntries(settings.recentTxns());
        private final List<Zxid> damagedNotReached;
        private T state;
        private Zxid lastCovered = Zxid.ZERO;
        private long txns;

        Replay(T state, Zxid base, List<Zxid> damaged) {
            this.state = state;
            this.base = base;
            this.damagedNotReached = new ArrayList<>(damaged);
        }

        /// Txns that the snapshot covers are useful to learners if they lead up to the snapshot. That is
        /// certain only within the snapshot's epoch: the last txns of an earlier epoch may be uncommitted.
        @Override
        public void covered(Entry entry) {
            // The replay does not need these txns, so it accepts a file that is missing or cut short among them.
            if (entry.zxid().isAfter(lastCovered.next())) {
                recent.clear();
            }
            lastCovered = Zxid.max(lastCovered, entry.zxid());
            if (entry.zxid().epoch() == base.epoch()) {
                recent.add(entry);
            } else {
                recent.clear();
            }
        }

        @Override
        public void txn(Entry entry) {
            if (txns == 0 && !lastCovered.equals(base)) {
                recent.clear();
            }
            LoggedTxn txn = TxnCodec.decode(entry.bytes());
            recent.add(entry);
            damagedNotReached.remove(txn.zxid());
            state = loader.apply(state, txn);
            txns++;
        }

        @Override
        public boolean isDuplicate(Entry entry) {
            return recent.contains(entry);
        }

        /// Decodes only the txns that remain at the end: the snapshot of a large tree covers millions.
        List<LoggedTxn> recent(Zxid last) {
            List<LoggedTxn> decoded = new ArrayList<>();
            for (Entry entry : recent.list()) {
                try {
                    decoded.add(TxnCodec.decode(entry.bytes()));
                } catch (MalformedException malformed) {
                    // The txn was not replayed, so the only loss is that learners cannot get it from this server.
                    LOG.warn(
                            "The txn {} in the log cannot be read; the snapshot at {} already includes it: {}",
                            entry.zxid(),
                            base,
                            String.valueOf(malformed.getMessage()));
                    decoded.clear();
                }
            }
            return !decoded.isEmpty() && decoded.getLast().zxid().equals(last) ? List.copyOf(decoded) : List.of();
        }
    }
}
