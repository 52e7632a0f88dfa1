package io.quorate.storage.directory;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.quorate.storage.Disk;
import io.quorate.storage.StorageFailure;
import io.quorate.storage.StorageFailure.Kind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/// Lines of text, followed by a line with their checksum. ZooKeeper and earlier releases ignore such files.
public final class ChecksummedFile extends SmallFile {
    private static final int MAX_BYTES = 1 << 20;
    private static final int CHECKSUM_LINE_CHARS = 9;

    /// What was last read or written; null if the file is not known to exist.
    private volatile @Nullable String known;

    ChecksummedFile(Disk disk, Path directory, String name) {
        super(disk, directory, name);
    }

    /// The lines without the checksum; null if the file does not exist.
    ///
    /// @throws StorageFailure if the file is damaged, or cannot be opened
    public @Nullable String read() {
        String lines = readFromDisk();
        known = lines;
        return lines;
    }

    private @Nullable String readFromDisk() {
        String text;
        try {
            text = readText(MAX_BYTES);
        } catch (IOException failure) {
            throw Diagnosis.ofRead(path, failure);
        }
        if (text == null) {
            return null;
        }
        String lines = text.substring(0, Math.max(0, text.length() - CHECKSUM_LINE_CHARS));
        if (!text.equals(withChecksum(lines))) {
            throw StorageFailure.unusable("the checksum in " + path + " is wrong");
        }
        return lines;
    }

    static String withChecksum(String lines) {
        return lines + HexFormat.of().toHexDigits((int) checksumOf(lines.getBytes(ISO_8859_1))) + "\n";
    }

    static long checksumOf(byte[] bytes) {
        CRC32 checksum = new CRC32();
        checksum.update(bytes);
        return checksum.getValue();
    }

    /// Replaces the file atomically and durably.
    public void write(String lines) {
        try {
            replaceText(withChecksum(lines));
        } catch (IOException cause) {
            throw new StorageFailure(Kind.DIRECTORY, "cannot write " + path, cause);
        }
        known = lines;
    }

    /// Deletes the file durably, if it exists.
    public void delete() {
        known = null;
        try {
            disk.deleteDurably(path);
        } catch (IOException cause) {
            throw new StorageFailure(Kind.DIRECTORY, "cannot delete " + path, cause);
        }
    }

    @Override
    @Nullable
    String problem() {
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
    void rewrite() {
        String lines = known;
        if (lines != null) {
            write(lines);
        }
    }
}
