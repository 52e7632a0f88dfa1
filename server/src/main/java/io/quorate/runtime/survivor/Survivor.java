package io.quorate.runtime.survivor;

import io.quorate.model.Invariant;
import io.quorate.model.ServerId;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.HistorySummary;
import io.quorate.protocol.peer.Lineage;
import io.quorate.protocol.txn.Txn;
import io.quorate.protocol.txn.TxnHeader;
import io.quorate.replica.Roster;
import io.quorate.replica.voting.Answer;
import io.quorate.runtime.disk.ForkFile;
import io.quorate.runtime.disk.ReadableHistory;
import io.quorate.runtime.disk.RosterFile;
import io.quorate.storage.Disk;
import io.quorate.storage.StorageFailure;
import io.quorate.storage.StorageFailure.Kind;
import io.quorate.storage.directory.DataDirectory;
import io.quorate.storage.directory.EpochFiles;
import io.quorate.storage.directory.NumberFile;
import io.quorate.storage.directory.RecoveryMarker;
import io.quorate.storage.directory.RecoveryNote;
import io.quorate.storage.directory.RejoinMarker;
import io.quorate.storage.directory.SnapshotInstallation;
import io.quorate.storage.directory.StorageSettings;
import io.quorate.storage.inspection.Inspection;
import io.quorate.storage.log.LogFile;
import io.quorate.storage.snapshot.SnapshotFile;
import io.quorate.tree.Tree;
import io.quorate.tree.TtlForms;
import io.quorate.zab.quorum.EnsembleConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// The files of a stopped server from which an ensemble continues after it has lost its majority.
///
/// {@link #open} locks the directories and reads them; only {@link #recover} changes them. After a crash in
/// `recover`, the files are unchanged, or have a {@link RecoveryMarker} until both calls are repeated.
public final class Survivor implements AutoCloseable {

    /// What the command knows about the ensemble.
    ///
    /// @param members the configuration before the recovery
    /// @param seenEpoch the highest current epoch of another member; 0 if there is none
    /// @param seenIds the history ids that the other members have reported
    public record Ensemble(ServerId self, EnsembleConfig members, long seenEpoch, List<Long> seenIds) {
        private boolean hasOtherMembers() {
            return members.members().size() > 1;
        }
    }

    private final Disk disk;
    private final Path snapshots;
    private final DataDirectory directory;
    private final RecoveryMarker marker;
    private final ReadableHistory history;
    private final long interruptedEpoch;
    private final long currentEpoch;
    private final long highestEpoch;
    private final Lineage lineage;
    private final boolean isRejoining;
    private final boolean isInterrupted;
    private final boolean isRefused;

    private Survivor(DataDirectory directory, ReadableHistory history) throws IOException {
        disk = directory.disk();
        snapshots = directory.snapshotDirectory();
        this.history = history;
        this.directory = directory;
        marker = new RecoveryMarker(disk, snapshots);
        interruptedEpoch = marker.epoch();
        Inspection inspection = new Inspection(disk, directory.settings().maxRecordBytes());
        long lastEpoch = history.tree().zxid().epoch();
        // A damaged history may lack the txns with which its current epoch began.
        currentEpoch = history.damage().isEmpty()
                ? Math.max(
                        lastEpoch, inspection.currentEpoch(snapshots).number().orElse(0))
                : lastEpoch;
        lineage = ForkFile.rosterOf(directory, currentEpoch).lineage();
        isRejoining = directory.rejoinMarker() != RejoinMarker.NONE;
        isInterrupted = marker.exists();
        isRefused =
                UnusedRecovery.in(directory).filter(UnusedRecovery::isRefused).isPresent();
        long highest = Math.max(Math.max(currentEpoch, interruptedEpoch), lineage.recoveredEpoch());
        highest = Math.max(highest, inspection.acceptedEpoch(snapshots).number().orElse(0));
        for (LogFile log : LogFile.in(disk, directory.logDirectory())) {
            highest = Math.max(highest, log.first().epoch());
        }
        for (SnapshotFile snapshot : SnapshotFile.in(disk, snapshots)) {
            highest = Math.max(highest, snapshot.zxid().epoch());
        }
        highestEpoch = highest;
    }

    /// @throws StorageFailure if a server uses the directories, or they cannot be read
    public static Survivor open(Disk disk, Path dataDir, Path logDir, StorageSettings settings, TtlForms forms) {
        DataDirectory directory = DataDirectory.open(disk, dataDir, logDir, settings);
        Survivor survivor = null;
        try {
            survivor = new Survivor(directory, ReadableHistory.read(disk, dataDir, logDir, settings, forms));
            return survivor;
        } catch (IOException failure) {
            throw new StorageFailure(Kind.DIRECTORY, "cannot read " + directory.snapshotDirectory(), failure);
        } finally {
            if (survivor == null) {
                directory.close();
            }
        }
    }

    /// Includes the txns that were logged, but perhaps never committed.
    public ReadableHistory history() {
        return history;
    }

    public Lineage lineage() {
        return lineage;
    }

    /// The readable history, to compare it with those of the other servers.
    public Answer answer(ServerId self) {
        return new Answer(
                self,
                HistorySummary.ofVote(currentEpoch, history.tree().zxid()),
                lineage,
                false,
                directory.progress().read().epochs());
    }

    /// With the last zxid, this ranks the history as an election does.
    public long currentEpoch() {
        return currentEpoch;
    }

    /// The highest epoch that any file names.
    public long highestEpoch() {
        return highestEpoch;
    }

    /// Whether the server would vote with this history if it were started.
    public boolean mayVote() {
        return !isRejoining && !isInterrupted && !isRefused && history.damage().isEmpty();
    }

    /// Whether an earlier recovery has left its {@link RecoveryMarker}.
    public boolean isInterrupted() {
        return isInterrupted;
    }

    /// Whether the server has refused its first start after the recovery at {@link #currentEpoch}.
    public boolean isRefused() {
        return isRefused;
    }

    /// The epoch for {@link #recover}.
    ///
    /// @param knownElsewhere the highest epoch that other servers have reported; 0 if there is none
    public long nextEpoch(ServerId self, long knownElsewhere) {
        return interruptedEpoch == highestEpoch && interruptedEpoch > knownElsewhere
                ? interruptedEpoch
                : RecoveryEpochs.above(Math.max(highestEpoch, knownElsewhere), self);
    }

    /// The beginning of the names under which a recovery at `epoch` keeps the old files.
    public static String keptPrefix(long epoch) {
        return SnapshotInstallation.keptPrefix(Zxid.startOf(epoch));
    }

    /// Makes the readable history the state at the start of `epoch`, durably. Call it once.
    ///
    /// @param saveMembers writes the configuration, durably; see {@link RecoveredMembers}
    /// @throws StorageFailure if a file cannot be written
    public void recover(long epoch, Ensemble ensemble, long wallMillis, Runnable saveMembers) {
        Invariant.check(
                epoch > highestEpoch || (epoch == highestEpoch && epoch == interruptedEpoch),
                "a recovery at epoch %s after epoch %s",
                epoch,
                highestEpoch);
        Zxid start = Zxid.startOf(epoch);
        try {
            marker.write(epoch);
            new RosterFile(directory.rosterFile()).write(Roster.of(lineageAt(epoch, ensemble, wallMillis)));
            for (RecoveryNote note : RecoveryNote.values()) {
                note.remove(directory);
            }
            if (ensemble.members().isObserver(ensemble.self())) {
                RecoveryNote.OF_OBSERVER.write(directory, epoch);
            }
            directory.forkFile().delete();
            directory.progress().delete();
            replaceEpoch(EpochFiles.ACCEPTED, epoch);
            if (!history.tree().zxid().equals(start)) {
                keepDamagedInstallation(epoch);
                directory.replaceState(withoutSessions(history.tree(), start, wallMillis));
            }
            replaceEpoch(EpochFiles.CURRENT, epoch);
            directory.saveRejoin(RejoinMarker.NONE);
            saveMembers.run();
            marker.remove();
        } catch (IOException failure) {
            throw new StorageFailure(Kind.DIRECTORY, "cannot write to " + snapshots, failure);
        }
    }

    /// Only the recovery of a voter overrules other servers. It replaces all that the survivor's history has replaced.
    private Lineage lineageAt(long epoch, Ensemble ensemble, long wallMillis) {
        long seed = 31 * wallMillis + epoch;
        if (!ensemble.hasOtherMembers() || !ensemble.members().isVoter(ensemble.self())) {
            return Lineage.begin(Lineage.Origin.SEED, epoch, seed);
        }
        Lineage.Ancestry earlier = lineage.ancestry();
        // No server has had the id of a recovery that was interrupted.
        boolean isRepeated = isInterrupted && earlier.recoveredEpoch() == interruptedEpoch;
        List<Long> replaced = new ArrayList<>(isRepeated ? earlier.formerIds() : lineage.ids());
        replaced.addAll(ensemble.seenIds());
        if (lineage.hasHadZooKeeper()) {
            replaced.add(0L);
        }
        return Lineage.begin(Lineage.Origin.RECOVERY, epoch, seed)
                .withAncestry(new Lineage.Ancestry(
                        replaced,
                        isRepeated ? earlier.partedAt() : history.tree().zxid(),
                        epoch,
                        Math.max(ensemble.seenEpoch(), isRepeated ? earlier.seenEpoch() : currentEpoch)));
    }

    /// Opening the directory has completed any installation that can be read.
    private void keepDamagedInstallation(long epoch) throws IOException {
        for (String name : disk.list(snapshots)) {
            if (SnapshotInstallation.isInProgress(name)) {
                disk.rename(snapshots.resolve(name), snapshots.resolve(keptPrefix(epoch) + name));
            }
        }
    }

    /// Keeps the old file, without which no server could start on the old history again.
    private void replaceEpoch(String name, long epoch) throws IOException {
        Path kept = snapshots.resolve(keptPrefix(epoch) + name);
        if (disk.exists(snapshots.resolve(name)) && !disk.exists(kept)) {
            disk.rename(snapshots.resolve(name), kept);
            disk.syncDirectory(snapshots);
        }
        new NumberFile(disk, snapshots, name).write(epoch);
    }

    /// No session may continue: the lost txns may have ended it, and given its locks to others.
    private static Tree withoutSessions(Tree tree, Zxid start, long wallMillis) {
        Set<SessionId> sessions = new TreeSet<>();
        tree.sessions().keys().forEach(sessions::add);
        tree.ephemeralOwners().forEach(sessions::add);
        Tree closed = tree;
        for (SessionId session : sessions) {
            closed = closed.apply(new TxnHeader(session, 0, start, wallMillis), new Txn.CloseSession(List.of()))
                    .tree();
        }
        return closed.withZxid(start);
    }

    /// Unlocks the directories.
    @Override
    public void close() {
        directory.close();
    }
}
