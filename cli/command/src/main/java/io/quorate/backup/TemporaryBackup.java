package io.quorate.backup;

import io.quorate.command.CommandException;
import io.quorate.command.PointInTime;
import io.quorate.command.Progress;
import io.quorate.storage.snapshot.SnapshotFile;
import io.quorate.storage.snapshot.SnapshotForm;
import io.quorate.tree.Tree;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/// A backup in a temporary directory, to be copied as one snapshot.
final class TemporaryBackup implements AutoCloseable {
    private final Path directory = Files.createTempDirectory("quorate-backup-");

    TemporaryBackup() throws IOException {}

    BackupArchive archive() {
        return new BackupArchive(directory);
    }

    /// Writes its last state as a snapshot that any server can start with.
    void copyTo(OutputStream out) throws IOException, CommandException {
        Path file = directory.resolve("snapshot");
        try (Progress progress = Progress.onTerminal()) {
            Tree tree = RestoredState.of(archive(), PointInTime.END, progress).tree();
            progress.show(() -> "Writing the snapshot");
            SnapshotFile.write(Chapter.DISK, file, tree, SnapshotForm.PLAIN);
        }
        long unused = Files.copy(file, out);
        out.flush();
    }

    @Override
    public void close() throws IOException {
        RestoreTarget.deleteAll(directory);
    }
}
