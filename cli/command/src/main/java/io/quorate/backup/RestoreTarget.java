package io.quorate.backup;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.quorate.command.CommandException;
import io.quorate.command.LocalFiles;
import io.quorate.installation.ConfiguredServer;
import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.runtime.configuration.InvalidConfigException;
import io.quorate.runtime.configuration.MyId;
import io.quorate.runtime.survivor.RestoredDirectory;
import io.quorate.storage.Disk;
import io.quorate.storage.StorageFailure;
import io.quorate.storage.directory.DataDirectory;
import io.quorate.storage.directory.LogLocation;
import io.quorate.storage.log.LogFile;
import io.quorate.tree.Tree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// The directories of one stopped server that a restore fills.
///
/// @param log the dataLogDir; the same as `data` if there is none, or if it is not known
record RestoreTarget(Path data, Path log) {
    private static final Disk DISK = Chapter.DISK;

    static RestoreTarget ofConfig(Path file) throws IOException {
        ConfiguredServer server = ConfiguredServer.read(file, null, null);
        if (server.data() == null || server.log() == null) {
            throw new CommandException(server.configError().orElse(file + " does not name a dataDir."));
        }
        return new RestoreTarget(server.data(), server.log());
    }

    /// The `version-2` directories that have files of another history.
    List<Path> occupied() throws IOException {
        List<Path> occupied = new ArrayList<>();
        for (Path directory : ConfiguredServer.of(data, log).folders()) {
            if (Files.exists(directory) && !DISK.list(directory).isEmpty()) {
                occupied.add(directory);
            }
        }
        return occupied;
    }

    /// Renames the {@link #occupied} directories, and returns their new names.
    private List<Path> moveAside() throws IOException {
        String suffix = ".old-"
                + DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss.SSS", Locale.ROOT)
                        .format(LocalDateTime.now(ZoneId.systemDefault()));
        List<Path> moved = new ArrayList<>();
        for (Path directory : occupied()) {
            // Two names may lead to one directory.
            if (Files.exists(directory)) {
                moved.add(directory.resolveSibling(directory.getFileName() + suffix));
                DISK.rename(directory, moved.getLast());
                DISK.syncDirectory(directory.resolveSibling("."));
            }
        }
        return moved;
    }

    /// The highest epoch in directories that were moved aside within `data`; 0 if there is none.
    long highestFormerEpoch() throws IOException {
        long highest = 0;
        for (Path former : movedAside()) {
            highest = Math.max(highest, Chapter.highestEpoch(former));
        }
        return highest;
    }

    /// A log directory that this server has used, and that has txns after `restored`; null if none
    /// is known. A start would apply those txns to the restored tree, or take them for damage.
    @Nullable
    Path formerLogBeyond(Zxid restored) throws IOException {
        for (Path former : movedAside()) {
            Path logs = LogLocation.recordedIn(DISK, former);
            if (logs != null
                    && Files.isDirectory(logs)
                    && Files.isReadable(logs)
                    && Chapter.firstAndLastTxn(LogFile.in(DISK, logs).reversed()).stream()
                            .anyMatch(txn -> txn.zxid().isAfter(restored))) {
                return logs;
            }
        }
        return null;
    }

    private List<Path> movedAside() throws IOException {
        if (!Files.isDirectory(data)) {
            return List.of();
        }
        return DISK.list(data).stream()
                .filter(name -> name.startsWith(DataDirectory.VERSION_DIRECTORY))
                .map(data::resolve)
                .filter(Files::isReadable)
                .toList();
    }

    /// Null if there is no `myid`.
    @Nullable
    ServerId id() {
        try {
            return MyId.read(data);
        } catch (InvalidConfigException e) {
            throw new CommandException(String.valueOf(e.getMessage()));
        }
    }

    void writeId(long id) throws IOException {
        Path file = data.resolve("myid");
        DISK.writeSynced(file, (id + "\n").getBytes(US_ASCII));
        DISK.syncDirectory(data);
        LocalFiles.passToOwnerOfDirectory(file);
    }

    /// `version-2` is created atomically, so that a server cannot start on the remains of an interrupted restore.
    /// The former files stay in place until the new ones are complete.
    ///
    /// @return the new names of the directories that were {@link #occupied}
    List<Path> write(Tree state, boolean movesAside) throws IOException {
        Path unfinished = data.resolve(DataDirectory.UNFINISHED_PREFIX + "restore");
        LocalFiles.deleteAll(unfinished);
        try {
            RestoredDirectory.write(DISK, unfinished, state);
        } catch (StorageFailure e) {
            LocalFiles.deleteAll(unfinished);
            throw e;
        }
        List<Path> former = movesAside ? moveAside() : List.of();
        Path files = data.resolve(DataDirectory.VERSION_DIRECTORY);
        DISK.rename(unfinished.resolve(DataDirectory.VERSION_DIRECTORY), files);
        DISK.delete(unfinished);
        DISK.syncDirectory(data);
        LocalFiles.passToOwnerOfDirectory(files);
        // With `datadir.autocreate=false`, a server does not create this directory.
        Path logFiles = log.resolve(DataDirectory.VERSION_DIRECTORY);
        DISK.createDirectories(logFiles);
        LocalFiles.passToOwnerOfDirectory(logFiles);
        return former;
    }
}
