package io.quorate.storage.directory;

import io.quorate.storage.Disk;
import java.io.Closeable;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntConsumer;

/// A read-only view of a disk, which reports each read so that the caller can slow it down.
///
/// @param afterRead receives the number of bytes, and may block
record PacedDisk(Disk disk, IntConsumer afterRead) implements Disk {
    @Override
    public InputStream read(Path file, long offset) throws IOException {
        return new FilterInputStream(disk.read(file, offset)) {
            @Override
            public int read(byte[] bytes, int from, int length) throws IOException {
                int read = in.read(bytes, from, length);
                if (read > 0) {
                    afterRead.accept(read);
                    // A purged file takes its space for as long as it is open.
                    if (!disk.exists(file)) {
                        throw new NoSuchFileException(file.toString());
                    }
                }
                return read;
            }
        };
    }

    @Override
    public boolean exists(Path path) throws IOException {
        return disk.exists(path);
    }

    @Override
    public List<String> list(Path directory) throws IOException {
        return disk.list(directory);
    }

    @Override
    public long size(Path file) throws IOException {
        return disk.size(file);
    }

    @Override
    public void createDirectories(Path directory) {
        throw readOnly();
    }

    @Override
    public Output create(Path file) {
        throw readOnly();
    }

    @Override
    public Output open(Path file, long offset) {
        throw readOnly();
    }

    @Override
    public void rename(Path from, Path to) {
        throw readOnly();
    }

    @Override
    public void delete(Path file) {
        throw readOnly();
    }

    @Override
    public void syncDirectory(Path directory) {
        throw readOnly();
    }

    @Override
    public Closeable lock(Path file) {
        throw readOnly();
    }

    private static UnsupportedOperationException readOnly() {
        return new UnsupportedOperationException("this disk is read-only");
    }
}
