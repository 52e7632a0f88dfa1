package io.quorate.benchmark.floor;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/// A circular file that flushes each append. It is preallocated, so that a flush writes no metadata.
public final class FlushedLog implements Log {
    /// The file is filled page by page. Linux caches a larger write as one unit, and later marks all of it dirty.
    private static final int PAGE_BYTES = 4096;

    private static final int PAGES = 16 * 1024;

    private final FileChannel file;

    public FlushedLog(Path path) throws IOException {
        file = FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        ByteBuffer zeros = ByteBuffer.allocateDirect(PAGE_BYTES);
        for (int page = 0; page < PAGES; page++) {
            file.write(zeros.clear());
        }
        file.force(true);
        file.position(0);
    }

    @Override
    public void append(ByteBuffer bytes) throws IOException {
        if (file.position() + bytes.remaining() > (long) PAGES * PAGE_BYTES) {
            file.position(0);
        }
        while (bytes.hasRemaining()) {
            file.write(bytes);
        }
        file.force(false);
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
