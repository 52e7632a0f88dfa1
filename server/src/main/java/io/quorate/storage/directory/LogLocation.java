package io.quorate.storage.directory;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.model.ShellWord;
import io.quorate.storage.Disk;
import io.quorate.storage.StorageFailure;
import io.quorate.storage.StorageFailure.Kind;
import io.quorate.storage.log.LogFile;
import io.quorate.storage.snapshot.SnapshotFile;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The file `logLocation` beside the snapshots, which names the directory of a separate txn log. Without it, a
/// `dataLogDir` that is not mounted would look like a log without txns, and the server would serve its last snapshot.
///
/// A snapshot that an operator restores into a new directory comes without this file, and so needs no log.
public final class LogLocation {
    public static final String NAME = "logLocation";

    private static final int MAX_BYTES = 1 << 16;

    /// @param problem begins in lower case, as do `remedy` and the messages of {@link StorageFailure}
    public record Missing(String problem, String remedy) {}

    private final Disk disk;
    private final Path snapshots;
    private final Path logs;
    private final Path file;
    private final InitializeFiles initializeFiles;

    public LogLocation(Disk disk, Path dataDir, Path logDir) {
        this.disk = disk;
        snapshots = DirectoryPaths.absolute(dataDir).resolve(DataDirectory.VERSION_DIRECTORY);
        logs = DirectoryPaths.absolute(logDir).resolve(DataDirectory.VERSION_DIRECTORY);
        file = snapshots.resolve(NAME);
        initializeFiles = new InitializeFiles(disk, List.of(dataDir, logDir));
    }

    /// Call before {@link DataDirectory#open}, which creates a missing directory.
    ///
    /// @throws StorageFailure if the log is missing
    public void check(boolean isStandalone) {
        try {
            Missing missing = findMissing(isStandalone);
            if (missing != null) {
                throw new StorageFailure(Kind.DIRECTORY, missing.problem() + "; " + missing.remedy());
            }
        } catch (IOException failure) {
            throw new StorageFailure(Kind.DIRECTORY, "cannot use " + snapshots + " and " + logs, failure);
        }
    }

    /// Null unless the snapshots have lost the log of their last start.
    public @Nullable Missing findMissing(boolean isStandalone) throws IOException {
        Path recorded = recordedIn(disk, snapshots);
        if (recorded == null
                || hasLogs(logs)
                || initializeFiles.exist()
                || SnapshotFile.in(disk, snapshots).isEmpty()) {
            return null;
        }
        // Neither is missing: a log that has had no txn yet, and one that has moved with its directory.
        boolean isMissing = disk.exists(recorded) ? hasLogs(recorded) : logs.equals(snapshots) || !disk.exists(logs);
        if (!isMissing) {
            return null;
        }
        // `initialize` also overrules `historyEnd`. A member must not have it, as it would vote without its txns.
        String command = isStandalone
                ? "touch " + ShellWord.quoted(snapshots.resolveSibling(InitializeFiles.NAME))
                : "rm " + ShellWord.quoted(file);
        String wayOut = ". If the log is lost, run `" + command + "`: this server then loses the writes after its last"
                + " snapshot, unless other servers have them";
        return recorded.equals(logs)
                ? new Missing("the txn log is missing: " + logs + " does not exist", "mount its disk" + wayOut)
                : new Missing(
                        "the txn log is missing: it was in " + recorded + ", and is not in " + logs,
                        "correct dataLogDir, or move the files log.* there" + wayOut);
    }

    /// Call before the first txn is logged.
    public void record() {
        try {
            if (logs.equals(snapshots)) {
                disk.deleteDurably(file);
            } else if (!logs.equals(recordedIn(disk, snapshots))) {
                Path unfinished = snapshots.resolve(DataDirectory.UNFINISHED_PREFIX + NAME);
                disk.replace(file, unfinished, (logs + "\n").getBytes(UTF_8));
            }
        } catch (IOException failure) {
            throw new StorageFailure(Kind.DIRECTORY, "cannot write " + file, failure);
        }
    }

    /// The log directory that a `version-2` names, also after it was moved aside. Null if the file is
    /// missing or unreadable: damage in it must not stop a server that has its log.
    public static @Nullable Path recordedIn(Disk disk, Path snapshots) {
        try {
            return Path.of(new String(disk.readBytes(snapshots.resolve(NAME), 0, MAX_BYTES), UTF_8).strip());
        } catch (IOException | InvalidPathException unknown) {
            return null;
        }
    }

    private boolean hasLogs(Path directory) throws IOException {
        return disk.exists(directory) && !LogFile.in(disk, directory).isEmpty();
    }
}
