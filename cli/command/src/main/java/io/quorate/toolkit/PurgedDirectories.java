package io.quorate.toolkit;

import io.quorate.command.CommandException;
import io.quorate.command.Subcommand;
import io.quorate.installation.DataDirectoryOptions;
import io.quorate.storage.RealDisk;
import io.quorate.storage.log.LogFile;
import io.quorate.storage.snapshot.SnapshotFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The directories of a cleanup. The snapshots decide which logs are deleted, so both must be of the
/// same server.
record PurgedDirectories(Path snapshots, Path logs) {
    /// Reads `[DATA_LOG_DIR] DATA_DIR`. ZooKeeper's script puts the directories of `zoo.cfg` before
    /// these arguments, so a single one replaces only the directory of the snapshots.
    ///
    /// @param data and `log` are `dataDir` and `dataLogDir` of the configuration
    /// @throws CommandException if the directories are missing, or are not of one server
    static PurgedDirectories named(List<Path> arguments, @Nullable Path data, @Nullable Path log) throws IOException {
        Path last = folder(arguments.getLast());
        Path configuredLogs = log == null ? data : log;
        PurgedDirectories named;
        if (arguments.size() == 2) {
            named = new PurgedDirectories(last, folder(arguments.getFirst()));
        } else if (data != null && log != null && (isSame(last, data) || isSame(last, log))) {
            named = new PurgedDirectories(folder(data), folder(log));
        } else if (configuredLogs == null || hasLogs(last)) {
            named = new PurgedDirectories(last, last);
        } else {
            named = new PurgedDirectories(last, folder(configuredLogs));
        }
        if (data != null && log != null && isSame(named.logs, log) && !isSame(named.snapshots, data)) {
            throw named.foreign("the configuration has their snapshots in " + data);
        }
        return named.checked();
    }

    /// ZooKeeper refuses the same directories.
    ///
    /// @throws CommandException if one of two directories holds files of the other kind
    PurgedDirectories checked() throws IOException {
        if (Files.isSameFile(snapshots, logs)) {
            return new PurgedDirectories(snapshots, snapshots);
        }
        if (!SnapshotFile.in(new RealDisk(), logs).isEmpty()) {
            throw foreign("that directory has snapshots of its own");
        }
        if (hasLogs(snapshots)) {
            throw foreign("the snapshots have logs of their own beside them");
        }
        return this;
    }

    private CommandException foreign(String why) {
        return new CommandException(
                "Nothing was deleted: the snapshots in " + snapshots + " do not belong to the logs in " + logs + ", as "
                        + why + ". Name the dataLogDir and then the dataDir of one server.",
                Subcommand.INVALID);
    }

    /// A server with a separate `dataLogDir` may have parked logs in its `dataDir`.
    private static boolean hasLogs(Path folder) throws IOException {
        return LogFile.in(new RealDisk(), folder).stream().anyMatch(file -> !file.isParked());
    }

    private static boolean isSame(Path folder, Path configured) throws IOException {
        Path other = DataDirectoryOptions.filesIn(configured);
        return Files.isDirectory(other) && Files.isSameFile(folder, other);
    }

    private static Path folder(Path directory) {
        Path folder = DataDirectoryOptions.filesIn(directory);
        if (!Files.isDirectory(folder)) {
            throw new CommandException("The directory " + directory + " does not exist.", Subcommand.INVALID);
        }
        return folder;
    }
}
