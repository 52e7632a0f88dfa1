package io.quorate.storage.inspection;

import io.quorate.model.Zxid;
import io.quorate.protocol.MalformedException;
import io.quorate.protocol.snapshot.SnapshotSink;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.protocol.txn.TxnCodec;
import io.quorate.protocol.txn.TxnDigest;
import io.quorate.storage.Disk;
import io.quorate.storage.ForeignFiles;
import io.quorate.storage.RealDisk;
import io.quorate.storage.StorageFailure;
import io.quorate.storage.directory.DataDirectory;
import io.quorate.storage.directory.EpochFiles;
import io.quorate.storage.directory.HistoryEnd;
import io.quorate.storage.directory.KeptSet;
import io.quorate.storage.directory.LogLocation;
import io.quorate.storage.directory.NumberFile;
import io.quorate.storage.directory.PeerTxnLimitsFile;
import io.quorate.storage.directory.ProgressFile;
import io.quorate.storage.directory.RecoveryMarker;
import io.quorate.storage.directory.RecoveryNote;
import io.quorate.storage.directory.RejoinFiles;
import io.quorate.storage.directory.SetAside;
import io.quorate.storage.directory.SnapshotInstallation;
import io.quorate.storage.directory.StartTimes;
import io.quorate.storage.log.LogFile;
import io.quorate.storage.log.LogReader;
import io.quorate.storage.log.LogReader.Entry;
import io.quorate.storage.log.LogSummary;
import io.quorate.storage.log.LogTail;
import io.quorate.storage.snapshot.SnapshotFile;
import io.quorate.storage.snapshot.SnapshotSummary;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/// Reads the files of a data directory, intact or not, and changes nothing. Recovery stops at the first
/// problem; this class lets tools report all of them.
///
/// While a server is writing, the end of the newest log file keeps changing.
public record Inspection(Disk disk, int maxRecordBytes) {
    /// For the files of this machine, if the server's `jute.maxbuffer` is not known.
    public static Inspection local() {
        return new Inspection(new RealDisk(), LogReader.TOOL_MAX_RECORD_BYTES);
    }

    /// How a log file ends.
    ///
    /// @param problem a message for the user; empty if the file ends cleanly
    public record LogEnd(LogTail tail, String problem) {}

    /// Passes each txn of a log file to `txns`, in order.
    public LogEnd read(LogFile log, Consumer<LoggedTxn> txns) throws IOException {
        try (LogReader reader = LogReader.open(disk, log, maxRecordBytes)) {
            for (Entry entry = reader.next(); entry != null; entry = reader.next()) {
                try {
                    txns.accept(TxnCodec.decode(entry.bytes()));
                } catch (MalformedException e) {
                    return new LogEnd(
                            LogTail.DAMAGED, log + ": the txn " + entry.zxid() + " cannot be read: " + e.getMessage());
                }
            }
            LogTail tail = LogTail.classify(disk, reader, maxRecordBytes);
            return new LogEnd(
                    tail,
                    tail == LogTail.CLEAN ? "" : log + ": at byte " + reader.validBytes() + ", " + reader.problem());
        }
    }

    /// Reads a snapshot file with any name. The suffix of the name determines the compression.
    ///
    /// @return the zxid in the name; {@link Zxid#ZERO} if there is none
    /// @throws MalformedException if the snapshot is damaged
    public Zxid read(Path snapshot, SnapshotSink sink) throws IOException {
        String name = snapshot.getFileName().toString();
        SnapshotFile named = SnapshotFile.of(snapshot.resolveSibling(""), SnapshotFile.PREFIX, name);
        Zxid zxid = named == null ? Zxid.ZERO : named.zxid();
        new SnapshotFile(zxid, snapshot, SnapshotFile.compressionOf(disk, snapshot)).read(disk, maxRecordBytes, sink);
        return zxid;
    }

    /// The log files of `directory`, the oldest first.
    public List<LogSummary> logs(Path directory) throws IOException {
        List<LogSummary> summaries = new ArrayList<>();
        for (LogFile file : LogFile.in(disk, directory)) {
            try {
                summaries.add(summary(file));
            } catch (NoSuchFileException purged) {
                // A purge takes the older files too. They would seem to end in a gap.
                summaries.clear();
            }
        }
        return summaries;
    }

    private LogSummary summary(LogFile file) throws IOException {
        try (LogReader reader = LogReader.open(disk, file, maxRecordBytes)) {
            List<LogSummary.Jump> jumps = new ArrayList<>();
            Optional<Zxid> first = Optional.empty();
            Optional<Zxid> last = Optional.empty();
            long records = 0;
            long offset = reader.validBytes();
            for (Entry entry = reader.next(); entry != null; entry = reader.next()) {
                Zxid zxid = entry.zxid();
                if (last.isPresent() && !zxid.follows(last.get())) {
                    jumps.add(new LogSummary.Jump(offset, last.get(), zxid));
                }
                first = first.isEmpty() ? Optional.of(zxid) : first;
                last = Optional.of(zxid);
                records++;
                offset = entry.endOffset();
            }
            return new LogSummary(
                    file.path(),
                    file.first(),
                    disk.size(file.path()),
                    reader.previous(),
                    first,
                    last,
                    records,
                    reader.validBytes(),
                    LogTail.classify(disk, reader, maxRecordBytes),
                    reader.problem(),
                    jumps);
        }
    }

    /// The snapshots of `directory`, the newest first.
    public List<SnapshotSummary> snapshots(Path directory) throws IOException {
        List<SnapshotSummary> summaries = new ArrayList<>();
        for (SnapshotFile file : SnapshotFile.in(disk, directory)) {
            try {
                summaries.add(summary(file));
            } catch (NoSuchFileException ignored) {
                // Purged since it was listed.
            }
        }
        return summaries;
    }

    /// The newest complete snapshot of `directory`. Its content is not verified.
    public Optional<SnapshotFile> newestSnapshot(Path directory) throws IOException {
        return newestSnapshot(directory, new Zxid(Long.MAX_VALUE));
    }

    /// The same among the snapshots that are not after `latest`.
    public Optional<SnapshotFile> newestSnapshot(Path directory, Zxid latest) throws IOException {
        for (SnapshotFile file : SnapshotFile.in(disk, directory)) {
            try {
                if (file.zxid().isAtMost(latest) && file.isComplete(disk)) {
                    return Optional.of(file);
                }
            } catch (NoSuchFileException ignored) {
                // Purged since it was listed.
            }
        }
        return Optional.empty();
    }

    private SnapshotSummary summary(SnapshotFile file) throws IOException {
        HighestZxidSink sink = new HighestZxidSink(file.zxid());
        boolean finished = file.isComplete(disk);
        Optional<String> problem = Optional.empty();
        if (finished) {
            try {
                file.read(disk, maxRecordBytes, sink);
            } catch (NoSuchFileException purged) {
                throw purged;
            } catch (MalformedException | IOException failure) {
                problem = Optional.of(String.valueOf(failure.getMessage()));
            }
        }
        return new SnapshotSummary(
                file.path(), file.zxid(), disk.size(file.path()), finished, problem, sink.highestZxid);
    }

    /// The highest epoch that the server has promised.
    public NumberSummary acceptedEpoch(Path directory) throws IOException {
        return number(directory, EpochFiles.ACCEPTED);
    }

    /// The epoch whose history the server has adopted.
    public NumberSummary currentEpoch(Path directory) throws IOException {
        return number(directory, EpochFiles.CURRENT);
    }

    private NumberSummary number(Path directory, String name) throws IOException {
        Path path = directory.resolve(name);
        try {
            return new NumberSummary(path, new NumberFile(disk, directory, name).read(), Optional.empty());
        } catch (StorageFailure failure) {
            return new NumberSummary(path, OptionalLong.empty(), Optional.of(String.valueOf(failure.getMessage())));
        }
    }

    /// The temporary files that crashes have left in `directory`. They are never read.
    public List<String> leftovers(Path directory) throws IOException {
        return disk.list(directory).stream()
                .filter(name -> name.endsWith(".tmp") || name.startsWith(DataDirectory.UNFINISHED_PREFIX))
                .toList();
    }

    /// Whether Quorate or ZooKeeper uses `name` for a file in a data directory.
    public static boolean isKnown(String name) {
        return isLog(name)
                || name.startsWith(LogFile.PARKED)
                || isSnapshot(name)
                || name.startsWith(DataDirectory.UNFINISHED_PREFIX)
                || SnapshotInstallation.isInProgress(name)
                || SnapshotInstallation.isReplaced(name)
                || KeptSet.of(name) != null
                || SetAside.isSetAside(name)
                || List.of(
                                EpochFiles.ACCEPTED,
                                EpochFiles.CURRENT,
                                EpochFiles.ACCEPTED_COPY,
                                ProgressFile.NAME,
                                StartTimes.NAME,
                                PeerTxnLimitsFile.NAME,
                                RejoinFiles.ROSTER,
                                RejoinFiles.MARKER,
                                HistoryEnd.NAME,
                                LogLocation.NAME,
                                RecoveryMarker.NAME,
                                RecoveryNote.OF_OBSERVER.fileName(),
                                RecoveryNote.REFUSED.fileName(),
                                DataDirectory.FORK,
                                DataDirectory.LOCK,
                                DataDirectory.LOCK + ForeignFiles.SECOND_LOCK_SUFFIX)
                        .contains(name.endsWith(".tmp") ? name.substring(0, name.length() - 4) : name);
    }

    public static boolean isLog(String name) {
        return name.startsWith(LogFile.PREFIX);
    }

    public static boolean isSnapshot(String name) {
        return name.startsWith(SnapshotFile.PREFIX);
    }

    /// Finds the highest zxid whose changes a snapshot may contain.
    private static final class HighestZxidSink implements SnapshotSink {
        private Zxid highestZxid;

        HighestZxidSink(Zxid zxid) {
            highestZxid = zxid;
        }

        @Override
        public void digest(Zxid zxid, TxnDigest digest) {
            highestZxid = Zxid.max(highestZxid, zxid);
        }
    }
}
