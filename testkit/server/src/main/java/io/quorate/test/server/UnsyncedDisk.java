package io.quorate.test.server;

import io.quorate.storage.ForwardingDisk;
import io.quorate.storage.RealDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// The local file system without fsync, as a test need not survive a power failure. The start of three servers has 63
/// syncs, which would take about 25 ms.
final class UnsyncedDisk extends ForwardingDisk {
    UnsyncedDisk() {
        super(new RealDisk());
    }

    @Override
    public void createDirectories(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            Files.createDirectories(directory);
        }
    }

    @Override
    public Output create(Path file) throws IOException {
        return new UnsyncedOutput(super.create(file));
    }

    @Override
    public Output createLog(Path file) throws IOException {
        return create(file);
    }

    @Override
    public Output open(Path file, long offset) throws IOException {
        return new UnsyncedOutput(super.open(file, offset));
    }

    @Override
    public void syncDirectory(Path directory) {}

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
