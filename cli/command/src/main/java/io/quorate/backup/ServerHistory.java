package io.quorate.backup;

import io.quorate.command.CommandException;
import io.quorate.command.DataDirectoryOptions;
import io.quorate.command.PointInTime;
import io.quorate.command.Progress;
import io.quorate.model.Zxid;
import io.quorate.protocol.txn.TxnHeader;
import io.quorate.storage.log.LogFile;
import io.quorate.storage.snapshot.SnapshotFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The snapshots and the log of a server, as the source of a restore when there is no backup.
///
/// The moment must be a zxid: the end of a log may be uncommitted, a snapshot has no time, and all servers of an
/// ensemble must restore the same state from different files.
record ServerHistory(Path snapshots, Path logs) {
    /// Each directory is a `version-2` under any name, or its parent.
    ///
    /// @param log null if the log is beside the snapshots
    /// @return null if `data` has no snapshot
    static @Nullable ServerHistory in(Path data, @Nullable Path log) throws IOException {
        Path snapshots = DataDirectoryOptions.filesIn(data);
        if (!Files.isDirectory(snapshots)
                || SnapshotFile.in(Chapter.DISK, snapshots).isEmpty()) {
            return null;
        }
        if (log != null && !Files.isDirectory(log)) {
            throw new CommandException("The directory " + log + " does not exist.");
        }
        return new ServerHistory(snapshots, log == null ? snapshots : DataDirectoryOptions.filesIn(log));
    }

    long highestEpoch() throws IOException {
        return Chapter.highestEpoch(snapshots);
    }

    /// Replays the log from the newest snapshot that leads to the moment.
    ///
    /// @throws CommandException if these files do not have the moment
    RestoredState stateAt(PointInTime moment, Progress progress) throws IOException {
        Zxid wanted = moment.zxid();
        if (wanted == null) {
            throw new CommandException(snapshots + " has the files of a server, not a backup. Name the moment by a"
                    + " zxid that 'quorate history' shows, such as --before 0x10000002a.");
        }
        List<LogFile> files = LogFile.in(Chapter.DISK, logs);
        List<TxnHeader> ends = Chapter.firstAndLastTxn(files.reversed());
        if (ends.isEmpty()) {
            throw new CommandException(
                    "There is no txn log in " + logs + ". If the server has a dataLogDir, name its files with --log.");
        }
        List<SnapshotFile> newestFirst = SnapshotFile.in(Chapter.DISK, snapshots);
        Zxid last = Zxid.max(ends.getLast().zxid(), newestFirst.getFirst().zxid());
        if (wanted.isAfter(last)) {
            throw missing(wanted, "they end at " + last);
        }
        String fault = null;
        for (SnapshotFile snapshot : newestFirst) {
            if (snapshot.zxid().isAfter(wanted)) {
                continue;
            }
            long written = Files.getLastModifiedTime(snapshot.path()).toMillis();
            Span span = Span.at(snapshot.zxid(), written)
                    .extendedTo(last, ends.getLast().timeMillis());
            List<LogFile> later = Chapter.logsFrom(snapshot.zxid().next(), files);
            ChapterReplay.Result result = ChapterReplay.of(logs.toString(), snapshot, later, span, moment, progress);
            if (result.fault() == null) {
                return RestoredState.of(result, span, List.of());
            }
            fault = fault == null ? result.fault() : fault;
        }
        throw missing(
                wanted,
                fault != null
                        ? fault
                        : "the oldest snapshot is at " + newestFirst.getLast().zxid());
    }

    private CommandException missing(Zxid wanted, String reason) {
        return new CommandException("The files in " + snapshots + " do not have the state at " + wanted + ": " + reason
                + ". Use a copy of another server's files, or a backup.");
    }
}
