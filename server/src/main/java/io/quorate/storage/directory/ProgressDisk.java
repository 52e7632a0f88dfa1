package io.quorate.storage.directory;

import io.quorate.storage.Disk;
import io.quorate.storage.ForwardingDisk;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;

/// A view of a disk that reports each completed read or change, so that slow work is not taken for a hang.
/// It is not for appending to the log.
final class ProgressDisk extends ForwardingDisk {
    private final Runnable onProgress;

    /// @param onProgress runs on the calling thread
    ProgressDisk(Disk disk, Runnable onProgress) {
        super(disk);
        this.onProgress = onProgress;
    }

    @Override
    public InputStream read(Path file, long offset) throws IOException {
        return new FilterInputStream(super.read(file, offset)) {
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
        return reporting(super.create(file));
    }

    @Override
    public Output open(Path file, long offset) throws IOException {
        return reporting(super.open(file, offset));
    }

    private Output reporting(Output output) {
        onProgress.run();
        return new ProgressOutput(output, onProgress);
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        super.rename(from, to);
        onProgress.run();
    }

    @Override
    public void delete(Path file) throws IOException {
        super.delete(file);
        onProgress.run();
    }

    @Override
    public void syncDirectory(Path directory) throws IOException {
        super.syncDirectory(directory);
        onProgress.run();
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
        public void close() throws IOException {
            output.close();
        }
    }
}
