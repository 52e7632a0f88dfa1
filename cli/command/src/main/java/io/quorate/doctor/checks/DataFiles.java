package io.quorate.doctor.checks;

import io.quorate.model.Zxid;
import io.quorate.storage.RealDisk;
import io.quorate.storage.directory.DataDirectory;
import io.quorate.storage.directory.KeptSet;
import io.quorate.storage.inspection.Inspection;
import io.quorate.storage.inspection.NumberSummary;
import io.quorate.storage.log.LogSummary;
import io.quorate.storage.log.LogTail;
import io.quorate.storage.snapshot.SnapshotSummary;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// The files of one server, read once for all checks.
///
/// @param inUse whether a server is running on them; then the newest files change while they are read
/// @param logs the oldest first
/// @param snapshots the newest first
public record DataFiles(
        Path snapshotFolder,
        Path logFolder,
        boolean inUse,
        List<LogSummary> logs,
        List<SnapshotSummary> snapshots,
        NumberSummary acceptedEpoch,
        NumberSummary currentEpoch) {

    public static DataFiles read(Path data, Path log, int maxRecordBytes, boolean inUse) throws IOException {
        Path snapshotFolder = data.resolve(DataDirectory.VERSION_DIRECTORY);
        Path logFolder = log.resolve(DataDirectory.VERSION_DIRECTORY);
        Inspection inspection = new Inspection(new RealDisk(), maxRecordBytes);
        // Before the logs, which would not reach a snapshot that a running server takes meanwhile.
        List<SnapshotSummary> snapshots =
                Files.isDirectory(snapshotFolder) ? inspection.snapshots(snapshotFolder) : List.of();
        return new DataFiles(
                snapshotFolder,
                logFolder,
                inUse,
                Files.isDirectory(logFolder) ? inspection.logs(logFolder) : List.of(),
                snapshots,
                inspection.acceptedEpoch(snapshotFolder),
                inspection.currentEpoch(snapshotFolder));
    }

    public long snapshotBytes() {
        return snapshots.stream().mapToLong(SnapshotSummary::sizeBytes).sum();
    }

    /// The size of the files that a {@link KeptSet} has taken out of use.
    public long keptBytes() {
        return Stream.of(snapshotFolder, logFolder)
                .distinct()
                .map(folder -> folder.toFile().listFiles((parent, name) -> KeptSet.of(name) != null))
                .filter(Objects::nonNull)
                .flatMap(Stream::of)
                .mapToLong(File::length)
                .sum();
    }

    /// What to do about damage in a file that a start needs.
    String damageAdvice() {
        return inUse ? DamageAdvice.KEEP_RUNNING : DamageAdvice.SEE_START;
    }

    /// The newest snapshot that a start could use.
    Optional<SnapshotSummary> newestGood() {
        return snapshots.stream().filter(SnapshotSummary::isUsable).findFirst();
    }

    /// The zxid after which a start needs the log.
    Zxid base() {
        return newestGood().map(SnapshotSummary::zxid).orElse(Zxid.ZERO);
    }

    /// The last zxid of the history.
    Zxid end() {
        return logs.stream().flatMap(log -> log.last().stream()).reduce(base(), Zxid::max);
    }

    boolean isNewest(LogSummary log) {
        return log.equals(logs.getLast());
    }

    /// Whether this file is damaged, and a start needs it.
    boolean preventsStart(LogSummary log) {
        return log.tail() == LogTail.DAMAGED && isNeeded(log);
    }

    /// Whether a start reads this file: it may contain txns after the newest good snapshot.
    boolean isNeeded(LogSummary log) {
        return logs.subList(logs.indexOf(log) + 1, logs.size()).stream()
                .allMatch(later -> later.nameZxid().isAfter(base().next()));
    }
}
