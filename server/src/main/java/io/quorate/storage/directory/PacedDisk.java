package io.quorate.storage.directory;

import io.quorate.storage.Disk;
import io.quorate.storage.ForwardingDisk;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.function.IntConsumer;

/// A view of a disk, which reports each read so that the caller can slow it down.
final class PacedDisk extends ForwardingDisk {
    private final IntConsumer afterRead;

    /// @param afterRead receives the number of bytes, and may block
    PacedDisk(Disk disk, IntConsumer afterRead) {
        super(disk);
        this.afterRead = afterRead;
    }

    @Override
    public InputStream read(Path file, long offset) throws IOException {
        return new FilterInputStream(super.read(file, offset)) {
            @Override
            public int read(byte[] bytes, int from, int length) throws IOException {
                int read = in.read(bytes, from, length);
                if (read > 0) {
                    afterRead.accept(read);
                    // A purged file takes its space for as long as it is open.
                    if (!exists(file)) {
                        throw new NoSuchFileException(file.toString());
                    }
                }
                return read;
            }
        };
    }
}
