package io.quorate.console;

import io.quorate.admin.Fields;
import io.quorate.model.ShellWord;
import io.quorate.runtime.configuration.ServerConfig;
import io.quorate.storage.directory.KeptSet;
import io.quorate.storage.inspection.Inspection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The snapshots and log files of a server, the time of the last backup, and the command for the next.
///
/// @param lastBackupMillis in Unix time; 0 if no backup is known
record BackupPage(ServerConfig config, long lastBackupMillis) {
    private static final int MAX_FILES = 100;

    Fields fields() throws IOException {
        Path file = config.file();
        List<Held> files = files();
        return new Fields()
                .with("directories", directories())
                .with("count", files.size())
                .with("bytes", files.stream().mapToLong(Held::sizeBytes).sum())
                .with("files", files.stream().limit(MAX_FILES).map(Held::fields).toList())
                .with("time", System.currentTimeMillis())
                .with("last_backup", lastBackupMillis == 0 ? null : lastBackupMillis)
                .with("may_take", config.admin().snapshots().mayTake())
                // A standalone server has no quorum port for a backup.
                .with(
                        "command",
                        config.membership().standalone() || file == null
                                ? null
                                : "bin/quorate backup DIR --config " + ShellWord.quoted(file.toAbsolutePath()));
    }

    private Set<Path> directories() {
        return new LinkedHashSet<>(
                List.of(config.directories().snapshots(), config.directories().logs()));
    }

    /// The newest first.
    private List<Held> files() throws IOException {
        List<Held> held = new ArrayList<>();
        for (Path directory : directories()) {
            try (Stream<Path> files = Files.list(directory)) {
                for (Path path : files.toList()) {
                    Held one = Held.of(path);
                    if (one != null) {
                        held.add(one);
                    }
                }
            }
        }
        held.sort(Comparator.comparingLong(Held::timeMillis).reversed());
        return held;
    }

    /// @param kind `snapshot` or `log`; `replaced` for files that a restore, an installation or a truncation
    /// has kept
    private record Held(String name, String kind, long timeMillis, long sizeBytes) {
        /// Null for other files, and those that are purged meanwhile.
        static @Nullable Held of(Path path) throws IOException {
            String name = String.valueOf(path.getFileName());
            String kind = Inspection.isSnapshot(name)
                    ? "snapshot"
                    : Inspection.isLog(name) ? "log" : KeptSet.of(name) != null ? "replaced" : null;
            if (kind == null) {
                return null;
            }
            try {
                BasicFileAttributes attributes = Files.readAttributes(path, BasicFileAttributes.class);
                return new Held(name, kind, attributes.lastModifiedTime().toMillis(), attributes.size());
            } catch (NoSuchFileException ignored) {
                return null;
            }
        }

        Fields fields() {
            // The part after the first dot: `log.100000001`, `snapshot.5.gz`.
            String zxid = name.substring(name.indexOf('.') + 1).split("\\.", 2)[0];
            return new Fields()
                    .with("name", name)
                    .with("kind", kind)
                    .with("zxid", "0x" + zxid)
                    .with("time", timeMillis)
                    .with("bytes", sizeBytes);
        }
    }
}
