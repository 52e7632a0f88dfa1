package io.quorate.benchmark.floor;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;

/// A circular file that flushes each append. It is preallocated, so that a flush writes no metadata. Each append
/// begins at a block.
///
/// It bypasses the page cache where the file system allows that, as this takes less CPU time.
public final class FlushedLog implements Log {
    private static final int FILE_BYTES = 64 * 1024 * 1024;
    private static final int MAX_WRITE_BYTES = 4 * 1024 * 1024;
    private static final int PAGE_BYTES = 4096;

    private final FileChannel file;
    private final int blockBytes;
    private final ByteBuffer aligned;
    private long position;

    private record Opened(FileChannel file, int blockBytes, boolean direct) {}

    public FlushedLog(Path path) throws IOException {
        Files.write(path, new byte[0]);
        Opened opened = open(path);
        file = opened.file();
        blockBytes = opened.blockBytes();
        aligned = ByteBuffer.allocateDirect(MAX_WRITE_BYTES + blockBytes).alignedSlice(blockBytes);
        // Linux caches a write of several pages as one unit, and later marks all of it dirty.
        int step = opened.direct() ? MAX_WRITE_BYTES : PAGE_BYTES;
        while (position < FILE_BYTES) {
            write(step);
        }
        file.force(true);
    }

    private static Opened open(Path path) throws IOException {
        try {
            int blockBytes = Math.toIntExact(Files.getFileStore(path).getBlockSize());
            return new Opened(FileChannel.open(path, StandardOpenOption.WRITE, directOption()), blockBytes, true);
        } catch (IOException | UnsupportedOperationException | ClassNotFoundException _) {
            return new Opened(FileChannel.open(path, StandardOpenOption.WRITE), PAGE_BYTES, false);
        }
    }

    /// Looked up by name, because javac warns about any use of this class.
    private static OpenOption directOption() throws ClassNotFoundException {
        return Arrays.stream(
                        Class.forName("com.sun.nio.file.ExtendedOpenOption").getEnumConstants())
                .filter(option -> option.toString().equals("DIRECT"))
                .map(OpenOption.class::cast)
                .findFirst()
                .orElseThrow(UnsupportedOperationException::new);
    }

    @Override
    public void append(ByteBuffer bytes) throws IOException {
        if (position + bytes.remaining() > FILE_BYTES) {
            position = 0;
        }
        for (int at = bytes.position(); at < bytes.limit(); at += MAX_WRITE_BYTES) {
            int length = Math.min(bytes.limit() - at, MAX_WRITE_BYTES);
            aligned.clear().put(0, bytes, at, length);
            write(Math.ceilDiv(length, blockBytes) * blockBytes);
        }
        file.force(false);
    }

    private void write(int length) throws IOException {
        aligned.clear().limit(length);
        while (aligned.hasRemaining()) {
            position += file.write(aligned, position);
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
