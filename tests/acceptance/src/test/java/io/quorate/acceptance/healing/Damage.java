package io.quorate.acceptance.healing;

import io.quorate.acceptance.harness.DataFiles;
import io.quorate.acceptance.harness.DataFiles.LogRecord;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;

/// One way to corrupt a server's files, and the expected result.
///
/// @param name the description in test reports
/// @param corruption corrupts a file and returns it
record Damage(String name, Outcome outcome, Function<DataFiles, Path> corruption) {
    static List<Damage> all() {
        return List.of(
                // ---- the newest log file, which has all txns after the newest snapshot
                refused("log with another magic", files -> DataFiles.flip(newestLog(files), 0)),
                // Not checked, as in ZooKeeper.
                recovered("log with another version", files -> DataFiles.flip(newestLog(files), 7)),
                refused("log with another end of the log before", files -> DataFiles.flip(newestLog(files), 12)),
                refused("record with another checksum", files -> flip(middle(files), LogRecord::offset, 7)),
                refused("record with a checksum of more bits", files -> flip(middle(files), LogRecord::offset, 0)),
                refused("record that seems longer", files -> flip(middle(files), LogRecord::lengthField, 3)),
                refused("record that seems very long", files -> flip(middle(files), LogRecord::lengthField, 0)),
                refused(
                        "record that seems empty",
                        files -> DataFiles.overwrite(
                                newestLog(files), middle(files).lengthField(), new byte[4])),
                refused("record of another session", files -> flip(middle(files), LogRecord::entry, 3)),
                refused("record with another zxid", files -> flip(middle(files), LogRecord::entry, 19)),
                refused("record of another type", files -> flip(middle(files), LogRecord::entry, 31)),
                refused("record with another body", files -> flip(middle(files), LogRecord::body, 5)),
                refused("record with another end", files -> flip(middle(files), LogRecord::endOfRecord, 0)),
                refused("last record with another body", files -> flip(last(files), LogRecord::body, 5)),
                // A crash can cause these. The lost txns were not acknowledged, or the peers have them.
                recovered(
                        "last record without its end",
                        files ->
                                DataFiles.truncate(newestLog(files), last(files).body())),
                recovered(
                        "last records never written",
                        files -> DataFiles.zero(newestLog(files), middle(files).offset())),
                refused(
                        "log with something behind its end",
                        files -> DataFiles.append(
                                newestLog(files), "what stands here is longer than the head of a record")),
                recovered("log without content", files -> DataFiles.truncate(newestLog(files), 0)),
                recovered("log that is gone", files -> DataFiles.remove(newestLog(files))),

                // ---- older log files, which matter only if the newest snapshot is unreadable
                recovered(
                        "old record with another body",
                        files -> flip(middle(files.logs().getFirst()), LogRecord::body, 5)),
                recovered(
                        "old log that is gone",
                        files -> DataFiles.remove(files.logs().getFirst())),
                refused("old record and newest snapshot", files -> {
                    Path _ = DataFiles.flip(newestSnapshot(files), 2000);
                    return flip(middle(secondNewestLog(files)), LogRecord::body, 5);
                }),
                refused("old log gone and newest snapshot damaged", files -> {
                    Path _ = DataFiles.remove(secondNewestLog(files));
                    Path _ = DataFiles.flip(newestSnapshot(files), 2000);
                    // The error names the log that comes after the gap.
                    return newestLog(files);
                }),

                // ---- the newest snapshot: the previous one and the log replace it
                recovered("snapshot with another magic", files -> DataFiles.flip(newestSnapshot(files), 0)),
                recovered(
                        "snapshot with another number of sessions", files -> DataFiles.flip(newestSnapshot(files), 19)),
                recovered("snapshot with another znode", files -> DataFiles.flip(newestSnapshot(files), 2000)),
                recovered("snapshot cut in the middle", files -> DataFiles.truncate(newestSnapshot(files), 2000)),
                recovered("snapshot cut at a seal", files -> cutSnapshot(newestSnapshot(files), 54)),
                recovered("snapshot without content", files -> DataFiles.truncate(newestSnapshot(files), 0)),
                recovered("snapshot that is gone", files -> DataFiles.remove(newestSnapshot(files))),

                // ---- the only snapshot: there is no fallback
                refused("only snapshot with another magic", files -> DataFiles.flip(onlySnapshot(files), 3)),
                refused("only snapshot of another version", files -> DataFiles.flip(onlySnapshot(files), 7)),
                refused(
                        "only snapshot with another number of sessions",
                        files -> DataFiles.flip(onlySnapshot(files), 16)),
                refused("only snapshot with another session", files -> DataFiles.flip(onlySnapshot(files), 27)),
                refused("only snapshot with another znode", files -> DataFiles.flip(onlySnapshot(files), 2000)),
                refused("only snapshot with another seal", files -> flipFromEnd(onlySnapshot(files), 60)),
                refused("only snapshot with another digest", files -> flipFromEnd(onlySnapshot(files), 40)),
                refused("only snapshot with another last seal", files -> flipFromEnd(onlySnapshot(files), 6)),
                refused("only snapshot cut in the middle", files -> DataFiles.truncate(onlySnapshot(files), 2000)),
                refused("only snapshot without content", files -> DataFiles.truncate(onlySnapshot(files), 0)),

                // ---- epochs
                refused("accepted epoch without content", files -> DataFiles.replace(files.acceptedEpoch(), "")),
                refused(
                        "accepted epoch that is no number",
                        files -> DataFiles.replace(files.acceptedEpoch(), "1\u0000")),
                refused("accepted epoch below the current", files -> DataFiles.replace(files.acceptedEpoch(), "0")),
                // The server rejects lower epochs, so the leader steps down and a higher epoch begins.
                recovered("accepted epoch far above", files -> DataFiles.replace(files.acceptedEpoch(), "9")),
                refused("accepted epoch with another digit", files -> DataFiles.flip(files.acceptedEpoch(), 0)),
                refused("accepted epoch with another checksum", files -> DataFiles.flip(files.acceptedEpoch(), 5)),
                refused("accepted epoch that is gone", files -> DataFiles.remove(files.acceptedEpoch())),
                refused("current epoch without content", files -> DataFiles.replace(files.currentEpoch(), "")),
                refused("current epoch that is no number", files -> DataFiles.replace(files.currentEpoch(), "q")),
                refused("current epoch above the accepted", files -> DataFiles.replace(files.currentEpoch(), "9")),
                recovered("current epoch below the history", files -> DataFiles.replace(files.currentEpoch(), "0")),
                refused("current epoch with another digit", files -> DataFiles.flip(files.currentEpoch(), 0)),
                recovered("current epoch that is gone", files -> DataFiles.remove(files.currentEpoch())),
                recovered(
                        "unfinished epoch",
                        files -> DataFiles.replace(files.versionTwo().resolve("currentEpoch.tmp"), "7")),

                // ---- myid
                refused("my id that is gone", files -> DataFiles.remove(files.myId())),
                refused("my id without content", files -> DataFiles.replace(files.myId(), "")),
                refused("my id that is no number", files -> DataFiles.replace(files.myId(), "s\n")),
                refused("my id that nobody knows", files -> DataFiles.replace(files.myId(), "19\n")));
    }

    private static Damage refused(String name, Function<DataFiles, Path> corruption) {
        return new Damage(name, Outcome.REFUSES, corruption);
    }

    private static Damage recovered(String name, Function<DataFiles, Path> corruption) {
        return new Damage(name, Outcome.SERVES, corruption);
    }

    /// The reaction of the damaged server while its peers are healthy.
    enum Outcome {
        /// Exits with an error that names the file, unless it may heal from its peers.
        REFUSES,
        /// Recovers the same data as its peers.
        SERVES
    }

    /// Corrupts the files, and returns the file that the server's error must name.
    Path applyTo(DataFiles files) {
        return corruption.apply(files);
    }

    private static Path newestLog(DataFiles files) {
        return files.logs().getLast();
    }

    /// The log between the last two snapshots.
    private static Path secondNewestLog(DataFiles files) {
        List<Path> logs = files.logs();
        return logs.get(logs.size() - 2);
    }

    private static LogRecord middle(DataFiles files) {
        return middle(newestLog(files));
    }

    private static LogRecord middle(Path log) {
        List<LogRecord> records = DataFiles.records(log);
        return records.get(records.size() / 2);
    }

    private static LogRecord last(DataFiles files) {
        return DataFiles.records(newestLog(files)).getLast();
    }

    private static Path newestSnapshot(DataFiles files) {
        return files.snapshots().getLast();
    }

    /// Deletes all older snapshots and logs.
    private static Path onlySnapshot(DataFiles files) {
        List<Path> snapshots = files.snapshots();
        snapshots.subList(0, snapshots.size() - 1).forEach(DataFiles::remove);
        List<Path> logs = files.logs();
        logs.subList(0, logs.size() - 1).forEach(DataFiles::remove);
        return snapshots.getLast();
    }

    private static Path flip(LogRecord place, Function<LogRecord, Integer> field, int offset) {
        return DataFiles.flip(place.file(), field.apply(place) + offset);
    }

    private static Path flipFromEnd(Path file, int distance) {
        return DataFiles.flip(file, DataFiles.content(file).length - distance);
    }

    private static Path cutSnapshot(Path file, int missing) {
        return DataFiles.truncate(file, DataFiles.content(file).length - missing);
    }

    @Override
    public String toString() {
        return name;
    }
}
