package io.quorate.storage.directory;

import io.quorate.storage.Disk;
import java.io.IOException;
import java.io.InputStream;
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
        if (!exists()) {
            return null;
        }
        try (InputStream in = disk.read(path, 0)) {
            return new String(in.readNBytes(maxBytes), StandardCharsets.ISO_8859_1);
        }
    }

    /// Replaces the file atomically and durably.
    final void replaceText(String text) throws IOException {
        // Not ZooKeeper's temporary name: it may need that file until the rename; see EpochFiles.adoptAround.
        Path unfinished = directory.resolve(DataDirectory.UNFINISHED_PREFIX + name);
        writeSynced(unfinished, text);
        disk.rename(unfinished, path);
        disk.syncDirectory(directory);
    }

    /// The caller must sync the directory.
    final void writeSynced(Path file, String text) throws IOException {
        byte[] content = text.getBytes(StandardCharsets.ISO_8859_1);
        try (Disk.Output output = disk.create(file)) {
            output.write(content, 0, content.length);
            output.sync();
        }
    }

    /// Does nothing if the file does not exist.
    final void deleteDurably() throws IOException {
        if (exists()) {
            disk.delete(path);
            disk.syncDirectory(directory);
        }
    }

    @Override
    public final String toString() {
        return path.toString();
    }
}
