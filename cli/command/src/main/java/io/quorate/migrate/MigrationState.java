package io.quorate.migrate;

import io.quorate.command.LocalFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Properties;
import java.util.stream.Collectors;

/// The progress of a migration in a file, so that the command can continue after it was interrupted.
final class MigrationState {
    /// The progress of one server.
    enum Progress {
        /// The old server was told to stop, and the new one not yet to start.
        STOPPING,
        /// The new server was told to start.
        STARTING,
        DONE
    }

    private final Path file;
    private final Properties lines = new Properties();

    /// Whether the file was written by a migration in the other direction.
    private boolean reversed;

    /// @throws IOException if there is a file that cannot be read
    MigrationState(Path file, Direction direction) throws IOException {
        this.file = file;
        if (Files.exists(file)) {
            lines.putAll(LocalFiles.readProperties(file, StandardCharsets.UTF_8));
        }
        String before = lines.getProperty("direction", direction.name());
        if (!direction.name().equals(before)) {
            reversed = true;
            // Keep only the entry of the server that is down.
            lines.values().removeIf(Progress.DONE.name()::equals);
        }
        lines.setProperty("direction", direction.name());
    }

    boolean isAt(MigrationPlan.Planned server, Progress progress) {
        return progress.name().equals(lines.getProperty("server." + server.id()));
    }

    /// Whether the server that is down was being replaced in the other direction.
    boolean isReversed() {
        return reversed;
    }

    /// To be called before the action that it announces.
    void note(MigrationPlan.Planned server, Progress progress) throws IOException {
        reversed = false;
        lines.setProperty("server." + server.id(), progress.name());
        Path unfinished = file.resolveSibling(file.getFileName() + ".tmp");
        Files.writeString(
                unfinished,
                lines.stringPropertyNames().stream()
                        .sorted()
                        .map(name -> name + "=" + lines.getProperty(name) + "\n")
                        .collect(Collectors.joining()));
        Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    /// Deletes the file after the last server.
    void close() throws IOException {
        Files.deleteIfExists(file);
    }
}
