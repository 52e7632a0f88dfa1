package io.quorate.acceptance;

import static io.quorate.acceptance.Damage.Outcome.REFUSES;
import static io.quorate.acceptance.Damage.Outcome.SERVES;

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
    private static final List<Damage> ALL = List.of(
            // ---- the newest log file, which has all txns after the newest snapshot
            new Damage("log with another magic", REFUSES, files -> DataFiles.flip(newestLog(files), 0)),
            // Not checked, as in ZooKeeper.
            new Damage("log with another version", SERVES, files -> DataFiles.flip(newestLog(files), 7)),
            new Damage(
                    "log with another end of the log before", REFUSES, files -> DataFiles.flip(newestLog(files), 12)),
            new Damage("record with another checksum", REFUSES, files -> flip(middle(files), LogRecord::offset, 7)),
            new Damage(
                    "record with a checksum of more bits", REFUSES, files -> flip(middle(files), LogRecord::offset, 0)),
            new Damage("record that seems longer", REFUSES, files -> flip(middle(files), LogRecord::lengthField, 3)),
            new Damage("record that seems very long", REFUSES, files -> flip(middle(files), LogRecord::lengthField, 0)),
            new Damage(
                    "record that seems empty",
                    REFUSES,
                    files -> DataFiles.overwrite(newestLog(files), middle(files).lengthField(), new byte[4])),
            new Damage("record of another session", REFUSES, files -> flip(middle(files), LogRecord::entry, 3)),
            new Damage("record with another zxid", REFUSES, files -> flip(middle(files), LogRecord::entry, 19)),
            new Damage("record of another type", REFUSES, files -> flip(middle(files), LogRecord::entry, 31)),
            new Damage("record with another body", REFUSES, files -> flip(middle(files), LogRecord::body, 5)),
            new Damage("record with another end", REFUSES, files -> flip(middle(files), LogRecord::endOfRecord, 0)),
            new Damage("last record with another body", REFUSES, files -> flip(last(files), LogRecord::body, 5)),
            // A crash can cause these. The lost txns were not acknowledged, or the peers have them.
            new Damage(
                    "last record without its end",
                    SERVES,
                    files -> DataFiles.truncate(newestLog(files), last(files).body())),
            new Damage(
                    "last records never written",
                    SERVES,
                    files -> DataFiles.zero(newestLog(files), middle(files).offset())),
            new Damage(
                    "log with something behind its end",
                    REFUSES,
                    files ->
                            DataFiles.append(newestLog(files), "what stands here is longer than the head of a record")),
            new Damage("log without content", SERVES, files -> DataFiles.truncate(newestLog(files), 0)),
            new Damage("log that is gone", SERVES, files -> DataFiles.remove(newestLog(files))),

            // ---- older log files, which matter only if the newest snapshot is unreadable
            new Damage(
                    "old record with another body",
                    SERVES,
                    files -> flip(middle(files.logs().getFirst()), LogRecord::body, 5)),
            new Damage(
                    "old log that is gone",
                    SERVES,
                    files -> DataFiles.remove(files.logs().getFirst())),
            new Damage("old record and newest snapshot", REFUSES, files -> {
                Path _ = DataFiles.flip(newestSnapshot(files), 2000);
                return flip(middle(secondNewestLog(files)), LogRecord::body, 5);
            }),
            new Damage("old log gone and newest snapshot damaged", REFUSES, files -> {
                Path _ = DataFiles.remove(secondNewestLog(files));
                Path _ = DataFiles.flip(newestSnapshot(files), 2000);
                // The error names the log that comes after the gap.
                return newestLog(files);
            }),

            // ---- the newest snapshot: the previous one and the log replace it
            new Damage("snapshot with another magic", SERVES, files -> DataFiles.flip(newestSnapshot(files), 0)),
            new Damage(
                    "snapshot with another number of sessions",
                    SERVES,
                    files -> DataFiles.flip(newestSnapshot(files), 19)),
            new Damage("snapshot with another znode", SERVES, files -> DataFiles.flip(newestSnapshot(files), 2000)),
            new Damage("snapshot cut in the middle", SERVES, files -> DataFiles.truncate(newestSnapshot(files), 2000)),
            new Damage("snapshot cut at a seal", SERVES, files -> cutSnapshot(newestSnapshot(files), 54)),
            new Damage("snapshot without content", SERVES, files -> DataFiles.truncate(newestSnapshot(files), 0)),
            new Damage("snapshot that is gone", SERVES, files -> DataFiles.remove(newestSnapshot(files))),

            // ---- the only snapshot: there is no fallback
            new Damage("only snapshot with another magic", REFUSES, files -> DataFiles.flip(onlySnapshot(files), 3)),
            new Damage("only snapshot of another version", REFUSES, files -> DataFiles.flip(onlySnapshot(files), 7)),
            new Damage(
                    "only snapshot with another number of sessions",
                    REFUSES,
                    files -> DataFiles.flip(onlySnapshot(files), 16)),
            new Damage("only snapshot with another session", REFUSES, files -> DataFiles.flip(onlySnapshot(files), 27)),
            new Damage("only snapshot with another znode", REFUSES, files -> DataFiles.flip(onlySnapshot(files), 2000)),
            new Damage("only snapshot with another seal", REFUSES, files -> flipFromEnd(onlySnapshot(files), 60)),
            new Damage("only snapshot with another digest", REFUSES, files -> flipFromEnd(onlySnapshot(files), 40)),
            new Damage("only snapshot with another last seal", REFUSES, files -> flipFromEnd(onlySnapshot(files), 6)),
            new Damage(
                    "only snapshot cut in the middle", REFUSES, files -> DataFiles.truncate(onlySnapshot(files), 2000)),
            new Damage("only snapshot without content", REFUSES, files -> DataFiles.truncate(onlySnapshot(files), 0)),

            // ---- epochs
            new Damage(
                    "accepted epoch without content", REFUSES, files -> DataFiles.replace(files.acceptedEpoch(), "")),
            new Damage(
                    "accepted epoch that is no number",
                    REFUSES,
                    files -> DataFiles.replace(files.acceptedEpoch(), "1\u0000")),
            new Damage(
                    "accepted epoch below the current",
                    REFUSES,
                    files -> DataFiles.replace(files.acceptedEpoch(), "0")),
            // The server rejects lower epochs, so the leader steps down and a higher epoch begins.
            new Damage("accepted epoch far above", SERVES, files -> DataFiles.replace(files.acceptedEpoch(), "9")),
            new Damage("accepted epoch with another digit", REFUSES, files -> DataFiles.flip(files.acceptedEpoch(), 0)),
            new Damage(
                    "accepted epoch with another checksum", REFUSES, files -> DataFiles.flip(files.acceptedEpoch(), 5)),
            new Damage("accepted epoch that is gone", REFUSES, files -> DataFiles.remove(files.acceptedEpoch())),
            new Damage("current epoch without content", REFUSES, files -> DataFiles.replace(files.currentEpoch(), "")),
            new Damage(
                    "current epoch that is no number", REFUSES, files -> DataFiles.replace(files.currentEpoch(), "q")),
            new Damage(
                    "current epoch above the accepted", REFUSES, files -> DataFiles.replace(files.currentEpoch(), "9")),
            new Damage(
                    "current epoch below the history", SERVES, files -> DataFiles.replace(files.currentEpoch(), "0")),
            new Damage("current epoch with another digit", REFUSES, files -> DataFiles.flip(files.currentEpoch(), 0)),
            new Damage("current epoch that is gone", SERVES, files -> DataFiles.remove(files.currentEpoch())),
            new Damage(
                    "unfinished epoch",
                    SERVES,
                    files -> DataFiles.replace(files.versionTwo().resolve("currentEpoch.tmp"), "7")),

            // ---- myid
            new Damage("my id that is gone", REFUSES, files -> DataFiles.remove(files.myId())),
            new Damage("my id without content", REFUSES, files -> DataFiles.replace(files.myId(), "")),
            new Damage("my id that is no number", REFUSES, files -> DataFiles.replace(files.myId(), "s\n")),
            new Damage("my id that nobody knows", REFUSES, files -> DataFiles.replace(files.myId(), "19\n")));

    static List<Damage> all() {
        return ALL;
    }

    /// The reaction of the damaged server while its peers are healthy.
    enum Outcome {
        /// Exits with an error that names the file.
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
