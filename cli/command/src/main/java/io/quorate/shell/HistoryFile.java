package io.quorate.shell;

import io.quorate.shell.session.CommandHistory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Map;
import org.jline.reader.impl.history.DefaultHistory;
import org.jspecify.annotations.Nullable;

/// The history of `quorate shell`, which is kept between sessions in a file that only its owner can read. Lines with
/// credentials are left out.
final class HistoryFile extends DefaultHistory {
    static final int MAX_LINES = 10_000;

    /// Creates the file below the XDG state directory.
    ///
    /// @return null if it cannot be written; then the history ends with the session
    static @Nullable Path create(Map<String, String> environment) {
        String state = environment.getOrDefault("XDG_STATE_HOME", "");
        String home = environment.getOrDefault("HOME", System.getProperty("user.home"));
        Path directory = (state.startsWith("/") ? Path.of(state) : Path.of(home, ".local", "state")).resolve("quorate");
        Path file = directory.resolve("shell_history");
        try {
            Files.createDirectories(directory, ownerOnly(directory, "rwx------"));
            if (!Files.exists(file)) {
                Files.createFile(file, ownerOnly(directory, "rw-------"));
            }
            return Files.isWritable(file) ? file : null;
        } catch (IOException ignored) {
            // A shell without a home directory, as in a container, works all the same.
            return null;
        }
    }

    private static FileAttribute<?>[] ownerOnly(Path at, String permissions) {
        return at.getFileSystem().supportedFileAttributeViews().contains("posix")
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))
                }
                : new FileAttribute<?>[0];
    }

    /// Skips a damaged line.
    @Override
    protected void addHistoryLine(Path path, String line, boolean checkDuplicates) {
        try {
            super.addHistoryLine(path, line, checkDuplicates);
        } catch (IllegalArgumentException ignored) {
            // The others are worth keeping.
        }
    }

    @Override
    public void add(Instant time, String line) {
        if (!CommandHistory.hasCredentials(line)) {
            super.add(time, line);
        }
    }
}
