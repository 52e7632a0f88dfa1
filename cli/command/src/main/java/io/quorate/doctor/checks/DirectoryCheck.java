package io.quorate.doctor.checks;

import static io.quorate.model.ShellWord.quoted;

import io.quorate.command.LocalFiles;
import io.quorate.command.Sentences;
import io.quorate.doctor.findings.Findings;
import io.quorate.doctor.findings.Repair;
import io.quorate.doctor.findings.Severity;
import io.quorate.installation.ConfiguredServer;
import io.quorate.storage.RealDisk;
import io.quorate.storage.directory.DataDirectory;
import io.quorate.storage.directory.SnapshotInstallation;
import io.quorate.storage.inspection.Inspection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Checks that the directories exist, who owns them, and whether they contain unknown files.
public record DirectoryCheck(ConfiguredServer configured, boolean inUse, Findings findings) {
    /// Returns whether there are files to check.
    public boolean check(Path data, Path log) throws IOException {
        List<Path> folders = configured.folders();
        if (!exist(data, log)) {
            return false;
        }
        for (Path folder : folders) {
            if (Files.isDirectory(folder)) {
                permissions(folder);
                leftovers(folder);
                installation(folder);
                unknownFiles(folder, folders.getFirst().equals(folder) ? folders.getLast() : folders.getFirst());
            }
        }
        return folders.stream().anyMatch(Files::isDirectory);
    }

    private boolean exist(Path data, Path log) {
        boolean made = configured.setting("datadir.autocreate", "true").equalsIgnoreCase("true");
        boolean all = true;
        for (Path directory : Stream.of(data, log).distinct().toList()) {
            Path folder = directory.resolve(DataDirectory.VERSION_DIRECTORY);
            // The other directory may have files that belong into a missing one.
            all &= Files.exists(directory) ? Files.isDirectory(directory) && Files.isReadable(directory) : made;
            if (!Files.exists(directory)) {
                missing(directory, folder, made);
            } else if (!Files.isDirectory(directory)) {
                findings.error(directory, "It is not a directory.", "Set dataDir and dataLogDir to directories.");
            } else if (!Files.isReadable(directory)) {
                findings.error(directory, "You cannot read it.", "Run this command as the user of the server.");
            } else if (!made && Files.notExists(folder)) {
                missing(folder, folder, false);
            }
        }
        return all;
    }

    private void missing(Path directory, Path folder, boolean made) {
        String what = "It does not exist"
                + (directory.isAbsolute() ? "" : " (seen from " + Path.of("").toAbsolutePath() + ")");
        String mount = "If it had data, mount its disk or correct the path.";
        if (made) {
            findings.note(directory, what + "; the server creates it empty.", mount);
        } else {
            findings.error(
                    directory,
                    what + ", and datadir.autocreate is false.",
                    mount + " Otherwise run `mkdir -p " + quoted(folder) + "` as the server's user.");
        }
    }

    private void permissions(Path folder) throws IOException {
        String owner = FileOwners.owner(folder);
        if (FileOwners.othersMayWrite(folder)) {
            findings.warning(
                    folder,
                    "Everybody on this machine may change what is in it.",
                    "Make sure that the server's user owns it. Then run `chmod 750 " + quoted(folder) + "`.");
        }
        ownerAccess(folder);
        if (!Files.isReadable(folder) || !Files.isExecutable(folder)) {
            return;
        }
        List<Path> files =
                LocalFiles.list(folder).stream().filter(Files::isRegularFile).toList();
        files.forEach(this::ownerAccess);
        List<Path> foreign = files.stream()
                .filter(file -> !List.of(owner, "").contains(FileOwners.owner(file)))
                .toList();
        if (!foreign.isEmpty()) {
            String more = foreign.size() == 1 ? "" : " and " + (foreign.size() - 1) + " more";
            findings.error(
                    foreign.getFirst() + more,
                    "They belong to " + FileOwners.owner(foreign.getFirst()) + ", and the directory to " + owner
                            + ": a server that runs as " + owner + " may not be able to write them.",
                    "Run `chown -R USER " + quoted(folder) + "`, where USER is the user that runs the server.");
        }
    }

    private void ownerAccess(Path path) {
        var repair = new Repair.Permit(path);
        Set<PosixFilePermission> permissions = FileOwners.permissions(path);
        // A system without permissions reports none.
        if (!permissions.isEmpty() && !permissions.containsAll(repair.needed())) {
            findings.repairable(Severity.ERROR, path, "Its owner cannot read and write it.", repair);
        }
    }

    private void leftovers(Path folder) throws IOException {
        if (!Files.isReadable(folder) || inUse) {
            return;
        }
        for (String name : new Inspection(new RealDisk(), 1).leftovers(folder)) {
            Path file = folder.resolve(name);
            boolean epoch = name.endsWith("Epoch.tmp");
            findings.repairable(
                    epoch ? Severity.WARNING : Severity.NOTE,
                    file,
                    epoch
                            ? "A server stopped while it wrote an epoch. ZooKeeper may use this file even if it is incomplete."
                            : "A server stopped while it wrote this file. It is not used any more.",
                    Repair.MoveAside.of(file));
        }
    }

    private void installation(Path folder) throws IOException {
        LocalFiles.list(folder).stream()
                .filter(file -> SnapshotInstallation.isInProgress(String.valueOf(file.getFileName())))
                .findFirst()
                .ifPresent(file -> findings.note(
                        file,
                        "The server stopped while it took over a snapshot from its leader. The next start finishes"
                                + " that, and the snapshot replaces all other snapshots and logs.",
                        ""));
    }

    /// @param other the other one of the directories for logs and snapshots; may be the same
    private void unknownFiles(Path folder, Path other) throws IOException {
        if (!Files.isReadable(folder)) {
            return;
        }
        boolean separate = !folder.equals(other);
        boolean isForLogs =
                separate && folder.getParent() != null && folder.getParent().equals(configured.log());
        List<Path> unknown = new ArrayList<>();
        for (Path file : LocalFiles.list(folder)) {
            String name = String.valueOf(file.getFileName());
            if (separate && (isForLogs ? Inspection.isSnapshot(name) : Inspection.isLog(name))) {
                findings.error(
                        file,
                        "It is in the directory for " + (isForLogs ? "logs" : "snapshots")
                                + ", and with it no server starts.",
                        "Check that dataDir and dataLogDir are not swapped. Then stop the server, and run `mkdir -p "
                                + quoted(other) + "` and `mv -n " + quoted(file) + " " + quoted(other)
                                + "` as the server's user.");
            } else if (!Inspection.isKnown(name) && !name.startsWith("doctor-")) {
                unknown.add(file);
            }
        }
        if (!unknown.isEmpty()) {
            findings.note(
                    folder,
                    "There is something in it that no server reads: " + names(unknown) + ".",
                    "Move it elsewhere.");
        }
    }

    private static String names(List<Path> files) {
        String first = Sentences.list(files.stream().limit(3).map(Path::getFileName));
        return files.size() > 3 ? first + " and " + (files.size() - 3) + " more" : first;
    }
}
