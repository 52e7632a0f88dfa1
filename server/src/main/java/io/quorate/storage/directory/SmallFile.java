package io.quorate.storage.directory;

import io.quorate.storage.Disk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// A text file whose content a running server has in memory, and can therefore write again.
abstract class SmallFile {
    final Disk disk;
    final Path directory;
    final String name;
    final Path path;

    SmallFile(Disk disk, Path directory, String name) {
        this.disk = disk;
        this.directory = directory;
        this.name = name;
        path = directory.resolve(name);
    }

    /// How the file differs from what was last read or written; null if it does not. Any thread may ask, but the
    /// answer is certain only on the storage thread.
    abstract @Nullable String problem();

    /// For the storage thread only.
    abstract void rewrite() throws IOException;

    final boolean exists() throws IOException {
        return disk.exists(path);
    }

    /// Null if the file does not exist.
    final @Nullable String readText(int maxBytes) throws IOException {
        return exists() ? new String(disk.readBytes(path, 0, maxBytes), StandardCharsets.ISO_8859_1) : null;
    }

    /// Replaces the file atomically and durably.
    final void replaceText(String text) throws IOException {
        // Not ZooKeeper's temporary name: it may need that file until the rename; see EpochFiles.adoptAround.
        Path unfinished = directory.resolve(DataDirectory.UNFINISHED_PREFIX + name);
        disk.replace(path, unfinished, text.getBytes(StandardCharsets.ISO_8859_1));
    }

    @Override
    public final String toString() {
        return path.toString();
    }
}
