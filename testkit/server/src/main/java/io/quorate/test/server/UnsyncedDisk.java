package io.quorate.test.server;

import io.quorate.storage.Disk;
import io.quorate.storage.RealDisk;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The local file system without fsync, as a test need not survive a power failure. The start of three servers has 63
/// syncs, which would take about 25 ms.
final class UnsyncedDisk implements Disk {
    private final Disk real = new RealDisk();

    @Override
    public boolean exists(Path path) throws IOException {
        return real.exists(path);
    }

    @Override
    public List<String> list(Path directory) throws IOException {
        return real.list(directory);
    }

    @Override
    public void createDirectories(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            Files.createDirectories(directory);
        }
    }

    @Override
    public long size(Path file) throws IOException {
        return real.size(file);
    }

    @Override
    public long inode(Path file) throws IOException {
        return real.inode(file);
    }

    @Override
    public InputStream read(Path file, long offset) throws IOException {
        return real.read(file, offset);
    }

    @Override
    public Output create(Path file) throws IOException {
        return new UnsyncedOutput(real.create(file));
    }

    @Override
    public Output open(Path file, long offset) throws IOException {
        return new UnsyncedOutput(real.open(file, offset));
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        real.rename(from, to);
    }

    @Override
    public void delete(Path file) throws IOException {
        real.delete(file);
    }

    @Override
    public void syncDirectory(Path directory) {}

    @Override
    public @Nullable Closeable lock(Path file) throws IOException {
        return real.lock(file);
    }

    private record UnsyncedOutput(Output real) implements Output {
        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            real.write(bytes, offset, length);
        }

        @Override
        public void extendTo(long sizeBytes) throws IOException {
            real.extendTo(sizeBytes);
        }

        @Override
        public void truncateTo(long sizeBytes) throws IOException {
            real.truncateTo(sizeBytes);
        }

        @Override
        public void sync() {}

        @Override
        public void close() throws IOException {
            real.close();
        }
    }
}
