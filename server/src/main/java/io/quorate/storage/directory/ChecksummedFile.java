package io.quorate.storage.directory;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.quorate.storage.Disk;
import io.quorate.storage.StorageFailure;
import io.quorate.storage.StorageFailure.Kind;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/// Lines of text, followed by a line with their checksum. ZooKeeper and earlier releases ignore such files.
final class ChecksummedFile implements SmallFile {
    private static final int MAX_BYTES = 1 << 20;
    private static final int CHECKSUM_LINE_CHARS = 9;

    private final Disk disk;
    private final Path directory;
    private final String name;
    private final Path path;

    /// What was last read or written; null if the file is not known to exist.
    private volatile @Nullable String known;

    ChecksummedFile(Disk disk, Path directory, String name) {
        this.disk = disk;
        this.directory = directory;
        this.name = name;
        path = directory.resolve(name);
    }

    boolean exists() throws IOException {
        return disk.exists(path);
    }

    /// The lines without the checksum; null if the file does not exist.
    ///
    /// @throws StorageFailure if the file is damaged, or cannot be opened
    @Nullable
    String read() {
        String lines = readFromDisk();
        known = lines;
        return lines;
    }

    private @Nullable String readFromDisk() {
        String text;
        try {
            if (!disk.exists(path)) {
                return null;
            }
            try (InputStream in = disk.read(path, 0)) {
                text = new String(in.readNBytes(MAX_BYTES), ISO_8859_1);
            }
        } catch (IOException failure) {
            throw Diagnosis.ofRead(path, failure);
        }
        String lines = text.substring(0, Math.max(0, text.length() - CHECKSUM_LINE_CHARS));
        if (!text.equals(withChecksum(lines))) {
            throw new StorageFailure(Kind.UNUSABLE_DATA, "the checksum in " + path + " is wrong");
        }
        return lines;
    }

    static String withChecksum(String lines) {
        CRC32 checksum = new CRC32();
        checksum.update(lines.getBytes(ISO_8859_1));
        return lines + HexFormat.of().toHexDigits((int) checksum.getValue()) + "\n";
    }

    /// Replaces the file atomically and durably.
    void write(String lines) {
        byte[] content = withChecksum(lines).getBytes(ISO_8859_1);
        Path unfinished = directory.resolve(DataDirectory.UNFINISHED_PREFIX + name);
        try {
            try (Disk.Output output = disk.create(unfinished)) {
                output.write(content, 0, content.length);
                output.sync();
            }
            disk.rename(unfinished, path);
            disk.syncDirectory(directory);
        } catch (IOException cause) {
            throw new StorageFailure(Kind.DIRECTORY, "cannot write " + path, cause);
        }
        known = lines;
    }

    /// Deletes the file durably, if it exists.
    void delete() {
        known = null;
        try {
            if (disk.exists(path)) {
                disk.delete(path);
                disk.syncDirectory(directory);
            }
        } catch (IOException cause) {
            throw new StorageFailure(Kind.DIRECTORY, "cannot delete " + path, cause);
        }
    }

    @Override
    public @Nullable String problem() {
        String expected = known;
        try {
            if (expected == null) {
                return null;
            }
            String found = readFromDisk();
            return expected.equals(found) ? null : path + (found == null ? " is missing" : " has been changed");
        } catch (StorageFailure failure) {
            return failure.isDamage() ? failure.getMessage() : null;
        }
    }

    @Override
    public void rewrite() {
        String lines = known;
        if (lines != null) {
            write(lines);
        }
    }

    @Override
    public String toString() {
        return path.toString();
    }
}
