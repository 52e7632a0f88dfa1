package io.quorate.backup;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.quorate.command.CommandException;
import io.quorate.command.LocalFiles;
import io.quorate.installation.ConfiguredServer;
import io.quorate.model.ServerId;
import io.quorate.runtime.configuration.InvalidConfigException;
import io.quorate.runtime.configuration.MyId;
import io.quorate.runtime.survivor.RestoredDirectory;
import io.quorate.storage.Disk;
import io.quorate.storage.directory.DataDirectory;
import io.quorate.storage.directory.EpochFiles;
import io.quorate.storage.directory.LogLocation;
import io.quorate.storage.directory.RejoinFiles;
import io.quorate.storage.directory.UnfinishedCommands;
import io.quorate.storage.snapshot.SnapshotFile;
import io.quorate.tree.Tree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The directories of one stopped server that a restore fills.
///
/// @param log the dataLogDir; the same as `data` if there is none, or if it is not known
record RestoreTarget(Path data, Path log) {
    private static final Disk DISK = Chapter.DISK;

    /// Holds the new files within a `version-2` that exists. That may be a link or a mount point, on another disk.
    private static final String STAGE = "restoring";

    private static final List<String> WITHOUT_HISTORY = List.of(STAGE, DataDirectory.LOCK, "lost+found");

    /// What an interrupted restore may have put in place before its snapshot.
    private static final List<String> BESIDE_SNAPSHOT =
            List.of(EpochFiles.ACCEPTED, EpochFiles.CURRENT, RejoinFiles.ROSTER);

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
            if (Files.isSymbolicLink(directory) && !Files.exists(directory)) {
                throw new CommandException(directory + " is a link to " + Files.readSymbolicLink(directory)
                        + ", which does not exist. Mount its disk, or create that directory.");
            }
            if (Files.exists(directory) && !DISK.list(directory).stream().allMatch(this::isReplaceable)) {
                occupied.add(directory);
            }
        }
        return occupied;
    }

    private boolean isReplaceable(String name) {
        return WITHOUT_HISTORY.contains(name) || (BESIDE_SNAPSHOT.contains(name) && Files.exists(marker()));
    }

    private Path marker() {
        return data.resolve(UnfinishedCommands.RESTORE);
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

    /// The readable `version-2` directories of this server, also those that were moved aside. `--to` does not name the
    /// dataLogDir, so the one that former files have recorded is included.
    Set<Path> formerDirectories() throws IOException {
        Set<Path> former = new LinkedHashSet<>();
        for (Path parent : List.of(data, log)) {
            if (Files.isDirectory(parent)) {
                DISK.list(parent).stream()
                        .filter(name -> name.startsWith(DataDirectory.VERSION_DIRECTORY))
                        .map(parent::resolve)
                        .filter(RestoreTarget::isReadable)
                        .forEach(former::add);
            }
        }
        for (Path files : List.copyOf(former)) {
            Path logs = LogLocation.recordedIn(DISK, files);
            if (logs != null && isReadable(logs)) {
                former.add(logs);
            }
        }
        return former;
    }

    private static boolean isReadable(Path directory) {
        return Files.isDirectory(directory) && Files.isReadable(directory);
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
    }

    /// Until {@link #write} has succeeded, the server starts on its former files or not at all.
    void markUnfinished() throws IOException {
        DISK.createDirectories(marker());
    }

    /// Call {@link #markUnfinished} first. The former files stay in place until the new ones are complete.
    ///
    /// @return the new names of the directories that were {@link #occupied}
    List<Path> write(Tree state, boolean movesAside) throws IOException {
        Path files = data.resolve(DataDirectory.VERSION_DIRECTORY);
        boolean staysInPlace = Files.exists(files) && !occupied().contains(files);
        Path stage = (staysInPlace ? files : marker()).resolve(STAGE);
        Path made = stage.resolve(DataDirectory.VERSION_DIRECTORY);
        List<Path> former;
        LocalFiles.deleteAll(stage);
        try {
            RestoredDirectory.write(DISK, stage, state);
            former = movesAside ? moveAside() : List.of();
            // With `datadir.autocreate=false`, a server does not create this directory.
            DISK.createDirectories(log.resolve(DataDirectory.VERSION_DIRECTORY));
            DISK.createDirectories(files);
            moveIn(made, files);
        } finally {
            LocalFiles.deleteAll(stage);
        }
        LocalFiles.deleteAll(marker());
        DISK.syncDirectory(data);
        return former;
    }

    /// The snapshot goes last: with it, a server starts.
    private static void moveIn(Path made, Path files) throws IOException {
        for (String name : BESIDE_SNAPSHOT) {
            DISK.rename(made.resolve(name), files.resolve(name));
        }
        DISK.syncDirectory(files);
        Path snapshot = SnapshotFile.in(DISK, made).getFirst().path();
        DISK.rename(snapshot, files.resolve(snapshot.getFileName()));
        DISK.syncDirectory(files);
    }
}
