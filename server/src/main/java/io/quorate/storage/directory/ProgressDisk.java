package io.quorate.storage.directory;

import io.quorate.storage.Disk;
import java.io.Closeable;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A view of a disk that reports each completed read or change, so that slow work is not taken for a hang.
///
/// @param onProgress runs on the calling thread
record ProgressDisk(Disk disk, Runnable onProgress) implements Disk {
    @Override
    public InputStream read(Path file, long offset) throws IOException {
        return new FilterInputStream(disk.read(file, offset)) {
            @Override
            public int read(byte[] bytes, int from, int length) throws IOException {
                int read = in.read(bytes, from, length);
                onProgress.run();
                return read;
            }
        };
    }

    @Override
    public Output create(Path file) throws IOException {
        return reporting(disk.create(file));
    }

    @Override
    public Output createLog(Path file) throws IOException {
        return reporting(disk.createLog(file));
    }

    @Override
    public Output open(Path file, long offset) throws IOException {
        return reporting(disk.open(file, offset));
    }

    private Output reporting(Output output) {
        onProgress.run();
        return new ProgressOutput(output, onProgress);
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        disk.rename(from, to);
        onProgress.run();
    }

    @Override
    public void delete(Path file) throws IOException {
        disk.delete(file);
        onProgress.run();
    }

    @Override
    public void syncDirectory(Path directory) throws IOException {
        disk.syncDirectory(directory);
        onProgress.run();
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
    public long inode(Path file) throws IOException {
        return disk.inode(file);
    }

    @Override
    public void createDirectories(Path directory) throws IOException {
        disk.createDirectories(directory);
    }

    @Override
    public @Nullable Closeable lock(Path file) throws IOException {
        return disk.lock(file);
    }

    private record ProgressOutput(Output output, Runnable onProgress) implements Output {
        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            output.write(bytes, offset, length);
            onProgress.run();
        }

        @Override
        public void extendTo(long sizeBytes) throws IOException {
            output.extendTo(sizeBytes);
            onProgress.run();
        }

        @Override
        public void truncateTo(long sizeBytes) throws IOException {
            output.truncateTo(sizeBytes);
            onProgress.run();
        }

        @Override
        public void sync() throws IOException {
            output.sync();
            onProgress.run();
        }

        @Override
        public boolean isBuffered() {
            return output.isBuffered();
        }

        @Override
        public void close() throws IOException {
            output.close();
        }
    }
}
